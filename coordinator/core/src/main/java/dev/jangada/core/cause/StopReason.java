package dev.jangada.core.cause;

import dev.jangada.core.AttemptId;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;

/** Why a job cannot succeed. */
public sealed interface StopReason {

    /**
     * A user cancelled the job.
     *
     * @param user empty on a cluster without certificates
     * @param comment the reason that the user gave; may be empty
     */
    record Cancelled(String user, String comment) implements StopReason {}

    /** The job took longer than its deadline. */
    record DeadlinePassed(long deadlineMillis) implements StopReason {}

    /**
     * The job grew far beyond what its plans had reserved, and the masters could hold no more.
     *
     * @param jobBytes the estimated size of the job in a master
     */
    record OverQuota(long jobBytes, long quotaBytes) implements StopReason {}

    /**
     * The job's outputs left no worker with the disk space for a task, and could not be moved to its storage.
     *
     * @param jobBytes their size on the disk of {@code worker}
     */
    record FilledDisks(WorkerId worker, long jobBytes) implements StopReason {}

    /**
     * A task cannot be tried again.
     *
     * @param attempt its last attempt, which ran on {@code worker}
     * @param count the number of failures, losses, rollbacks or deaths, as {@code limit} says
     * @param cause what happened to the last attempt or to its result
     */
    record TaskFailed(Limit limit, AttemptId attempt, WorkerRef worker, int count, Cause cause) implements StopReason {}

    /** What keeps a task from being tried again. */
    enum Limit {
        /** A retry cannot fix the failure. */
        PERMANENT_FAILURE,
        /** The task failed too often. */
        FAILURE_BUDGET_SPENT,
        /** Its attempts or outputs were lost or released too often. */
        LOSS_BUDGET_SPENT,
        /** The job rolled back too often, because results of its steps were lost. */
        RESULTS_LOST,
        /** Workers kept dying while they ran the task. The cause describes its input. */
        KILLED_WORKERS
    }
}
