package dev.jangada.core.lifecycle;

/** The states of a task. {@link Transitions#TASK} defines the transitions. */
public enum TaskState implements DocumentedState {
    BLOCKED("It waits for other tasks of its job."),
    READY("It may be assigned to a worker; it has no live attempt."),
    RUNNING("It has a live attempt."),
    COMMITTED("It has one winning attempt, and its output exists."),
    FAILED("It spent a budget, and so failed its job."),
    DROPPED("Its job ends without it.");

    private final String description;

    TaskState(String description) {
        this.description = description;
    }

    @Override
    public String description() {
        return description;
    }

    @Override
    public boolean isEnded() {
        return this == FAILED || this == DROPPED;
    }
}
