package dev.jangada.core.lifecycle;

/** The states of a worker. {@link Transitions#WORKER} defines the transitions. */
public enum WorkerState implements DocumentedState {
    ACTIVE("The worker can be assigned attempts."),
    DRAINING("The worker gets no new attempts and is retired once no job needs it."),
    SUSPECTED("Its lease expired. Its attempts run elsewhere, and its outputs are kept in case it returns."),
    FENCED("It stayed away, or was replaced by a process without its outputs. The epoch and its outputs are invalid."),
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

    /** Returns whether the worker counts as running, so that its reports are accepted and its outputs may be read. */
    public boolean isTrusted() {
        return this == ACTIVE || this == DRAINING;
    }

    /** Returns whether the epoch is valid, so that the outputs on the worker still count. */
    public boolean keepsOutputs() {
        return isTrusted() || this == SUSPECTED;
    }
}
