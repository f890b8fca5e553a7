package dev.jangada.core.lifecycle;

/** The states of a job. {@link Transitions#JOB} defines the transitions. */
public enum JobState implements DocumentedState {
    SUBMITTED("The job is accepted, and its PLAN task is waiting for a worker."),
    PLANNING("A worker is running the job definition and dividing the inputs into splits."),
    RUNNING("The steps of the job are running, one after the other."),
    PUBLISHING("All output parts are committed and are being made visible."),
    SUCCEEDED("The complete output is visible."),
    CANCELLING("The job was cancelled. Its attempts are stopped, and its staged files are being removed."),
    CANCELLED("The job was cancelled, and no output is visible."),
    FAILING("A task failed or the deadline passed. The attempts are stopped, and the staged files are being removed."),
    FAILED("The job failed. No output is visible, unless the failure message warns that it may be.");

    private final String description;

    JobState(String description) {
        this.description = description;
    }

    @Override
    public String description() {
        return description;
    }

    @Override
    public boolean isEnded() {
        return this == SUCCEEDED || this == CANCELLED || this == FAILED;
    }

    /** Returns whether the job has a step that has not ended. */
    public boolean isWorking() {
        return this == SUBMITTED || this == PLANNING || this == RUNNING;
    }

    /** Returns whether a cancellation or the deadline can stop a job in this state. */
    public boolean canBeStopped() {
        return isWorking() || this == PUBLISHING;
    }

    /** Returns whether the job is cancelling or failing. */
    public boolean isStopping() {
        return this == CANCELLING || this == FAILING;
    }
}
