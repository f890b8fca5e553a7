package dev.jangada.simulator.schedule;

/**
 * A fault that can occur at random whenever the simulation passes a certain point. Each schedule sets its probability.
 * The constant names seed the random decisions and appear in saved schedules, so they must not change.
 */
public enum RandomFault {
    /** A message between masters is dropped. */
    DROP_RAFT,
    /** A message between masters arrives twice. */
    DUPLICATE_RAFT,
    /** A message between masters takes 100 times as long, and is overtaken. */
    DELAY_RAFT,
    /** A stream between worker and master is reset at this message. */
    RESET_STREAM,
    /** A message on a stream takes 100 times as long and delays all later ones. */
    DELAY_STREAM,
    /** A client's request is dropped. */
    DROP_REQUEST,
    /** A client's request arrives twice. */
    DUPLICATE_REQUEST,
    /** The response to a client is dropped. */
    DROP_ANSWER,
    /** A fetch of a map output fails. */
    DROP_FETCH,
    /** User code throws an exception. */
    FAIL_USER,
    /** An attempt gets a disk or storage error. */
    FAIL_ENVIRONMENT,
    /** An attempt takes 20 times as long. */
    SLOW_ATTEMPT,
    /** An attempt makes no progress until it is stopped or the faults end. */
    HANG_ATTEMPT,
    /** A job's executor crashes, with all of its attempts. */
    CRASH_EXECUTOR,
    /** A map output disappears from its worker's disk. */
    LOSE_OUTPUT,
    /** A bit of a map output is flipped. */
    CORRUPT_OUTPUT,
    /** A worker is killed right after it has reported an outcome. */
    KILL_AFTER_REPORT,
    /** A worker is killed after an attempt has finished, but before it is reported. */
    KILL_BEFORE_REPORT,
    /** A master takes a snapshot after this entry. */
    SNAPSHOT,
    /** A leader is killed right after it has proposed a batch. */
    KILL_AFTER_PROPOSE,
    /** A leader is killed after it has applied an entry, but before it has responded. */
    KILL_AFTER_APPLY,
    /** A leader loses and regains its leadership while one of its batches is being appended. */
    REGAIN_LEADERSHIP,
    /** A leader learns very late that it has lost its leadership. */
    LATE_OVER,
    /** A crashed master keeps the log entries that it had not synced. */
    KEEP_UNSYNCED,
    /** A publishing attempt fails halfway. */
    BREAK_PUBLISH,
    /** The storage fails while a stored output is written or read. */
    FAIL_CHECKPOINT,
    /** A stored output disappears. */
    LOSE_CHECKPOINT,
    /** A bit of a stored output is flipped. */
    CORRUPT_CHECKPOINT,
    /** A write or deletion of stored outputs is repeated seconds later, as by an abandoned attempt. */
    LATE_CHECKPOINT,
    /** A worker process starts as preemptible. */
    PREEMPTIBLE_WORKER,
    /** An upload takes 20 times as long. */
    SLOW_UPLOAD,
    /** A worker is killed shortly after an upload, before or after it is reported. */
    KILL_AFTER_UPLOAD,
    /** A job with random maps does not declare them, so that only their checksums show a difference. */
    UNDECLARED_RANDOMNESS,
    /** The tasks of a stage need GPUs, and may have a limit on how many run at once. */
    NEEDS_RESOURCES
}
