package dev.jangada.core.lifecycle;

import dev.jangada.core.LogFormat;

/** The states of a job. {@link Transitions#JOB} defines the transitions. */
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

    /** Returns whether the step's own planning, maps or reduces are unfinished. */
    public boolean isWorking() {
        return this == SUBMITTED || this == PLANNING || this == RUNNING;
    }

    /** Returns whether a cancellation or the deadline can stop a job in this state, in the given log format. */
    public boolean canBeStopped(int format) {
        return isWorking() || this == STEPPING || (this == PUBLISHING && format >= LogFormat.V8);
    }

    /** Returns whether the job is cancelling or failing. */
    public boolean isStopping() {
        return this == CANCELLING || this == FAILING;
    }
}
