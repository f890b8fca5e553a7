package dev.jangada.core.lifecycle;

import dev.jangada.core.LogFormat;

/** Defines the states of a job; the edges are in {@link Transitions#JOB}. */
public enum JobState implements DocumentedState {
    SUBMITTED("Accepted; its PLAN task waits for a worker."),
    PLANNING("A worker runs its definition, lists its inputs and cuts them into splits."),
    RUNNING("Its map and reduce tasks are known and run."),
    STEPPING("Its own map and reduce tasks are committed, and its job goes on with the next step."),
    PUBLISHING("Every part is committed and is being made visible."),
    SUCCEEDED("Its output is visible, whole."),
    CANCELLING("Somebody cancelled it: its attempts are stopped, and what it left at its output is removed."),
    CANCELLED("It was cancelled; nothing of it is visible."),
    FAILING(
            "A task failed or its deadline passed: its attempts are stopped, and what it left at its output is removed."),
    FAILED("It failed; nothing of it is visible, unless its reason says that the output may have been published.");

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

    /** Whether its own plan, maps or reduces are still to be done. */
    public boolean isWorking() {
        return this == SUBMITTED || this == PLANNING || this == RUNNING;
    }

    /** Whether a cancellation or the deadline stops a job in this state, in a log of the given format. */
    public boolean canBeStopped(int format) {
        return isWorking() || this == STEPPING || (this == PUBLISHING && format >= LogFormat.V8);
    }

    /** Whether the job is being taken down. */
    public boolean isStopping() {
        return this == CANCELLING || this == FAILING;
    }
}
