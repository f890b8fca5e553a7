package dev.jangada.core.state;

import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.report.Failure;
import java.util.List;
import java.util.Optional;

/**
 * Determines on which worker a job's ABORT task must run.
 *
 * <p>The first PLAN task creates the staging directory. If the core has stopped the attempt, its worker may not know
 * that yet, and could create the directory after another worker has removed it. The cleanup therefore runs on the same
 * worker, which starts it only after the PLAN attempt has ended. This does not apply once that worker is fenced.
 */
public final class CleanupPlacement {
    /** Within this time a worker has either ended a stopped attempt, by force if necessary, or been fenced. */
    private static final long STOP_TIMEOUT_MILLIS = 30_000;

    private CleanupPlacement() {}

    /** Returns the only worker that may run the job's ABORT task, or empty if any worker may. */
    public static Optional<WorkerRef> requiredWorker(ClusterState state, Job job) {
        List<Attempt> plans = attempts(job.firstStep().stage(TaskKind.PLAN));
        for (int i = plans.size() - 1; i >= 0; i--) {
            Attempt plan = plans.get(i);
            if (mayStillRun(plan) && takesWork(state, plan.worker()) && !hasCleanupFailedOn(job, plan.worker())) {
                return Optional.of(plan.worker());
            }
        }
        return Optional.empty();
    }

    /**
     * Returns whether the cleanup must wait. That is the case while a stopped PLAN attempt may still be running on a
     * draining worker, which cannot take the ABORT task.
     */
    public static boolean isTooEarly(ClusterState state, Job job, long nowMillis) {
        return attempts(job.firstStep().stage(TaskKind.PLAN)).stream()
                .anyMatch(plan -> mayStillRun(plan)
                        && state.trusted(plan.worker()).isPresent()
                        && !takesWork(state, plan.worker())
                        && nowMillis < plan.endedMillis() + STOP_TIMEOUT_MILLIS);
    }

    private static List<Attempt> attempts(Optional<Stage> stage) {
        return stage.flatMap(found -> found.task(0)).map(Task::attempts).orElse(List.of());
    }

    /** Returns whether the core ended the attempt without a report from its worker. */
    private static boolean mayStillRun(Attempt plan) {
        return plan.state() == AttemptState.STOPPED
                || plan.failure().filter(Failure.Kind.TIMED_OUT::equals).isPresent();
    }

    private static boolean takesWork(ClusterState state, WorkerRef worker) {
        return state.trusted(worker)
                .filter(known -> known.state() == WorkerState.ACTIVE)
                .isPresent();
    }

    /** Returns whether an ABORT attempt has failed on the worker. If so, the PLAN attempt there had already ended. */
    private static boolean hasCleanupFailedOn(Job job, WorkerRef worker) {
        return attempts(job.stage(TaskKind.ABORT)).stream()
                .anyMatch(abort ->
                        abort.state() == AttemptState.FAILED && abort.worker().equals(worker));
    }
}
