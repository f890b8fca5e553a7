package dev.jangada.simulator.schedule;

import dev.jangada.core.plan.ReduceLayout;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.MeasuredSize;
import dev.jangada.protocol.v1.ReduceSlice;
import dev.jangada.protocol.v1.SizingPlan;
import java.util.List;
import java.util.Optional;

/**
 * The sizes that simulated tasks report, and the input that they select. Half of the jobs with reduces are adaptive.
 */
public final class SimSizing {

    /** Makes a few records worth a task. */
    private static final long RECORD_BYTES = ReduceLayout.SMALL_TASK_BYTES / 4;

    private static final int PARALLELISM = 3;

    private SimSizing() {}

    /** Returns the sizing of a step whose reduces read the results {@code merged}, if its job is adaptive. */
    public static Optional<SizingPlan> plan(SimJobPlan job, List<String> merged) {
        return job.reduces() == 0 || (job.number() + job.maps()) % 2 == 1
                ? Optional.empty()
                : Optional.of(SizingPlan.newBuilder()
                        .setParallelism(PARALLELISM)
                        .addAllMerged(merged)
                        .setProbeOutputs(job.kind() == SimJobPlan.Kind.COLLECT ? PARALLELISM : 0)
                        .build());
    }

    /**
     * Returns the size of some records. It claims that all are in one partition, so that this partition is split if
     * possible.
     */
    public static MeasuredSize size(SimJobPlan job, int records) {
        long bytes = records * RECORD_BYTES;
        return MeasuredSize.newBuilder()
                .setBytes(bytes)
                .putHotPartitions(job.number() % Math.max(1, job.reduces()), bytes)
                .build();
    }

    /** Returns the input of a reduce task. */
    public static ReduceSlice slice(Assignment reduce) {
        return reduce.hasSlice()
                ? reduce.getSlice()
                : ReduceSlice.newBuilder()
                        .setFirstPartition(reduce.getAttempt().getIndex())
                        .setPartitions(1)
                        .setPieces(1)
                        .build();
    }
}
