package dev.jangada.common;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The time that one attempt spends in each line of its job's own code. Operators that run code in another process find
 * it through their thread. Thread-safe.
 */
public final class LineTimes implements AutoCloseable {

    private static final int MAX_LINES = 1_000;
    private static final int REPORTED_LINES = 3;

    /** Less is not worth a place in the masters' log. */
    public static final long MIN_MILLIS = 100;

    private static final ThreadLocal<LineTimes> OF_THREAD = ThreadLocal.withInitial(LineTimes::new);

    private final Map<String, Long> millis = new HashMap<>();

    private LineTimes() {}

    /** Returns the times of the calling thread's attempt. */
    public static LineTimes current() {
        return OF_THREAD.get();
    }

    /** Adds time to a line, such as {@code Visits.java:17}. */
    public synchronized void add(String line, long time) {
        if (millis.size() < MAX_LINES || millis.containsKey(line)) {
            millis.merge(line, time, Long::sum);
        }
    }

    /** Returns the slowest lines with their milliseconds, the slowest first. */
    public synchronized List<Map.Entry<String, Long>> slowest() {
        return millis.entrySet().stream()
                .filter(line -> line.getValue() >= MIN_MILLIS)
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(REPORTED_LINES)
                .map(Map.Entry::copyOf)
                .toList();
    }

    /** Lets the thread's next attempt start without times. The attempt's thread must call it. */
    @Override
    public void close() {
        OF_THREAD.remove();
    }
}
