package dev.jangada.core.event;

/** The reason why a task is run again. */
public enum RetryReason {
    /** Its attempt failed. */
    ATTEMPT_FAILED,
    /** Its attempt's worker was suspected or fenced. */
    ATTEMPT_LOST,
    /** Its attempt could not fetch a map output. */
    FETCH_FAILED,
    /** Its attempt was released before it finished. */
    ATTEMPT_RELEASED,
    /** Its attempt's slot was given to another job. */
    PREEMPTED,
    /** Its job was paused or held before it finished. */
    JOB_SUSPENDED,
    /** Its job rolled back, and may return to its step. */
    JOB_ROLLED_BACK,

    /** It read a nondeterministic map output that is now lost. */
    CONSUMED_LOST_OUTPUT
}
