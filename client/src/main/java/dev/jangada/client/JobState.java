package dev.jangada.client;

/** The states in the life cycle of a job. */
public enum JobState {
    /** The job has been accepted and replicated. No task has run yet. */
    SUBMITTED,
    /** A worker is listing the input and dividing it into splits. */
    PLANNING,
    /** Map and reduce tasks are running. */
    RUNNING,
    /** The output is being made visible. A normal cancellation no longer stops the job. */
    PUBLISHING,
    /** The job has finished, and its output is complete. */
    SUCCEEDED,
    /** A cancellation was accepted, and attempts are being stopped. */
    CANCELLING,
    /** The job was cancelled and has no output. */
    CANCELLED,
    /** The job can no longer succeed, and attempts are being stopped. */
    FAILING,
    /** The job failed. It has no output, unless the reason says that the output may have been published. */
    FAILED,
    /** The job runs no tasks until it is {@linkplain JobHandle#resume resumed}. */
    PAUSED,
    /** The job failed and has no output. Its finished work is kept for a limited time, so that it can be resumed. */
    HELD,
    /** A worker is checking a request to resume the job. */
    RESUMING;

    /**
     * Tells whether this state is final.
     *
     * @return true for {@link #SUCCEEDED}, {@link #CANCELLED} and {@link #FAILED}
     */
    public boolean isTerminal() {
        return this == SUCCEEDED || this == CANCELLED || this == FAILED;
    }
}
