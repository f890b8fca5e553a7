package dev.jangada.worker;

/** Where a worker runs user code. */
public enum ExecutorKind {
    /** In threads of the worker's process. Attempts start immediately, but a crash in user code kills the worker. */
    IN_PROCESS,
    /** In a child JVM for each job. */
    CHILD_JVM
}
