package dev.jangada.core.lifecycle;

/** The states of an attempt. {@link Transitions#ATTEMPT} defines the transitions. */
public enum AttemptState implements DocumentedState {
    ASSIGNED("A worker is to run it, and may have begun."),
    RUNNING("Its worker says that it runs."),
    COMMITTED("It won its task."),
    FAILED("Its worker says that it failed."),
    LOST("Its worker was fenced while it was live; the user's failure budget is not touched."),
    STOPPED("Nobody needs it any more, or its worker gave it back."),
    OUTPUT_LOST("A map attempt that won, and whose output is gone."),
    VOIDED("A reduce attempt that won with a map output that is gone and that may come out different next time.");

    private final String description;

    AttemptState(String description) {
        this.description = description;
    }

    @Override
    public String description() {
        return description;
    }

    @Override
    public boolean isEnded() {
        return !isLive() && this != COMMITTED;
    }

    /** Returns whether the attempt is assigned or running. */
    public boolean isLive() {
        return this == ASSIGNED || this == RUNNING;
    }
}
