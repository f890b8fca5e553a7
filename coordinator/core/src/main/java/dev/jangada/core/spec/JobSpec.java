package dev.jangada.core.spec;

import dev.jangada.common.DataSetNames;
import dev.jangada.core.Blob;
import dev.jangada.core.StableHash;
import dev.jangada.core.TaskKind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A job as its client submitted it. Two submissions with the same token must have the same {@link #hash}.
 *
 * @param name the display name
 * @param program what the job runs
 * @param artifacts the SHA-256 digests (lower-case hex) of the job's jars, in class path order
 * @param arguments the job's arguments, in the order given
 * @param inputs the files and data sets that the job reads
 * @param output where the output is published; empty if the job has no output
 * @param options the options that the core acts on
 * @param workerOptions all other options, which the core stores without interpreting them
 * @param origin the submitter and labels
 */
public record JobSpec(
        String name,
        Program program,
        List<String> artifacts,
        List<Argument> arguments,
        List<Input> inputs,
        Optional<Output> output,
        Options options,
        Blob workerOptions,
        JobOrigin origin) {
    public JobSpec {
        artifacts = List.copyOf(artifacts);
        arguments = List.copyOf(arguments);
        inputs = List.copyOf(inputs);
    }

    /** Creates a spec without a submitter and without options for workers. */
    public JobSpec(
            String name,
            Program program,
            List<String> artifacts,
            List<Argument> arguments,
            List<Input> inputs,
            Optional<Output> output,
            Options options) {
        this(name, program, artifacts, arguments, inputs, output, options, Blob.EMPTY, JobOrigin.NONE);
    }

    /** Returns a copy with a different origin. */
    public JobSpec with(JobOrigin other) {
        return new JobSpec(name, program, artifacts, arguments, inputs, output, options, workerOptions, other);
    }

    /** Returns whether a plugin runs the job's tasks. */
    public boolean isRuntimeJob() {
        return program instanceof Program.Plugin;
    }

    /**
     * Returns the client's fingerprint, or else a hash of everything but the origin. It tells a retried submission from
     * a conflicting one.
     */
    public long hash() {
        return origin.fingerprint() != 0 ? origin.fingerprint() : StableHash.of(with(JobOrigin.NONE));
    }

    /** Returns a copy with different options. */
    public JobSpec with(Options other) {
        return new JobSpec(name, program, artifacts, arguments, inputs, output, other, workerOptions, origin);
    }

    /** Returns a copy with different artifacts, arguments and options for workers. */
    public JobSpec withCode(List<String> digests, List<Argument> given, Blob forWorkers) {
        return new JobSpec(name, program, digests, given, inputs, output, options, forWorkers, origin);
    }

    /** A job argument, given as {@code --arg key=value}. */
    public record Argument(String key, String value) {}

    /** What a job runs. */
    public sealed interface Program {
        /** Returns the name of the class, built-in job or plugin. */
        String name();

        /** Returns a built-in program. */
        static Program builtIn(String name) {
            return new BuiltIn(name);
        }

        /** A class that implements {@code JobDefinition}. */
        record UserClass(String name) implements Program {}

        /** A job that is installed on the workers. */
        record BuiltIn(String name) implements Program {}

        /** A plugin runs the job's tasks. Such a runtime job always has one step. */
        record Plugin(String name) implements Program {}

        /** The job removes its output, and has no map or reduce tasks. */
        record Removal() implements Program {
            @Override
            public String name() {
                return "remove";
            }
        }
    }

    /**
     * An input of the job.
     *
     * @param name the name under which the program reads it; empty for an unnamed input
     * @param displayName the source as the user wrote it
     */
    public record Input(String name, Source source, String displayName) {
        /** Creates an unnamed input of files. */
        public Input(String path, String displayName) {
            this("", new PathPattern(path), displayName);
        }
    }

    /** What an input reads. */
    public sealed interface Source {
        /** Returns the path or glob, or the directory of the data set. */
        String location();
    }

    /** An absolute path, URI or glob. */
    public record PathPattern(String location) implements Source {}

    /** A named data set in the warehouse at an absolute location. */
    public record DataSetRef(String warehouse, String name) implements Source {
        @Override
        public String location() {
            return warehouse + "/" + name;
        }
    }

    /** Where a job writes. */
    public sealed interface Output {
        /** Returns the text that two outputs have in common if only one job at a time may write to them. */
        String conflictKey();

        /** Returns the directory that holds the output. */
        String location();

        /** Describes the output in messages. */
        default String describe() {
            return location();
        }

        /** Returns an output directory that must not exist yet. */
        static Output files(String path) {
            return new Files(path, false);
        }

        /** Removes trailing slashes, so that equivalent paths compare equal. */
        private static String trimmed(String path) {
            int end = path.length();
            while (end > 1 && path.charAt(end - 1) == '/') {
                end--;
            }
            return path.substring(0, end);
        }

        /** Returns whether the job changes only some partitions of its output. The storage orders such jobs. */
        default boolean isShared() {
            return this instanceof Files files && !files.tables().isEmpty();
        }

        /** Returns whether a job with this output may not run beside a job with another. */
        default boolean excludes(Output other) {
            return conflictKey().equals(other.conflictKey()) && !(isShared() && other.isShared());
        }

        /**
         * A table of which a job replaces some partitions.
         *
         * @param name its named output, or an empty string
         * @param partitions their directories; empty for those that get rows
         */
        record Table(String name, List<String> partitions) {
            public Table {
                partitions = List.copyOf(partitions);
            }
        }

        /**
         * A directory, given as an absolute path or a URI.
         *
         * @param tables the tables in it whose partitions the job replaces; empty if it writes the whole directory
         */
        record Files(String path, boolean overwrite, List<Table> tables) implements Output {
            public Files {
                tables = List.copyOf(tables);
            }

            /** Creates the output of a job that writes the whole directory. */
            public Files(String path, boolean overwrite) {
                this(path, overwrite, List.of());
            }

            /** Returns the names of the tables and of their partitions. */
            public List<String> tableTexts() {
                return tables.stream()
                        .flatMap(table -> Stream.concat(Stream.of(table.name()), table.partitions().stream()))
                        .toList();
            }

            @Override
            public String conflictKey() {
                return "files " + trimmed(path);
            }

            @Override
            public String location() {
                return path;
            }
        }

        /** A named data set. */
        record DataSet(DataSetRef target, Mode mode) implements Output {
            /** A job may append while another one replaces the data set. Its version log decides between the two. */
            @Override
            public String conflictKey() {
                return (mode == Mode.APPEND ? "append " : "write ") + target.name() + " " + trimmed(target.warehouse());
            }

            @Override
            public String location() {
                return target.location();
            }

            @Override
            public String describe() {
                return DataSetNames.PREFIX + target.name() + " in " + target.warehouse();
            }
        }

        /** What a job does to a data set. */
        enum Mode {
            /** The data set must not exist. */
            CREATE,
            /** The job's records replace those of the data set. */
            REPLACE,
            /** The job's records are added to the data set. */
            APPEND
        }

        /**
         * Records that go back to the client through a temporary directory.
         *
         * @param limit the number of records that each task returns
         */
        record Result(String path, long limit) implements Output {
            @Override
            public String conflictKey() {
                return files(path).conflictKey();
            }

            @Override
            public String location() {
                return path;
            }
        }
    }

    /**
     * The options that the core acts on. An option that only workers read belongs in {@link JobSpec#workerOptions}.
     *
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

        public static final Options DEFAULT = new Options(4, 100);

        /** Creates options with defaults for all other values. */
        public Options(int failureBudget, int lossBudget) {
            this(failureBudget, lossBudget, true, ATTEMPT_TIMEOUT_MILLIS, 0, 0, CHECKPOINT_MILLIS, HoldPolicy.DEFAULT);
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
