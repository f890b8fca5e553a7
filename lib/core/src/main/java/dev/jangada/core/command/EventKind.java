package dev.jangada.core.command;

import dev.jangada.core.LogFormat;

/** Names the kinds of a {@link ClusterEvent}. The names are stored: a new one needs a new {@link LogFormat}. */
public enum EventKind {
    /** A leader is ready. */
    ELECTION,
    /** The masters have agreed on a later log format. */
    UPGRADE,
    /** A worker has registered. */
    WORKER_JOINED,
    /** A worker was fenced. */
    WORKER_LOST,
    /** A worker gets no new tasks, or has finished the last one. */
    WORKER_DRAINED,
    /** A worker gets tasks again. */
    WORKER_RESUMED,
    /** A job was accepted. */
    JOB_SUBMITTED,
    /** A job has published its output. */
    JOB_SUCCEEDED,
    /** A job ends without a result. */
    JOB_FAILED,
    /** Somebody has stopped a job. */
    JOB_CANCELLED,
    /** Somebody has asked for a change of the cluster. */
    OPERATION,
    /** Calls were refused. */
    CALL_REFUSED,
    /** A master does not answer. */
    MASTER_DOWN,
    /** A master does not keep up with the log. */
    MASTER_BEHIND,
    /** A master's disk takes long to sync. */
    DISK_SLOW,
    /** A disk has little room left. */
    DISK_FULL,
    /** No worker takes tasks. */
    NO_WORKERS,
    /** A worker is lost again and again. */
    WORKER_FLAPPING,
    /** A worker gets no tasks, because tasks fail only there. */
    WORKER_EXCLUDED,
    /** A job has tasks to run, and no slot. */
    JOB_WAITING,
    /** One task of a job has far more to do than the others. */
    JOB_SKEWED,
    /** A certificate is about to end. */
    CERTIFICATE_ENDING,
    /** A worker cannot reach another worker or a master. */
    LINK_DOWN(LogFormat.V8),
    /** A job keeps failing attempts and makes no progress. */
    JOB_STALLED(LogFormat.V8);

    private final int format;

    EventKind() {
        this(LogFormat.V7);
    }

    EventKind(int format) {
        this.format = format;
    }

    /** Returns the first log format that may record this kind. */
    public int format() {
        return format;
    }
}
