package dev.jangada.core.lifecycle;

/** The states of a worker. {@link Transitions#WORKER} defines the transitions. */
public enum WorkerState implements DocumentedState {
    ACTIVE("It may be given attempts."),
    DRAINING("It is given no new attempts, and goes when nothing needs it any more."),
    FENCED("It was silent for too long, or its process was replaced: what this epoch holds is void."),
    GONE("It was retired; its id and last epoch are kept, so that no epoch is used twice.");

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
