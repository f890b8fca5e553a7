package dev.jangada.engine.runtime;

import dev.jangada.engine.task.TaskCancelledException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What a worker provides to one attempt of a {@link RuntimeJob}. Use it only in the attempt's thread, whose
 * {@code System.err} is the attempt's log.
 */
public interface RuntimeAttempt {
    /** Returns the index of the task in its stage. */
    int index();

    /** Returns the number of the attempt, which is 0 for a task's first. */
    int number();

    /** Returns a directory on the worker's disk that is deleted when the attempt ends. */
    Path workDirectory();

    /**
     * Returns the directory whose files become part of the job's output if this attempt is committed. It is a local
     * path or an {@code hdfs:} location. It is empty unless this is a map or reduce task of a job with an output.
     */
    Optional<String> outputDirectory();

    /** Reports that the attempt is alive, and has completed a fraction from 0 to 1. */
    void progress(double fraction);

    /** Returns whether the attempt has been cancelled. Unlike {@link #progress}, this does not defer its timeout. */
    boolean isStopped();

    /**
     * Waits until the masters have given this attempt the exclusive right to commit its task. The right passes to
     * another attempt only after the masters have given up on this one.
     *
     * @throws TaskCancelledException if the attempt is stopped, for example because another one got the right
     */
    void awaitCommitRight() throws TaskCancelledException;
}
