package dev.jangada.core.command;

/** The reason why a command was refused. */
public enum Refusal {
    /** The entry was committed in a later term than the one in which it was proposed. */
    STALE_TERM,
    /** The job does not exist, or is no longer retained. */
    UNKNOWN_JOB,
    /** The job has no such task or attempt. */
    UNKNOWN_ATTEMPT,
    /** The worker is not registered. */
    UNKNOWN_WORKER,
    /** The worker's epoch is fenced or has been replaced, so its attempts and outputs are invalid. */
    STALE_EPOCH,
    /** Another process has registered under the same worker id. */
    SUPERSEDED,
    /** The attempt is no longer live: it was stopped or lost, or another attempt committed first. */
    NOT_LIVE,
    /** The task cannot be assigned in its current state. */
    NOT_READY,
    /** The worker is draining or has no free capacity. */
    NO_CAPACITY,
    /** The state of the job or worker does not allow the command. */
    WRONG_STATE,
    /** The token was already used with a different spec. */
    TOKEN_CONFLICT,
    /** A live job writes to the same output. */
    OUTPUT_IN_USE,
    /** A limit on jobs, tasks, workers or state size would be exceeded. */
    LIMIT,
    /** The command is malformed or does not match the plan. */
    INVALID
}
