package dev.jangada.core.policy;

import dev.jangada.core.JobId;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.HeldOutputs;
import dev.jangada.core.state.StoredOutputs;
import dev.jangada.core.state.Worker;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A job that holds disk space on workers, with outputs that it needs and that are not stored.
 *
 * @param canStore whether some of those outputs may still be copied to the job's storage
 */
public record DiskHolder(JobId job, long bytes, boolean canStore) {

    /** Returns the jobs that hold space on {@code workers}, the largest first. */
    public static List<DiskHolder> on(ClusterState state, Collection<Worker> workers) {
        Map<JobId, DiskHolder> holders = new LinkedHashMap<>();
        for (Worker worker : workers) {
            for (StepId step : worker.stepsWithOutputs()) {
                boolean hasStorage = StoredOutputs.isPossible(state.step(step).orElseThrow());
                for (TaskKind kind : List.of(TaskKind.MAP, TaskKind.REDUCE)) {
                    HeldOutputs outputs = worker.outputs(step, kind);
                    boolean canStore = hasStorage && outputs.sizeWithRetries() > 0;
                    holders.merge(step.job(), new DiskHolder(step.job(), outputs.bytes(), canStore), DiskHolder::plus);
                }
            }
        }
        return holders.values().stream()
                .filter(holder -> holder.bytes > 0)
                .sorted(Comparator.comparingLong(DiskHolder::bytes)
                        .reversed()
                        .thenComparing(holder -> holder.job.value()))
                .toList();
    }

    private DiskHolder plus(DiskHolder other) {
        return new DiskHolder(job, bytes + other.bytes, canStore || other.canStore);
    }
}
