package dev.jangada.core.lifecycle;

/** The states of an attempt. {@link Transitions#ATTEMPT} defines the transitions. */
public enum AttemptState implements DocumentedState {
    ASSIGNED("Assigned to a worker, which has not reported a start."),
    RUNNING("Its worker has reported that it is running."),
    COMMITTED("It succeeded, and its result is the task's result."),
    FAILED("It failed or timed out."),
    LOST("Its worker was suspected or fenced, or its shared executor died. This counts against the loss budget."),
    STOPPED("It was no longer needed, was preempted, or was released to run elsewhere."),
    OUTPUT_LOST("It had committed, but its output was lost or given up."),
    VOIDED("A committed reduce attempt that read a nondeterministic map output, which was then lost.");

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
        return !isLive() && this != COMMITTED && this != OUTPUT_LOST;
    }

    /** Returns whether the attempt is assigned or running. */
    public boolean isLive() {
        return this == ASSIGNED || this == RUNNING;
    }
}
