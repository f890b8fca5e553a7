package dev.jangada.core.progress;

import dev.jangada.core.Blob;
import dev.jangada.core.CounterSet;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.plan.ShuffleSize;
import java.util.List;

/**
 * The state that a job needs to resume after a step. The data itself is in the job's staging directory.
 *
 * @param from the position in the job definition at which the next step starts
 * @param results the results that the next step may read, oldest first
 * @param lastCounters the counters of the last completed step, which may end a loop
 * @param counters the sums over all completed steps
 * @param skips the number of records that those steps skipped
 * @param steps the number of completed steps
 * @param iteration the loop iteration of the last completed step, starting at 1; 0 outside a loop
 * @param work the tasks of the completed steps
 */
public record Checkpoint(
        Blob from,
        List<Result> results,
        CounterSet lastCounters,
        CounterSet counters,
        int skips,
        int steps,
        int iteration,
        FinishedWork work) {

    /** The approximate heap size of a result entry in a master. */
    private static final long RESULT_BYTES = 128;

    private static final long PART_BYTES = 32;

    public Checkpoint {
        results = List.copyOf(results);
    }

    /**
     * A step whose result is in the checkpoint.
     *
     * @param parts the number of parts
     * @param files the stored output of each part
     * @param size its measured size, if it was written for a shuffle
     */
    public record Result(StepId step, int parts, List<StoredPart> files, ShuffleSize size) {
        public Result {
            files = List.copyOf(files);
        }
    }

    /**
     * Identifies the stored output of a part by the kind of its task, its attempt number, and the epoch of its worker.
     */
    public record StoredPart(TaskKind kind, int attempt, long epoch) {}

    /** Returns the steps whose results are in the checkpoint, oldest first. */
    public List<StepId> ids() {
        return results.stream().map(Result::step).toList();
    }

    /** Returns the size that counts against the memory quota. */
    public long bytes() {
        return from.size()
                + results.stream()
                        .mapToLong(result -> RESULT_BYTES
                                + PART_BYTES * result.files().size()
                                + result.size().stateBytes())
                        .sum();
    }
}
