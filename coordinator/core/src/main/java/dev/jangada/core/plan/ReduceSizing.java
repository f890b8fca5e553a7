package dev.jangada.core.plan;

import dev.jangada.core.StepId;
import java.util.List;

/**
 * The part of a plan that lets the core choose the reduce tasks from the measured size of the shuffle.
 *
 * @param parallelism the number of tasks to aim for, as long as they do not become too small
 * @param merged the earlier steps whose results the reduce tasks read in addition to the map outputs
 * @param probeOutputs the number of run files on the probe side of a join whose partitions may be split; otherwise 0
 * @param minTasks the number of tasks for any shuffle that is not tiny, if the job's functions are expensive; otherwise
 *     0
 */
public record ReduceSizing(int parallelism, List<StepId> merged, int probeOutputs, int minTasks) {

    public ReduceSizing {
        merged = List.copyOf(merged);
    }
}
