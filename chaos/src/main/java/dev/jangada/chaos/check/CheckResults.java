package dev.jangada.chaos.check;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Counts how often each check was made, and keeps what it found. Thread-safe. */
public final class CheckResults {
    private static final int MAX_VIOLATIONS = 200;

    private final Map<Check, Integer> performed = new EnumMap<>(Check.class);
    private final Set<Violation> violations = new LinkedHashSet<>();
    private final Consumer<Violation> listener;

    /**
     * Something that did not hold.
     *
     * @param check which check
     * @param message which job, node or file, and how
     */
    public record Violation(Check check, String message) {
        @Override
        public String toString() {
            return check.letter() + ": " + message;
        }
    }

    /** Nothing yet; the listener is told of each violation at once. */
    public CheckResults(Consumer<Violation> listener) {
        this.listener = listener;
    }

    /** The check was made; it held unless a violation is reported as well. */
    public synchronized void performed(Check check) {
        performed.merge(check, 1, Integer::sum);
    }

    /** A check did not hold. The same sentence counts once. */
    public void violated(Check check, String message) {
        Violation violation = new Violation(check, message);
        synchronized (this) {
            if (violations.size() >= MAX_VIOLATIONS || !violations.add(violation)) {
                return;
            }
        }
        listener.accept(violation);
    }

    /** How often a check was made. */
    public synchronized int timesPerformed(Check check) {
        return performed.getOrDefault(check, 0);
    }

    /** What did not hold, in the order of discovery; at most 200. */
    public synchronized List<Violation> violations() {
        return new ArrayList<>(violations);
    }
}
