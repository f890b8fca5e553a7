package dev.jangada.core.command;

import dev.jangada.api.internal.RuntimeJobs;
import dev.jangada.core.StableHash;
import dev.jangada.core.TaskKind;
import java.util.List;
import java.util.Optional;

/**
 * A job as its client submitted it. Two submissions with the same token must have equal specs.
 *
 * @param name the display name
 * @param definition the class name of the job definition, {@code builtin:NAME} or {@code runtime:NAME}
 * @param artifacts the SHA-256 digests (lower-case hex) of the job's jars, in class path order
 * @param arguments the job's arguments, in the order given
 * @param inputs files, directories or globs
 * @param output the path at which the output is published; empty if the job has no output
 * @param options the execution options
 * @param origin the submitter and labels
 */
public record JobSpec(
        String name,
        String definition,
        List<String> artifacts,
        List<Argument> arguments,
        List<Input> inputs,
        Optional<String> output,
        Options options,
        JobOrigin origin) {
    public JobSpec {
        artifacts = List.copyOf(artifacts);
        arguments = List.copyOf(arguments);
        inputs = List.copyOf(inputs);
    }

    /** Creates a spec without a submitter. */
    public JobSpec(
            String name,
            String definition,
            List<String> artifacts,
            List<Argument> arguments,
            List<Input> inputs,
            Optional<String> output,
            Options options) {
        this(name, definition, artifacts, arguments, inputs, output, options, JobOrigin.NONE);
    }

    /** Returns a copy with a different origin. */
    public JobSpec with(JobOrigin other) {
        return new JobSpec(name, definition, artifacts, arguments, inputs, output, options, other);
    }

    /** Returns whether a plugin runs the job's tasks. */
    public boolean isRuntimeJob() {
        return RuntimeJobs.isRuntime(definition);
    }

    /** Returns a hash of everything but the origin. It tells a retried submission from a conflicting one. */
    public long hash() {
        return StableHash.of(with(JobOrigin.NONE));
    }

    /** Returns the name and submitter for journal messages, such as {@code wordcount, of ana}. */
    public String title() {
        return origin.submitter().isEmpty() ? name : name + ", of " + origin.submitter();
    }

    /** Returns a copy with different options. */
    public JobSpec with(Options other) {
        return new JobSpec(name, definition, artifacts, arguments, inputs, output, other, origin);
    }

    /** A job argument, given as {@code --arg key=value}. */
    public record Argument(String key, String value) {}

    /**
     * An input of the job.
     *
     * @param path an absolute path, URI or glob
     * @param displayName the path as the user wrote it
     */
    public record Input(String path, String displayName) {}

    /**
     * The execution options of a job.
     *
     * @param reducers the number of reduce tasks; 0 lets the planner choose
     * @param splitBytes the input size of a map task; 0 lets the planner choose
     * @param overwrite whether publishing replaces an existing output
     * @param failureBudget the number of failed attempts of one task at which the job fails; at least 1
     * @param lossBudget the number of lost attempts or outputs of one task at which the job fails
     * @param speculation whether a slow task may get a speculative attempt on another worker
     * @param attemptTimeoutMillis how long an attempt may make no progress before it fails; 0 for no limit
     * @param deadlineMillis how long the job may take, measured from its submission; 0 for no limit
     * @param skippableRecords how many bad records the whole job may skip
     * @param checkpointMillis the interval between checkpoints of a multi-step job; 0 disables checkpoints
     * @param hold whether and how long the job is held after a failure
     */
    public record Options(
            int reducers,
            long splitBytes,
            boolean overwrite,
            int failureBudget,
            int lossBudget,
            boolean speculation,
            long attemptTimeoutMillis,
            long deadlineMillis,
            int skippableRecords,
            long checkpointMillis,
            HoldPolicy hold) {
        /** The same as Hadoop's default for {@code mapreduce.task.timeout}. */
        public static final long ATTEMPT_TIMEOUT_MILLIS = 600_000;

        /** Including one step and the time to write the checkpoint, this puts about a minute of work at risk. */
        public static final long CHECKPOINT_MILLIS = 30_000;

        private static final long MAX_STORAGE_TIMEOUT_MILLIS = 600_000;

        public static final Options DEFAULT = new Options(0, false, 4, 100);

        /** Creates options with defaults for all other values. */
        public Options(int reducers, boolean overwrite, int failureBudget, int lossBudget) {
            this(
                    reducers,
                    0,
                    overwrite,
                    failureBudget,
                    lossBudget,
                    true,
                    ATTEMPT_TIMEOUT_MILLIS,
                    0,
                    0,
                    CHECKPOINT_MILLIS,
                    HoldPolicy.DEFAULT);
        }

        /**
         * Returns how long an attempt may make no progress, in milliseconds, or 0 for no limit. Publishing and cleanup
         * run no user code, so a job can shorten their timeout but not extend it.
         */
        public long timeoutMillis(TaskKind kind) {
            if (kind.runsUserCode()) {
                return attemptTimeoutMillis;
            }
            return attemptTimeoutMillis == 0
                    ? MAX_STORAGE_TIMEOUT_MILLIS
                    : Math.min(attemptTimeoutMillis, MAX_STORAGE_TIMEOUT_MILLIS);
        }

        /** Returns a copy with a different split size. */
        public Options withSplitBytes(long bytes) {
            return new Options(
                    reducers,
                    bytes,
                    overwrite,
                    failureBudget,
                    lossBudget,
                    speculation,
                    attemptTimeoutMillis,
                    deadlineMillis,
                    skippableRecords,
                    checkpointMillis,
                    hold);
        }

        /** Returns a copy with a different checkpoint interval. */
        public Options withCheckpointMillis(long millis) {
            return with(skippableRecords, millis, hold);
        }

        /** Returns a copy with a different limit on skipped records. */
        public Options withSkippableRecords(int records) {
            return with(records, checkpointMillis, hold);
        }

        /** Returns a copy with a different hold policy. */
        public Options with(HoldPolicy other) {
            return with(skippableRecords, checkpointMillis, other);
        }

        private Options with(int records, long millis, HoldPolicy policy) {
            return new Options(
                    reducers,
                    splitBytes,
                    overwrite,
                    failureBudget,
                    lossBudget,
                    speculation,
                    attemptTimeoutMillis,
                    deadlineMillis,
                    records,
                    millis,
                    policy);
        }
    }
}
