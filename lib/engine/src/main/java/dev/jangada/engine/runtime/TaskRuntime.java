package dev.jangada.engine.runtime;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Runs the tasks of jobs whose program names this plugin. It is found with {@link java.util.ServiceLoader}. */
public interface TaskRuntime {
    /**
     * The files of a job on one worker.
     *
     * @param jars the job's jars
     * @param shippedFiles the read-only directory with its shipped files
     * @param directory a directory that all executors of the job on this worker share, and that is deleted with the job
     * @param host the worker's name for messages
     */
    record JobFiles(List<Path> jars, Path shippedFiles, Path directory, String host) {}

    /** Returns the name by which a job request selects this plugin. */
    String name();

    /** Opens a job in an executor. The executor closes it after its last attempt. */
    RuntimeJob open(JobFiles files) throws IOException;
}
