package dev.jangada.chaos.run;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Records the events of a run in the order in which they were observed. Thread-safe. */
public final class Timeline {
    private static final int MAX_ENTRIES = 20_000;
    private static final Duration REMINDER_INTERVAL = Duration.ofSeconds(20);

    private final LongSupplier nanoClock;
    private final long startNanos;
    private final List<Entry> entries = new ArrayList<>();
    private final Consumer<Entry> listener;
    private String awaited = "";
    private Duration reportedAt = Duration.ZERO;

    /** The kind of an entry. */
    public enum Kind {
        /** The run has entered its next phase. */
        PHASE,
        /** A fault began. */
        FAULT,
        /** A fault was healed. */
        HEALED,
        /** The cluster is healthy again. */
        HEALTHY,
        /** A fault was skipped, because it had no target or is unavailable on this machine. */
        SKIPPED,
        /** A new leader is ready. */
        ELECTION,
        /** A job that was submitted after a recovery has finished. */
        WORK_RESUMED,
        /** The run has been waiting for something for a long time. */
        WAITING,
        /** A check failed. */
        VIOLATION,
        /** Any other information. */
        NOTE
    }

    /**
     * An event of the run.
     *
     * @param at the time since the start of the run
     * @param kind the kind of event
     * @param label the number and the variant of a fault; otherwise empty
     * @param description a short description
     */
    public record Entry(Duration at, Kind kind, String label, String description) {

        /** Returns the description after its label. */
        public String text() {
            return label.isEmpty() ? description : label + ": " + description;
        }

        @Override
        public String toString() {
            return "%8.3f s  %-12s %s".formatted(at.toMillis() / 1000.0, kind, text());
        }
    }

    /** Creates an empty timeline that starts now. The listener receives each entry. */
    public Timeline(Consumer<Entry> listener) {
        this(listener, System::nanoTime);
    }

    Timeline(Consumer<Entry> listener, LongSupplier nanoClock) {
        this.listener = listener;
        this.nanoClock = nanoClock;
        this.startNanos = nanoClock.getAsLong();
    }

    /** Returns the time since the start of the run. */
    public Duration elapsed() {
        return Duration.ofNanos(nanoClock.getAsLong() - startNanos);
    }

    /** Adds an entry. */
    public void add(Kind kind, String description) {
        add(kind, "", description);
    }

    /** Adds an entry about the fault {@code label}. */
    public void add(Kind kind, String label, String description) {
        Entry entry = new Entry(elapsed(), kind, label, description);
        synchronized (this) {
            if (entries.size() >= MAX_ENTRIES) {
                return;
            }
            entries.add(entry);
            if (kind == Kind.PHASE || kind == Kind.FAULT || kind == Kind.WAITING) {
                reportedAt = entry.at();
            }
        }
        listener.accept(entry);
    }

    /** Sets what the run is waiting for from now on, as a noun phrase. */
    synchronized void waitsFor(String what) {
        awaited = what;
    }

    /** Adds an entry about what the run is waiting for, if it has begun no phase or fault for 20 s. */
    void remind() {
        String what;
        synchronized (this) {
            what = elapsed().minus(reportedAt).compareTo(REMINDER_INTERVAL) >= 0 ? awaited : "";
        }
        if (!what.isEmpty()) {
            add(Kind.WAITING, "waiting for " + what);
        }
    }

    /** Returns the entries. Only the first 20,000 are kept. */
    public synchronized List<Entry> entries() {
        return new ArrayList<>(entries);
    }
}
