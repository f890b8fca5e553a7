package dev.jangada.master.ratis.storage;

import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.ClusterState;
import java.util.List;

/**
 * A job that a recovery or a restore brings back.
 *
 * @param output what it writes; empty if it has no output
 * @param isStopping whether it was being cancelled or was failing. Such a job only cleans up, and every other one is
 *     paused.
 */
public record UnfinishedJob(String id, String name, String output, boolean isStopping) {
    static List<UnfinishedJob> of(ClusterState state) {
        return state.liveJobs().stream()
                .map(job -> new UnfinishedJob(
                        job.id().value(),
                        job.spec().name(),
                        job.spec().output().map(JobSpec.Output::describe).orElse(""),
                        job.state().isStopping()))
                .toList();
    }
}
