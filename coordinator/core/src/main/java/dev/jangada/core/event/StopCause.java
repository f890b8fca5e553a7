package dev.jangada.core.event;

/** The reason why an attempt was stopped. */
public enum StopCause {
    /** Its job was cancelled or is failing. */
    JOB_ENDS,
    /** Its job was paused or held. */
    JOB_SUSPENDED,
    /** Its job rolled back, and may return to its step. */
    JOB_ROLLED_BACK,
    /** Another attempt of its task committed first, or got the right to commit. */
    LOST_THE_RACE,
    /** It was released, so that its task can run elsewhere. */
    RELEASED,
    /** Its slot was given to a job of a higher priority, or of a user with fewer slots. */
    PREEMPTED,
    /** Its executor was killed because another attempt there did not stop. */
    EXECUTOR_KILLED,
    /** It read a nondeterministic map output that is now lost. */
    CONSUMED_LOST_OUTPUT
}
