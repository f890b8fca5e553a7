package dev.jangada.pipe;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a task attempt provides to the commands that it runs. Operators find it through their thread, because user code
 * between the attempt and the operator cannot pass it on. The defaults describe a run outside a worker.
 */
public abstract class CommandScope implements AutoCloseable {
    /** The variable with the root of the job's packed environment, whose programs come first in the PATH. */
    public static final String ENVIRONMENT_VARIABLE = "JANGADA_PACKED_ENVIRONMENT";
    /** The variable that lists the GPUs of an attempt. A job cannot change it. */
    public static final String GPUS_VARIABLE = "CUDA_VISIBLE_DEVICES";
    /** The variable with the bytes of memory that an attempt has reserved, or 0. It limits each of its commands. */
    public static final String MEMORY_VARIABLE = "JANGADA_TASK_MEMORY";

    private static final ThreadLocal<@Nullable CommandScope> OF_THREAD = new ThreadLocal<>();
    private static final CommandScope OUTSIDE_WORKER = new CommandScope() {};

    /**
     * The identity of an attempt.
     *
     * @param job the id of the job
     * @param index the number of the task within its stage
     * @param attempt the number of the attempt within its task
     * @param reducers the number of reduce tasks
     */
    public record Task(String job, boolean isMap, int index, int attempt, int reducers) {}

    /**
     * A range of a file that a map task reads.
     *
     * @param name the path as the user gave it
     * @param uri the absolute path with its scheme
     * @param hasOffsets whether the offset of a record is known without decompressing the file from its start
     */
    public record Input(String name, String uri, long start, long length, boolean hasOffsets) {
        @Override
        public String toString() {
            return "file " + name + ", bytes " + start + " to " + (start + length);
        }
    }

    /** Returns the scope of the calling thread. */
    public static CommandScope current() {
        CommandScope scope = OF_THREAD.get();
        return scope == null ? OUTSIDE_WORKER : scope;
    }

    /** Makes this the scope of the calling thread until it is closed. */
    public final CommandScope enter() {
        OF_THREAD.set(this);
        return this;
    }

    /** Returns an existing directory in which commands get their working directories. */
    public Path scratchDirectory() throws IOException {
        return Path.of(System.getProperty("java.io.tmpdir"));
    }

    /** Returns the directory with the job's shipped files, or empty if it has none. */
    public Optional<Path> shippedFiles() throws IOException {
        return Optional.empty();
    }

    /** Returns the environment variables that tell commands the attempt's GPUs, threads and memory. */
    public Map<String, String> variables() {
        return Map.of();
    }

    /** Returns the place where commands wait for the next task of the step, or empty if they cannot be used again. */
    public Optional<IdleCommands> idleCommands() {
        return Optional.empty();
    }

    /** Like {@link #scratchDirectory}, but it lasts as long as the step. */
    public Path stepDirectory() throws IOException {
        return scratchDirectory();
    }

    /** Names the machine in messages. */
    public String host() {
        return "this machine";
    }

    public Task task() {
        return new Task("local", true, 0, 0, 1);
    }

    /** Returns the file ranges of a map task in input order, or an empty list if they are not known. */
    public List<Input> inputs() {
        return List.of();
    }

    /** Restarts the attempt's timeout. Any thread may call this. */
    public void progressed() {}

    /** Returns whether the attempt has been cancelled. */
    public boolean isStopped() {
        return false;
    }

    /** Leaves the scope. It must be called by the thread that entered it. */
    @Override
    public void close() throws IOException {
        OF_THREAD.remove();
    }
}
