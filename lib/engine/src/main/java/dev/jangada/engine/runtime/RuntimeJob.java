package dev.jangada.engine.runtime;

import dev.jangada.engine.task.Segment;
import dev.jangada.engine.task.TaskException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One job of a {@link TaskRuntime} in one executor. Implementations must be thread-safe, because each attempt calls
 * them in its own thread. Any method may be called again for the same task, here or on another worker.
 */
public interface RuntimeJob extends AutoCloseable {
    /**
     * The tasks of a job.
     *
     * @param splits one opaque value for each map task; the masters store them, so they should be short
     * @param reduces the number of reduce tasks, which may be 0
     * @param isDeterministic whether a map task that runs again gives the same output
     * @param inputBytes the size of the input, or 0 if it is unknown
     * @param inputVersion a hash of the state of the input, which a client with the job's token gets back
     * @param operators the names of the job's functions, for the console
     */
    record Plan(
            List<byte[]> splits,
            int reduces,
            boolean isDeterministic,
            long inputBytes,
            long inputVersion,
            List<String> operators) {}

    /**
     * The result of a map or reduce attempt.
     *
     * @param runFile the map output in the attempt's work directory, if the job has reduce tasks
     * @param counters the counters by name, including the built-in ones
     * @param cpuMillis the CPU time that other processes have spent on the attempt
     * @param gcMillis the time that those processes have spent in garbage collection
     */
    record Result(Optional<Path> runFile, Map<String, Long> counters, long cpuMillis, long gcMillis) {}

    /** Sets the job up and divides it into tasks. */
    Plan plan(RuntimeAttempt attempt) throws IOException, TaskException;

    /** Runs a map task on one split of the plan. */
    Result map(RuntimeAttempt attempt, byte[] split) throws IOException, TaskException;

    /** Runs a reduce task on the segments of its partition that are not empty, in the order of the map tasks. */
    Result reduce(RuntimeAttempt attempt, List<Segment.InFile> segments) throws IOException, TaskException;

    /** Commits whatever the job has written outside {@link RuntimeAttempt#outputDirectory}, after all of its tasks. */
    void commit(RuntimeAttempt attempt) throws IOException, TaskException;

    /** Discards whatever the job has written outside {@link RuntimeAttempt#outputDirectory}. */
    void abort(RuntimeAttempt attempt) throws IOException, TaskException;

    @Override
    void close();
}
