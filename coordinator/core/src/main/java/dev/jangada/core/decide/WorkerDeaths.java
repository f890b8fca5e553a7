package dev.jangada.core.decide;

import dev.jangada.core.Limits;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.retry.DeathCount;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Worker;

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
        boolean isOfWorker = switch (loss.kind()) {
            case SILENT, DISCONNECTED, RESTARTED, REPLACED -> true;
            case MISSED_NEW_LEADER, MASTERS_RECOVERED, EVICTED -> false;
        };
        return isOfWorker
                && worker.state() == WorkerState.ACTIVE
                && !worker.profile().isPreemptible();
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
