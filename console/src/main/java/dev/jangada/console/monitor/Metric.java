package dev.jangada.console.monitor;

import dev.jangada.protocol.v1.MetricRow;
import java.util.List;
import java.util.Map;

/** The metrics in the history. Masters exchange samples as lists in this order, so add new constants at the end. */
enum Metric {
    INPUT_RECORDS_PER_SECOND,
    INPUT_BYTES_PER_SECOND,
    SHUFFLE_BYTES_PER_SECOND,
    BUSY_SLOTS,
    SLOTS,
    QUEUED_TASKS,
    /** From 0 to 1. */
    CPU_LOAD,
    HEAP_BYTES,
    DISK_BYTES_PER_SECOND,
    /** The mean number of tasks that were writing to the disk. */
    DISK_WAIT,
    DISK_FREE_BYTES,
    RECEIVED_BYTES_PER_SECOND,
    SENT_BYTES_PER_SECOND,
    COMMIT_MEDIAN_MILLIS,
    COMMIT_P99_MILLIS,
    /** In log entries. */
    FOLLOWER_LAG,
    FINISHED_TASKS_PER_SECOND,
    FAILED_ATTEMPTS_PER_SECOND,
    LOST_ATTEMPTS_PER_SECOND,
    OUTPUTS_AT_RISK;

    /** The value of a metric that was not measured. */
    static final float UNKNOWN = -1;

    /** All metrics, in the order of the values of a row. */
    static final List<Metric> ALL = List.of(values());

    /** Returns whether workers on the same host report the same value. */
    boolean isOfHost() {
        return this == CPU_LOAD
                || this == RECEIVED_BYTES_PER_SECOND
                || this == SENT_BYTES_PER_SECOND
                || this == DISK_FREE_BYTES;
    }

    /** Returns a row of a sample. */
    static MetricRow row(String subject, Map<Metric, Double> values) {
        MetricRow.Builder row = MetricRow.newBuilder().setSubject(subject);
        ALL.forEach(metric ->
                row.addValues(values.getOrDefault(metric, (double) UNKNOWN).floatValue()));
        return row.build();
    }
}
