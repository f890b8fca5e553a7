package dev.jangada.core.lifecycle;

/** The states of a worker. {@link Transitions#WORKER} defines the transitions. */
public enum WorkerState implements DocumentedState {
    ACTIVE("The worker can be assigned attempts."),
    DRAINING("The worker gets no new attempts and is retired once no job needs it."),
    FENCED("Its lease expired or its process was replaced. The attempts and outputs of this epoch are invalid."),
    GONE("The worker is retired. Its last epoch is kept, so that no epoch is reused.");

    private final String description;

    WorkerState(String description) {
        this.description = description;
    }

    @Override
    public String description() {
        return description;
    }

    @Override
    public boolean isEnded() {
        return false;
    }

    /** Returns whether the epoch is valid, so that the worker's reports are accepted and its outputs may be read. */
    public boolean isTrusted() {
        return this == ACTIVE || this == DRAINING;
    }
}
