package dev.jangada.core.cause;

/** Why a worker that answers gets no tasks. */
public enum Unavailability {
    /** Its disk is full. */
    DISK_FULL,
    /** Its disk has not finished a write for a long time. */
    DISK_HANGS,
    /** One of its executor processes has sent nothing for a long time. */
    EXECUTOR_HANGS,
    /** A link between it and an available worker is down. */
    CUT_OFF
}
