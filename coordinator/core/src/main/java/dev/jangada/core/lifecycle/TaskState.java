package dev.jangada.core.lifecycle;

/** The states of a task. {@link Transitions#TASK} defines the transitions. */
public enum TaskState implements DocumentedState {
    BLOCKED("The task is waiting for other tasks of its job."),
    READY("The task has no live attempt and can be assigned to a worker."),
    RUNNING("The task has a live attempt."),
    COMMITTED("One attempt has committed, and its output exists."),
    FAILED("The task exhausted a retry budget or failed permanently."),
    DROPPED("The job was stopped before the task finished.");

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
