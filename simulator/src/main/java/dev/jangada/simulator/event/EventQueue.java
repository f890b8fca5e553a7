package dev.jangada.simulator.event;

import java.util.ArrayDeque;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * The virtual clock and the queue of future events. Events run in order of time, and then in the order in which they
 * were scheduled. Times are in microseconds. Not thread-safe.
 */
public final class EventQueue {
    /** Microseconds in a millisecond. */
    public static final long MILLI = 1_000;
    /** Microseconds in a second. */
    public static final long SECOND = 1_000_000;

    private static final int MAX_LOG_LINES = 100_000;

    private final PriorityQueue<ScheduledEvent> due = new PriorityQueue<>();
    private final ArrayDeque<String> lines = new ArrayDeque<>();
    private final boolean isVerbose;
    private long now;
    private long next;
    private long trace = 0x9E3779B97F4A7C15L;
    private long eventCount;

    public EventQueue(boolean isVerbose) {
        this.isVerbose = isVerbose;
    }

    private record ScheduledEvent(
            long at, long order, @Nullable SimProcess process, long life, String label, Runnable action)
            implements Comparable<ScheduledEvent> {
        @Override
        public int compareTo(ScheduledEvent other) {
            return at != other.at ? Long.compare(at, other.at) : Long.compare(order, other.order);
        }
    }

    /** Returns the time since the start of the run, in microseconds. */
    public long now() {
        return now;
    }

    /** Returns the time since the start of the run, in milliseconds. */
    public long millis() {
        return now / MILLI;
    }

    /** Schedules {@code action} to run after {@code delay} microseconds. */
    public void schedule(long delay, String label, Runnable action) {
        due.add(new ScheduledEvent(now + delay, next++, null, 0, label, action));
    }

    /**
     * Schedules {@code action} on a process. It is discarded if the process dies first, and deferred while the process
     * is paused.
     */
    public void schedule(long delay, SimProcess process, String label, Runnable action) {
        due.add(new ScheduledEvent(now + delay, next++, process, process.generation(), label, action));
    }

    /** Runs the next event. Returns false if there is none up to the time {@code end}. */
    public boolean step(long end) {
        ScheduledEvent first = due.poll();
        if (first == null || first.at > end) {
            return false;
        }
        now = first.at;
        SimProcess process = first.process;
        if (process != null) {
            if (process.generation() != first.life || !process.isAlive()) {
                return true;
            }
            if (process.isPaused()) {
                process.hold(() -> schedule(0, process, first.label, first.action));
                return true;
            }
        }
        eventCount++;
        addToTrace(first.label, process == null ? 0 : process.node());
        first.action.run();
        return true;
    }

    /** Returns the number of events that have run. */
    public long eventCount() {
        return eventCount;
    }

    /** Mixes a labeled value into the trace hash. */
    public void addToTrace(String label, long fact) {
        trace = mix(trace ^ now) + mix(label.hashCode() ^ (fact << 32));
        if (isVerbose) {
            log(label + (fact == 0 ? "" : " " + fact));
        }
    }

    /** Adds a line to the log, if the run is verbose. */
    public void log(String line) {
        if (isVerbose) {
            if (lines.size() == MAX_LOG_LINES) {
                lines.removeFirst();
            }
            lines.addLast(String.format("%10.3f ms  %s", now / 1000.0, line));
        }
    }

    public boolean isVerbose() {
        return isVerbose;
    }

    /** Returns the most recent log lines. */
    public Iterable<String> lines() {
        return lines;
    }

    /** Returns a hash of all events so far, in order. */
    public long trace() {
        return trace;
    }

    /** Mixes the bits of {@code value} with the finalizer of SplitMix64 (Steele, Lea and Flood, OOPSLA 2014). */
    public static long mix(long value) {
        long z = value + 0x9E3779B97F4A7C15L;
        z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }
}
