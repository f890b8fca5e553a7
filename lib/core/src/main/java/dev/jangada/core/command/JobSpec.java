package dev.jangada.core.command;

import dev.jangada.core.TaskKind;
import java.util.List;
import java.util.Optional;

/**
 * Specifies a job as its client submitted it. Two submits with one token must carry equal specs.
 *
 * @param name for people
 * @param definition the class name of the job definition, or {@code builtin:NAME}
 * @param artifacts SHA-256 digests (lower-case hex) of the jars with the job's classes, in class path order
 * @param arguments the job's own arguments, in the order given
 * @param inputs files, directories or globs
 * @param output where the output is published; empty if the job writes none
 * @param options how to run it
 * @param origin whose it is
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

    /** Of nobody. */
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

    /** The same of somebody else. */
    public JobSpec with(JobOrigin other) {
        return new JobSpec(name, definition, artifacts, arguments, inputs, output, options, other);
    }

    /** Name and submitter, for sentences: {@code wordcount, of ana}. */
    public String title() {
        return origin.submitter().isEmpty() ? name : name + ", of " + origin.submitter();
    }

    /** The same with other options. */
    public JobSpec with(Options other) {
        return new JobSpec(name, definition, artifacts, arguments, inputs, output, other, origin);
    }

    /** One {@code --arg key=value}. */
    public record Argument(String key, String value) {}

    /**
     * One input.
     *
     * @param path absolute path, URI or glob
     * @param displayName the same as the user wrote it
     */
    public record Input(String path, String displayName) {}

    /**
     * Holds the options of a job.
     *
     * @param reducers the number of reduce tasks; 0 leaves it to the plan
     * @param overwrite whether an existing output is replaced when the job is published
     * @param failureBudget how many attempts of one task may fail by the user's fault before the job fails; at least 1
     * @param lossBudget how many attempts of one task may be lost (worker gone, output lost) before the job fails
     * @param speculation whether a slow attempt may get a second one beside it on another worker
     * @param attemptTimeoutMillis how long an attempt may make no progress before it fails; 0: for ever
     * @param deadlineMillis how long the job may take from its submission before it fails; 0: for ever
     * @param skippableRecords how many records that user code fails on the whole job may leave out; 0: none
     * @param checkpointMillis after how much work a job of several steps writes a checkpoint; 0: never
     */
    public record Options(
            int reducers,
            boolean overwrite,
            int failureBudget,
            int lossBudget,
            boolean speculation,
            long attemptTimeoutMillis,
            long deadlineMillis,
            int skippableRecords,
            long checkpointMillis) {
        /** As long as Hadoop waits by default ({@code mapreduce.task.timeout}). */
        public static final long ATTEMPT_TIMEOUT_MILLIS = 600_000;

        /** With a step and the writing of the checkpoint on top, about a minute of work is at risk. */
        public static final long CHECKPOINT_MILLIS = 30_000;

        private static final long MAX_STORAGE_TIMEOUT_MILLIS = 600_000;

        public static final Options DEFAULT = new Options(0, false, 4, 100);

        /** With the default for all that is not given. */
        public Options(int reducers, boolean overwrite, int failureBudget, int lossBudget) {
            this(reducers, overwrite, failureBudget, lossBudget, true, ATTEMPT_TIMEOUT_MILLIS, 0, 0, CHECKPOINT_MILLIS);
        }

        /**
         * How long an attempt of a task may make no progress, in ms; 0 means for ever. Publishing and cleanup run no user
         * code, so a job can shorten their timeout but not extend it.
         */
        public long timeoutMillis(TaskKind kind) {
            if (kind.runsUserCode()) {
                return attemptTimeoutMillis;
            }
            return attemptTimeoutMillis == 0
                    ? MAX_STORAGE_TIMEOUT_MILLIS
                    : Math.min(attemptTimeoutMillis, MAX_STORAGE_TIMEOUT_MILLIS);
        }

        /** The same with another interval between checkpoints. */
        public Options withCheckpointMillis(long millis) {
            return new Options(
                    reducers,
                    overwrite,
                    failureBudget,
                    lossBudget,
                    speculation,
                    attemptTimeoutMillis,
                    deadlineMillis,
                    skippableRecords,
                    millis);
        }
    }
}
