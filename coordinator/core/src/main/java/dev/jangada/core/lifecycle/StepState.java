package dev.jangada.core.lifecycle;

/** The states of a step. {@link Transitions#STEP} defines the transitions. */
public enum StepState implements DocumentedState {
    PLANNING("Its PLAN task is waiting for a worker or running."),
    RUNNING("Its map and reduce tasks are running, or it waits until its result is stored."),
    FINISHED("All of its tasks are committed."),
    DISCARDED("A rollback or a resume has discarded its work. Another step takes its place."),
    CANCELLED("Its job was cancelled."),
    FAILED("Its job has failed.");

    private final String description;

    StepState(String description) {
        this.description = description;
    }

    @Override
    public String description() {
        return description;
    }

    @Override
    public boolean isEnded() {
        return !isWorking();
    }

    /** Returns whether the step's planning, maps or reduces are unfinished. */
    public boolean isWorking() {
        return this == PLANNING || this == RUNNING;
    }
}
