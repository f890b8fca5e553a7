package dev.jangada.chaos.check;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Counts how often each check was performed, and collects the violations. Thread-safe. */
public final class CheckResults {
    private static final int MAX_VIOLATIONS = 200;

    private final Map<Check, Integer> performed = new EnumMap<>(Check.class);
    private final Set<Violation> violations = new LinkedHashSet<>();
    private final Consumer<Violation> listener;

    /**
     * A failed check.
     *
     * @param check the check
     * @param message the affected job, node or file, and what was wrong
     */
    public record Violation(Check check, String message) {
        @Override
        public String toString() {
            return check.letter() + ": " + message;
        }
    }

    /** Creates empty results. The listener is called for each new violation. */
    public CheckResults(Consumer<Violation> listener) {
        this.listener = listener;
    }

    /** Counts one execution of a check, whether or not it passed. */
    public synchronized void performed(Check check) {
        performed.merge(check, 1, Integer::sum);
    }

    /** Records a violation. Duplicates are ignored. */
    public void violated(Check check, String message) {
        Violation violation = new Violation(check, message);
        synchronized (this) {
            if (violations.size() >= MAX_VIOLATIONS || !violations.add(violation)) {
                return;
            }
        }
        listener.accept(violation);
    }

    /** Returns how often a check was performed. */
    public synchronized int timesPerformed(Check check) {
        return performed.getOrDefault(check, 0);
    }

    /** Returns the first 200 violations, in the order in which they were found. */
    public synchronized List<Violation> violations() {
        return new ArrayList<>(violations);
    }
}
