package dev.jangada.core.summary;

import dev.jangada.core.TaskKind;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The finished tasks of a map or reduce stage.
 *
 * @param tasks the number of tasks in the stage
 * @param finished the number of committed tasks, at least 1
 * @param measures the distribution of each measure; one that is 0 for all tasks is omitted
 * @param slowest the tasks that ran longest, the slowest first
 * @param largest the task with the most input records
 */
public record StageSummary(
        TaskKind kind,
        int tasks,
        int finished,
        SortedMap<Measure, Quantiles> measures,
        List<AttemptSpan> slowest,
        AttemptSpan largest) {
    private static final int BYTES = 160;
    private static final int BYTES_PER_MEASURE = 112;

    /** What is measured for each task. The names are stored in snapshots. */
    public enum Measure {
        /** How long the task occupied a slot. */
        RUN_MILLIS,
        /** The CPU time of its thread. */
        CPU_MILLIS,
        /** The garbage collection pauses of its JVM. */
        GC_MILLIS,
        /** The time in writes to the worker's disk. */
        DISK_MILLIS,
        /** The records that it read. */
        INPUT_RECORDS,
        /** The bytes that a map task read. */
        INPUT_BYTES,
        /** The bytes that a map task left on its worker, or that a reduce task fetched. */
        SHUFFLE_BYTES,
        /** The bytes of the temporary run files that it wrote because its data did not fit in memory. */
        SPILLED_BYTES
    }

    public StageSummary {
        measures = Collections.unmodifiableSortedMap(new TreeMap<>(measures));
        slowest = List.copyOf(slowest);
    }

    /** Returns the distribution of a measure. */
    public Quantiles of(Measure measure) {
        return measures.getOrDefault(measure, Quantiles.ZERO);
    }

    long bytes() {
        long bytes = BYTES + (long) BYTES_PER_MEASURE * measures.size() + largest.bytes();
        for (AttemptSpan span : slowest) {
            bytes += span.bytes();
        }
        return bytes;
    }
}
