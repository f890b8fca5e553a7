package dev.jangada.core.state;

import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.command.Failure;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.lifecycle.WorkerState;
import java.util.List;
import java.util.Optional;

/**
 * Names a place where a job must be cleaned up. A PLAN attempt makes the staging directory, and one that was stopped in
 * the core may not have heard of it: it may make that directory after another worker has removed it. So its own worker
 * cleans up, which begins with that only when the attempt has ended. A worker that is fenced is waited for no more.
 */
public final class CleanupPlacement {
    /** By then a worker has heard of a stop and ended the attempt, by force if need be, or it is fenced. */
    private static final long STOP_TIMEOUT_MILLIS = 30_000;

    private CleanupPlacement() {}

    /** The only worker that may run the ABORT task of {@code job}; empty if any may. */
    public static Optional<WorkerRef> requiredWorker(ClusterState state, Job job) {
        List<Attempt> plans = attempts(job, TaskKind.PLAN);
        for (int i = plans.size() - 1; i >= 0; i--) {
            Attempt plan = plans.get(i);
            if (mayStillRun(plan) && takesWork(state, plan.worker()) && !hasCleanupFailedOn(job, plan.worker())) {
                return Optional.of(plan.worker());
            }
        }
        return Optional.empty();
    }

    /** Whether cleaning up should wait, since a plan may go on with a worker that drains, and so can't be given that task. */
    public static boolean isTooEarly(ClusterState state, Job job, long nowMillis) {
        return attempts(job, TaskKind.PLAN).stream()
                .anyMatch(plan -> mayStillRun(plan)
                        && state.trusted(plan.worker()).isPresent()
                        && !takesWork(state, plan.worker())
                        && nowMillis < plan.endedMillis() + STOP_TIMEOUT_MILLIS);
    }

    private static List<Attempt> attempts(Job job, TaskKind kind) {
        return job.stage(kind)
                .flatMap(stage -> stage.task(0))
                .map(Task::attempts)
                .orElse(List.of());
    }

    /** Whether it was ended by the core, and not by its worker. */
    private static boolean mayStillRun(Attempt plan) {
        return plan.state() == AttemptState.STOPPED
                || plan.failure().filter(Failure.Kind.TIMED_OUT::equals).isPresent();
    }

    private static boolean takesWork(ClusterState state, WorkerRef worker) {
        return state.trusted(worker)
                .filter(known -> known.state() == WorkerState.ACTIVE)
                .isPresent();
    }

    /** Whether an ABORT attempt failed there: it began when nothing was planned there any more. */
    private static boolean hasCleanupFailedOn(Job job, WorkerRef worker) {
        return attempts(job, TaskKind.ABORT).stream()
                .anyMatch(abort ->
                        abort.state() == AttemptState.FAILED && abort.worker().equals(worker));
    }
}
