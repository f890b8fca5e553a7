package dev.jangada.core.journal;

import dev.jangada.core.LogFormat;

/** The kinds of {@link ClusterEvent}. The constant names are stored, so a new kind requires a new {@link LogFormat}. */
public enum EventKind {
    /** A new leader is ready. */
    ELECTION,
    /** The masters have switched to a newer log format. */
    UPGRADE,
    /** A worker has registered. */
    WORKER_JOINED,
    /** A worker was fenced. */
    WORKER_LOST,
    /** A worker has started or finished draining. */
    WORKER_DRAINED,
    /** A worker is eligible for tasks again. */
    WORKER_RESUMED,
    /** A job was accepted. */
    JOB_SUBMITTED,
    /** A job has published its output. */
    JOB_SUCCEEDED,
    /** A job has failed. */
    JOB_FAILED,
    /** A job was cancelled. */
    JOB_CANCELLED,
    /** A user requested a change to the cluster. */
    OPERATION,
    /** Calls were refused. */
    CALL_REFUSED,
    /** A master is not responding. */
    MASTER_UNREACHABLE,
    /** A master is lagging behind the leader's log. */
    MASTER_BEHIND,
    /** A disk is slow or hangs. */
    DISK_SLOW,
    /** A disk is nearly full. */
    DISK_FULL,
    /** No worker is available for tasks. */
    NO_WORKERS,
    /** A worker is lost repeatedly. */
    WORKER_FLAPPING,
    /** A worker is excluded, because tasks fail on it and succeed elsewhere. */
    WORKER_EXCLUDED,
    /** A job has ready tasks, but no slot is free. */
    JOB_WAITING,
    /** One task of a job has far more data than the others. */
    JOB_SKEWED,
    /** A certificate is about to expire. */
    CERTIFICATE_EXPIRING,
    /** The clock of a master or worker disagrees with the majority. */
    CLOCK_WRONG,
    /** A worker cannot reach another worker or a master. */
    LINK_DOWN,
    /** A job keeps failing attempts and makes no progress. */
    JOB_STALLED,
    /** The cluster was without a leader. It needs log format 2. */
    NO_LEADER
}
