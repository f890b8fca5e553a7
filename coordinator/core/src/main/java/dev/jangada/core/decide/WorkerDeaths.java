package dev.jangada.core.decide;

import dev.jangada.core.Limits;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.event.Event;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.retry.DeathCount;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Worker;
import java.util.List;

/**
 * Decides which deaths of workers count against a task. Without this count:
 *
 * <ol>
 *   <li>A task exhausts the memory of its container, and the kernel kills the worker.
 *   <li>The task runs again on the next worker, which dies too, with the attempts and outputs of other jobs.
 *   <li>This is repeated until the task has spent its loss budget of 100.
 * </ol>
 *
 * <p>After {@link Limits#DEATHS_BEFORE_ISOLATION} deaths, {@link ResourceLedger} admits the task only to an empty
 * worker. After {@link Limits#DEATHS_PER_TASK}, a last attempt describes the task's input and fails the job.
 */
final class WorkerDeaths {
    private WorkerDeaths() {}

    /** Returns whether nothing explains the loss of a worker. A preemptible or draining one is expected to vanish. */
    static boolean isUnannounced(Worker worker, WorkerLoss loss) {
        return worker.state() == WorkerState.ACTIVE && mayBeDeath(worker, loss);
    }

    private static boolean mayBeDeath(Worker worker, WorkerLoss loss) {
        boolean isOfWorker = switch (loss.kind()) {
            case SILENT, DISCONNECTED, RESTARTED, REPLACED -> true;
            case MISSED_NEW_LEADER, MASTERS_RECOVERED, EVICTED -> false;
        };
        return isOfWorker && !worker.profile().isPreemptible();
    }

    /**
     * Takes back the deaths that the suspicion of a worker has counted. Call it when the same process returns.
     * Otherwise:
     *
     * <ol>
     *   <li>On an overloaded cluster, workers miss their leases again and again. Each returns after some seconds.
     *   <li>A task loses five attempts in this way, and its job fails because the task "kills its workers".
     * </ol>
     *
     * <p>The last death stays, because the attempt that only describes the task's input may have been sent.
     */
    static void retract(CommandContext context, Worker worker) {
        if (worker.loss().filter(loss -> mayBeDeath(worker, loss)).isEmpty()) {
            return;
        }
        for (Job job : List.copyOf(context.state().liveJobs())) {
            for (TaskId id : job.tasksWithDeaths()) {
                boolean wasLostWithIt = job.task(id).stream()
                        .flatMap(task -> task.attempts().stream())
                        .anyMatch(attempt -> attempt.state() == AttemptState.LOST
                                && attempt.worker().equals(worker.ref())
                                && attempt.endedMillis() == worker.sinceMillis());
                if (wasLostWithIt && !job.deaths(id).killsWorkers()) {
                    context.emit(new Event.DeathRetracted(id));
                }
            }
        }
    }

    /**
     * Returns whether an unannounced death counts against a task of the worker. A suspect must have been alone, so that
     * no job fails for the task of another. Publishing and cleanup read no input, and are never blamed.
     */
    static boolean countsAgainst(Job job, TaskId task, boolean wasAlone) {
        DeathCount count = job.deaths(task);
        return task.kind() != TaskKind.PUBLISH
                && task.kind() != TaskKind.ABORT
                && (!count.isSuspect() || (count.isIsolated() && wasAlone));
    }
}
