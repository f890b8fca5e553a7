package dev.jangada.core.report;

/**
 * What an attempt used and produced, as its executor measured it.
 *
 * @param cpuMillis the CPU time of the attempt's thread
 * @param gcMillis the garbage collection pauses of its JVM while it ran
 * @param diskMillis the time in writes to the worker's disk
 * @param resultRecords the number of records in the run file that it keeps
 */
public record TaskUsage(long cpuMillis, long gcMillis, long diskMillis, long resultRecords) {
    /** The usage of an attempt that reported none. */
    public static final TaskUsage NONE = new TaskUsage(0, 0, 0, 0);

    /** Returns the sums of both usages. */
    public TaskUsage plus(TaskUsage other) {
        return new TaskUsage(
                cpuMillis + other.cpuMillis,
                gcMillis + other.gcMillis,
                diskMillis + other.diskMillis,
                resultRecords + other.resultRecords);
    }

    /** Returns a copy in which no value is negative, and no time is longer than {@code runMillis}. */
    public TaskUsage within(long runMillis) {
        return new TaskUsage(
                clamp(cpuMillis, runMillis),
                clamp(gcMillis, runMillis),
                clamp(diskMillis, runMillis),
                Math.max(0, resultRecords));
    }

    private static long clamp(long millis, long limit) {
        return Math.max(0, Math.min(millis, limit));
    }
}
