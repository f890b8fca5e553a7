package dev.jangada.master.ratis;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/**
 * Measures how long log entries wait to be written, from regular samples of two indexes. The caller supplies the time.
 * Not thread-safe.
 */
final class WriteLag {
    /** The number of samples that count as recent. They cover ten seconds at the watchdog's rate. */
    static final int WINDOW = 200;

    /** The last index of the log at the samples since the oldest unwritten entry appeared. At most {@link #WINDOW}. */
    private final Deque<Mark> waiting = new ArrayDeque<>();

    private final long[] recentNanos = new long[WINDOW];
    private int latest;

    private record Mark(long index, long sinceNanos) {}

    /** Records that the log ends at {@code lastIndex}, and is written up to {@code writtenIndex}. */
    void sample(long lastIndex, long writtenIndex, long nowNanos) {
        waiting.removeIf(mark -> mark.index() <= writtenIndex || mark.index() > lastIndex);
        if (lastIndex > (waiting.isEmpty() ? writtenIndex : waiting.getLast().index()) && waiting.size() < WINDOW) {
            waiting.add(new Mark(lastIndex, nowNanos));
        }
        latest = (latest + 1) % WINDOW;
        recentNanos[latest] =
                waiting.isEmpty() ? 0 : nowNanos - waiting.getFirst().sinceNanos();
    }

    /** Returns the age of the oldest unwritten entry. */
    Duration current() {
        return Duration.ofNanos(recentNanos[latest]);
    }

    /** Returns the median of the recent values of {@link #current}, which a single short stall does not change. */
    Duration typical() {
        long[] sorted = recentNanos.clone();
        Arrays.sort(sorted);
        return Duration.ofNanos(sorted[WINDOW / 2]);
    }
}
