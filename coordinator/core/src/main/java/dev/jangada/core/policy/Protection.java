package dev.jangada.core.policy;

import dev.jangada.core.AttemptId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.access.Grants;
import dev.jangada.core.cause.Unsuitability;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.report.Failure;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Task;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What a worker enforces for a job that grants restrict. A worker that knows grants refuses such a job if it cannot
 * confine it, so the leader avoids it only to save time. One that does not know them must never get the job.
 */
public enum Protection {
    /** Nothing. */
    NONE,
    /** The job's paths. */
    PATHS,
    /** The paths, and a sandbox for the job's code. */
    SANDBOX;

    /** The retries of a task wait ever longer, so a large cluster is not asked to the last worker. */
    private static final int MAX_REFUSALS = 8;

    /** Returns why a worker with this protection does not suit a job whose submitter has these rights. */
    Optional<Unsuitability.Kind> obstacle(Job job, Grants.Rights rights) {
        JobSpec.Program program = job.spec().program();
        boolean hasCode = program instanceof JobSpec.Program.UserClass || program instanceof JobSpec.Program.Plugin;
        return switch (this) {
            case NONE -> Optional.of(Unsuitability.Kind.IGNORES_GRANTS);
            case PATHS -> Optional.of(Unsuitability.Kind.NO_SANDBOX).filter(any -> hasCode && !rights.isTrusted());
            case SANDBOX -> Optional.empty();
        };
    }

    /**
     * Returns whether a job must fail because its worker has refused an attempt: the job has not begun, and no other
     * worker is worth a try. A job that has begun has had a worker, which may return.
     */
    public static boolean isLastRefusal(ClusterState state, AttemptId refused) {
        if (refused.task().kind() != TaskKind.PLAN || !refused.task().step().isFirst()) {
            return false;
        }
        Set<WorkerId> asked = state.task(refused.task()).map(Task::attempts).stream()
                .flatMap(attempts -> attempts.stream())
                .filter(attempt -> attempt.id().equals(refused) || isUnshared(attempt))
                .map(attempt -> attempt.worker().worker())
                .collect(Collectors.toCollection(TreeSet::new));
        return asked.size() >= MAX_REFUSALS
                || state.workers().stream()
                        .filter(worker -> worker.state() == WorkerState.ACTIVE || worker.isSuspected())
                        .allMatch(worker -> asked.contains(worker.id()));
    }

    private static boolean isUnshared(Attempt attempt) {
        return attempt.failure().equals(Optional.of(Failure.Kind.UNSHARED));
    }
}
