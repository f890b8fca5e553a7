package dev.jangada.client;

/** The stages of a job, in the order in which they run. Each stage has its own kind of task. */
public enum Stage {
    /** Lists the input and divides it into splits. */
    PLAN,
    /** Processes one split per task. */
    MAP,
    /** Merges and processes one partition of the map output per task. */
    REDUCE,
    /** Makes the output visible. */
    PUBLISH,
    /** Deletes the temporary files of a failed or cancelled job. */
    ABORT,
    /** Checks that the finished work of a job is still valid, before the job resumes. */
    CHECK
}
