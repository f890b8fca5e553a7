package dev.jangada.core.report;

/**
 * A worker's measurements of a successful attempt. They are shown to operators and affect no decision.
 *
 * @param runMillis how long the attempt occupied a slot; 0 if unknown
 * @param hotKey the reduce key with the most values, as text; empty if no key stood out
 * @param hotKeyValues the number of values of that key
 * @param usage its CPU, garbage collection and disk time
 */
public record AttemptStatistics(long runMillis, String hotKey, long hotKeyValues, TaskUsage usage) {
    /** The statistics of an attempt that has not succeeded. */
    public static final AttemptStatistics NONE = new AttemptStatistics(0, "", 0);

    /** Creates statistics without a usage. */
    public AttemptStatistics(long runMillis, String hotKey, long hotKeyValues) {
        this(runMillis, hotKey, hotKeyValues, TaskUsage.NONE);
    }
}
