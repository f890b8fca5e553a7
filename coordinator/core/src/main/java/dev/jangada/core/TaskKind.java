package dev.jangada.core;

/** The kind of a task. The tasks of one kind in a step or a job form a stage. */
public enum TaskKind {
    /** Runs the job definition, lists the inputs and divides them into splits. There is one per step. */
    PLAN,
    /** Reads one split. Writes a run file, or an output part if the job has no reduce stage. */
    MAP,
    /** Merges one partition of all map outputs. Writes an output part, or a run file for the next step. */
    REDUCE,
    /** Atomically makes the committed parts visible at the output path. There is one per job. */
    PUBLISH,
    /** Removes the staged files of a failed or cancelled job. There is at most one per job. */
    ABORT,
    /** Checks that a job's finished work is valid for its current code and inputs. There is one per resume request. */
    CHECK;

    /** Returns whether tasks of this kind belong to the whole job. The others belong to a step. */
    public boolean belongsToJob() {
        return this == PUBLISH || this == ABORT || this == CHECK;
    }

    /** Returns whether tasks of this kind run user code. The other kinds only operate on the output's storage. */
    public boolean runsUserCode() {
        return this != PUBLISH && this != ABORT;
    }
}
