package dev.jangada.client;

import dev.jangada.api.JobDefinition;
import dev.jangada.api.Priority;
import dev.jangada.api.format.Codec;
import dev.jangada.data.Warehouse;
import dev.jangada.pipe.ShippedFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Describes a job to submit: its program, inputs, output and options.
 *
 * <pre>{@code
 * Job job = Job.of(WordCount.class).input("books").output("counts").reducers(4);
 * jangada.run(job);
 * }</pre>
 *
 * <p>A {@code Job} is immutable and thread-safe. Methods that set an option return a modified copy. Relative paths are
 * resolved against the client's working directory when the job is submitted.
 */
public final class Job implements Cloneable {
    private @Nullable Class<?> type;
    private @Nullable Path jar;
    private final String definition;
    private boolean isBuiltIn;
    private String name;
    private List<Path> libraries = List.of();
    private Map<String, Path> files = Map.of();
    private List<String> inputs = List.of();
    private List<String> inputNames = List.of();
    private @Nullable String output;
    private SortedMap<String, String> arguments = new TreeMap<>();
    private Map<String, String> labels = Map.of();
    private int reducers;
    private long splitSize;
    private boolean overwrite;
    private boolean append;
    private boolean uploadsInputs;
    private boolean hasRemotePaths;
    private @Nullable Warehouse warehouse;
    private int attempts;
    private boolean speculates = true;
    private @Nullable Duration attemptTimeout;
    private @Nullable Duration checkpointEvery;
    private @Nullable Duration holdAfter;
    private @Nullable Duration holdFor;
    private Duration deadline = Duration.ZERO;
    private int skippableRecords;
    private @Nullable String token;
    private boolean acceptsStale;
    private @Nullable Codec compression;
    private boolean reusesExecutors;
    private boolean profiles;
    private Priority priority = Priority.NORMAL;

    private Job(String definition, String name) {
        this.definition = definition;
        this.name = name;
    }

    /**
     * Creates a job from a class of this program. The jar or directory that contains the class is uploaded when the job
     * is submitted. Add other jars with {@link #library}.
     *
     * <p>If the program was started from a source file, as in {@code java WordCount.java}, the file is compiled and
     * uploaded together with the libraries on the class path.
     *
     * @param type the class that defines the job
     * @return a job without inputs or output
     * @throws InvalidJobException if the program was started from a source file that cannot be compiled
     */
    public static Job of(Class<? extends JobDefinition> type) {
        JangadaProvider provider = JangadaProvider.load();
        Optional<Path> sourceJar = provider.compileSourceFile(type);
        if (sourceJar.isPresent()) {
            Job compiled = jar(sourceJar.get(), type.getName());
            compiled.libraries = provider.classPathLibraries();
            return compiled;
        }
        Job job = new Job(type.getName(), type.isHidden() ? "lambda" : simpleName(type.getName()));
        job.type = type;
        return job;
    }

    /**
     * Creates a job from a class in a jar. The jar does not need to be on this program's class path.
     *
     * @param jar the jar, at most 256 MiB
     * @param className the binary name of the class that defines the job, such as {@code com.example.TopUsers}
     * @return a job without inputs or output
     */
    public static Job jar(Path jar, String className) {
        Job job = new Job(className, simpleName(className));
        job.jar = jar;
        return job;
    }

    /**
     * Creates one of the built-in jobs. Submitting it requires {@code dev.jangada:jangada-examples} on the class path;
     * {@code jangada-embedded} already depends on it.
     *
     * @param name the name of the job, such as {@code wordcount}
     * @return a job without inputs or output
     */
    public static Job builtIn(String name) {
        return new Job(name, name).with(job -> job.isBuiltIn = true);
    }

    private static String simpleName(String className) {
        return className.substring(Math.max(className.lastIndexOf('.'), className.lastIndexOf('$')) + 1);
    }

    private Job with(Consumer<Job> change) {
        try {
            Job copy = (Job) clone(); // The copies share their collections, which are never modified afterwards.
            change.accept(copy);
            return copy;
        } catch (CloneNotSupportedException e) {
            throw new AssertionError(e);
        }
    }

    /**
     * Sets the display name. The default is the simple name of the job's class.
     *
     * @param newName the name to show in job lists and the console
     * @return the modified copy
     */
    public Job named(String newName) {
        return with(job -> job.name = newName);
    }

    /**
     * Adds an input.
     *
     * @param path a file, directory, glob pattern or URI, or {@code data:NAME} for a named data set
     * @return the modified copy
     * @throws IllegalArgumentException if {@code path} is blank
     */
    public Job input(String path) {
        String checked = checkNotEmpty("input", path);
        return with(job -> job.inputs = append(inputs, checked));
    }

    /**
     * Uploads the input files from this host, even if the workers have files at the same paths. By default, only inputs
     * that no worker has are uploaded. Uploads are limited to 256 MiB in total. An embedded cluster ignores this
     * option.
     *
     * @return the modified copy
     */
    public Job uploadInputs() {
        return with(job -> job.uploadsInputs = true);
    }

    /**
     * Declares that the job's paths refer to the workers' storage, so they are not compared with this host's files. All
     * workers must still see the same files.
     *
     * @return the modified copy
     */
    public Job remotePaths() {
        return with(job -> job.hasRemotePaths = true);
    }

    /** Rejects a blank path. An unset shell variable would otherwise select the current directory. */
    private static String checkNotEmpty(String what, String path) {
        if (path.isBlank()) {
            throw new IllegalArgumentException("the " + what
                    + " path is empty: give a path, or . for the current directory; a shell variable may be unset");
        }
        return path;
    }

    /**
     * Adds an input.
     *
     * @param path a file or directory
     * @return the modified copy
     * @throws IllegalArgumentException if {@code path} is empty
     */
    public Job input(Path path) {
        return input(path.toString());
    }

    /**
     * Adds a named input. The definition reads it by name, as in {@code job.readTsv(User.class, "users")}.
     *
     * @param inputName the name that the definition uses
     * @param path the location, in any form that {@link #input(String)} accepts
     * @return the modified copy
     * @throws IllegalArgumentException if {@code path} is blank
     */
    public Job input(String inputName, String path) {
        String checked = inputName + "=" + checkNotEmpty("input", path);
        return with(job -> {
            job.inputs = append(inputs, checked);
            job.inputNames = append(inputNames, inputName);
        });
    }

    /**
     * Sets the output. It must not exist, unless {@link #overwrite()} or {@link #append()} is used.
     *
     * @param path a directory or URI, or {@code data:NAME} for a named data set
     * @return the modified copy
     * @throws IllegalArgumentException if {@code path} is blank
     */
    public Job output(String path) {
        String checked = checkNotEmpty("output", path);
        return with(job -> job.output = checked);
    }

    /**
     * Sets the output directory. It must not exist, unless {@link #overwrite()} is used.
     *
     * @param path the directory
     * @return the modified copy
     * @throws IllegalArgumentException if {@code path} is empty
     */
    public Job output(Path path) {
        return output(path.toString());
    }

    /**
     * Replaces an existing output. The old output stays in place until this job publishes its own.
     *
     * @return the modified copy
     */
    public Job overwrite() {
        return with(job -> job.overwrite = true);
    }

    /**
     * Compresses the output. Text files get the suffix {@code .gz} or {@code .zst}. Parquet and Avro use the codec inside
     * their files.
     *
     * @param codec the compression
     * @return the changed job
     */
    public Job compress(Codec codec) {
        return with(job -> job.compression = codec);
    }

    /**
     * Adds the output to an existing named data set. Keys that already exist get the new values. The output must have
     * the form {@code data:NAME}.
     *
     * @return the modified copy
     */
    public Job append() {
        return with(job -> job.append = true);
    }

    /**
     * Sets the warehouse that holds this job's named data sets. The default is {@link Jangada#warehouse}.
     *
     * @param location the warehouse
     * @return the modified copy
     */
    public Job warehouse(Warehouse location) {
        return with(job -> job.warehouse = location);
    }

    /**
     * Sets the number of reduce tasks, which is also the number of output parts. By default, the planner chooses.
     *
     * @param number the number of reduce tasks
     * @return the modified copy
     * @throws IllegalArgumentException if {@code number} is less than 1
     */
    public Job reducers(int number) {
        if (number < 1) {
            throw new IllegalArgumentException("the number of reducers must be at least 1, not " + number);
        }
        return with(job -> job.reducers = number);
    }

    /**
     * Sets how many bytes of the input files each map task reads. By default, the size grows with the input. A file that
     * cannot be split is still read by one task.
     *
     * @param bytes the size of a split, before decompression
     * @return the modified copy
     * @throws IllegalArgumentException if {@code bytes} is less than 1
     */
    public Job splitSize(long bytes) {
        if (bytes < 1) {
            throw new IllegalArgumentException("the split size must be at least 1 byte, not " + bytes);
        }
        return with(job -> job.splitSize = bytes);
    }

    /**
     * Sets an argument that the job's definition can read. It replaces any earlier value for the key.
     *
     * @param key the name of the argument
     * @param value its value
     * @return the modified copy
     */
    public Job arg(String key, String value) {
        return with(job -> {
            job.arguments = new TreeMap<>(arguments);
            job.arguments.put(key, value);
        });
    }

    /**
     * Adds a label. Operators use labels to search for jobs and to report usage. The job's code does not see them.
     *
     * <p>Keys and values consist of 1 to 63 ASCII letters, digits, dots, hyphens, slashes or underscores. All labels
     * together may have at most 250 characters. The masters refuse a job that breaks these rules.
     *
     * @param key the name of the label
     * @param value its value
     * @return the modified copy
     */
    public Job label(String key, String value) {
        return with(job -> {
            job.labels = new TreeMap<>(labels);
            job.labels.put(key, value);
        });
    }

    /**
     * Sets the priority. The masters refuse {@link Priority#URGENT} from a user who is not an operator.
     *
     * @param level the priority; the default is {@link Priority#NORMAL}
     * @return the modified copy
     */
    public Job priority(Priority level) {
        return with(job -> job.priority = level);
    }

    /** {@return the priority with which the job is submitted} */
    public Priority priority() {
        return priority;
    }

    /**
     * Lets the job run in the executor JVMs of your earlier jobs that asked for this, and keeps its JVMs for later ones.
     * Their JIT compilers have already compiled the engine, so short jobs run faster.
     *
     * <p>The job's classes are still loaded again, so its static fields start empty. State that an earlier job left in
     * the JDK remains, such as a loaded native library or a registered JDBC driver. This option has no effect on an
     * embedded cluster, which has only one JVM.
     *
     * @return the changed job
     */
    public Job reuseExecutors() {
        return with(job -> job.reusesExecutors = true);
    }

    /**
     * Starts Java Flight Recorder with the job's first task, for a more exact flame graph. That costs about a second of CPU
     * time in each executor. Without this option, executors sample thread stacks, and start the recorder after a minute of
     * task time.
     *
     * @return the changed job
     */
    public Job profile() {
        return with(job -> job.profiles = true);
    }

    /** {@return the labels, as an unmodifiable map that is sorted by key} */
    public Map<String, String> labels() {
        return Collections.unmodifiableMap(labels);
    }

    /**
     * Adds a library that the job needs and the cluster does not provide. It is uploaded with the job.
     *
     * @param path a jar of at most 256 MiB
     * @return the modified copy
     */
    public Job library(Path path) {
        return with(job -> job.libraries = append(libraries, path));
    }

    /**
     * Ships a file or directory to the commands that the job runs with {@code pipe}, under its last name.
     *
     * @param path a local path; all shipped files together may have 256 MiB after compression
     * @return the modified copy
     */
    public Job file(Path path) {
        return file(path, ShippedFiles.nameOf(path));
    }

    /**
     * Ships a file or directory under another name.
     *
     * @param path a local path
     * @param shippedName its path in a command's working directory, such as {@code lib/words.txt}
     * @return the modified copy
     * @throws IllegalArgumentException if the name is absolute, contains {@code ..}, or is in use
     */
    public Job file(Path path, String shippedName) {
        return with(job -> job.files = ShippedFiles.with(files, shippedName, path));
    }

    /**
     * Returns the shipped files.
     *
     * @return an unmodifiable map from each name to its local path
     */
    public Map<String, Path> files() {
        return files;
    }

    /**
     * Sets how many attempts of one task may fail before the job fails. By default, the masters choose, and a class
     * that runs in an embedded cluster gets one attempt.
     *
     * @param number the maximum number of attempts per task
     * @return the modified copy
     * @throws IllegalArgumentException if {@code number} is less than 1
     */
    public Job attempts(int number) {
        if (number < 1) {
            throw new IllegalArgumentException("the number of attempts must be at least 1, not " + number);
        }
        return with(job -> job.attempts = number);
    }

    /**
     * Disables speculative execution, so a slow task does not get a second, concurrent attempt. Use this if the job's
     * code has side effects that should not run twice at the same time.
     *
     * @return the modified copy
     */
    public Job withoutSpeculation() {
        return with(job -> job.speculates = false);
    }

    /**
     * Sets how long an attempt may run without progress before it fails. The default is 10 minutes.
     *
     * @param timeout at least one second, or zero for no timeout
     * @return the modified copy
     * @throws IllegalArgumentException if {@code timeout} is negative
     */
    public Job attemptTimeout(Duration timeout) {
        return with(job -> job.attemptTimeout = notNegative("the attempt timeout", timeout));
    }

    /**
     * Sets the checkpoint interval of a multi-step job. When a step ends and the interval has passed, the job writes a
     * checkpoint next to its output. If a worker with intermediate results is lost, the job resumes from the last
     * checkpoint.
     *
     * <p>The default is 30 seconds. An embedded cluster writes no checkpoints by default.
     *
     * @param interval the minimum time between checkpoints, or zero for no checkpoints
     * @return the modified copy
     * @throws IllegalArgumentException if {@code interval} is negative
     */
    public Job checkpointEvery(Duration interval) {
        return with(job -> job.checkpointEvery = notNegative("the checkpoint interval", interval));
    }

    /**
     * Sets how long the job must have run for a failure to {@linkplain JobState#HELD hold} it. The default is one minute.
     * An embedded cluster holds no jobs by default.
     *
     * @param time the time since the job's start, or zero to hold it after any failure of a planned job's task
     * @return the modified copy
     * @throws IllegalArgumentException if the time is negative
     */
    public Job holdAfter(Duration time) {
        return with(job -> job.holdAfter = notNegative("the time after which a job is held", time));
    }

    /**
     * Sets how long a held job can be resumed. Its files are then removed. The default is 24 hours.
     *
     * @param time at most a year, or zero to never hold the job
     * @return the modified copy
     * @throws IllegalArgumentException if the time is negative
     */
    public Job holdFor(Duration time) {
        return with(job -> job.holdFor = notNegative("the time for which a job is held", time));
    }

    /**
     * Sets a time limit after which the job fails. By default, there is none.
     *
     * @param limit the maximum time from submission to completion, or zero for no limit
     * @return the modified copy
     * @throws IllegalArgumentException if {@code limit} is negative
     */
    public Job deadline(Duration limit) {
        return with(job -> job.deadline = notNegative("the deadline", limit));
    }

    /**
     * Lets the job skip records on which its code fails repeatedly. By default, such a record fails the job.
     *
     * @param number the maximum number of records to skip in the whole job
     * @return the modified copy
     * @throws IllegalArgumentException if {@code number} is negative
     */
    public Job skippableRecords(int number) {
        if (number < 0) {
            throw new IllegalArgumentException("the number of skippable records must be at least 0, not " + number);
        }
        return with(job -> job.skippableRecords = number);
    }

    private static Duration notNegative(String what, Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException(what + " must not be negative, but is " + time);
        }
        return time;
    }

    /**
     * Sets an idempotency token. Submitting the same job again with the same token returns the existing job, even from
     * another process or after it has ended. A different job is refused. Without a token, each submission is a new job.
     * If the job has succeeded, but its inputs have changed or its output is gone or replaced, the submission is refused too.
     *
     * @param unique 1 to 200 characters that identify this submission among the user's own
     * @return the modified copy
     */
    public Job token(String unique) {
        return with(job -> job.token = unique);
    }

    /** Makes a repeated {@link #token(String) token} accept an earlier success whatever has happened to its files since. */
    public Job acceptStale() {
        return with(job -> job.acceptsStale = true);
    }

    private static <T> List<T> append(List<T> list, T item) {
        List<T> longer = new ArrayList<>(list);
        longer.add(item);
        return Collections.unmodifiableList(longer);
    }

    /**
     * Returns the class that defines the job.
     *
     * @return the class, or empty for a built-in job or a job in a separate jar
     */
    public Optional<Class<?>> type() {
        return Optional.ofNullable(type);
    }

    /**
     * Returns the jar that contains the job's class.
     *
     * @return the jar, or empty if the job does not come from a separate jar
     */
    public Optional<Path> jar() {
        return Optional.ofNullable(jar);
    }

    /**
     * Returns the name of the job's definition.
     *
     * @return the class name, or the name of the built-in job
     */
    public String definition() {
        return definition;
    }

    /**
     * Returns the name of the built-in job.
     *
     * @return the name, or empty if this is not a built-in job
     */
    public Optional<String> builtInName() {
        return isBuiltIn ? Optional.of(definition) : Optional.empty();
    }

    /** {@return the display name that {@link #named} has set, or the default name} */
    public String name() {
        return name;
    }

    /** {@return the libraries, as an unmodifiable list of jars in class path order} */
    public List<Path> libraries() {
        return libraries;
    }

    /**
     * Returns the inputs as they were given.
     *
     * @return an unmodifiable list in which a named input has the form {@code name=path}
     */
    public List<String> inputs() {
        return inputs;
    }

    /**
     * Returns the names of the inputs that were added with {@link #input(String, String)}.
     *
     * @return an unmodifiable list
     */
    public List<String> inputNames() {
        return inputNames;
    }

    /** {@return the output as it was given, or empty if none is set} */
    public Optional<String> outputPath() {
        return Optional.ofNullable(output);
    }

    /** {@return the arguments, as an unmodifiable map that is sorted by key} */
    public SortedMap<String, String> arguments() {
        return Collections.unmodifiableSortedMap(arguments);
    }

    /** {@return the number of reduce tasks, or 0 if the planner chooses} */
    public int reducers() {
        return reducers;
    }

    /** {@return the size of a split in bytes, or 0 if the planner chooses} */
    public long splitSize() {
        return splitSize;
    }

    /**
     * Tells whether the job replaces an existing output.
     *
     * @return true if {@link #overwrite()} was called
     */
    public boolean overwrites() {
        return overwrite;
    }

    /**
     * Tells whether the job adds to a named data set.
     *
     * @return true if {@link #append()} was called
     */
    public boolean appends() {
        return append;
    }

    /**
     * Tells whether all local inputs are uploaded.
     *
     * @return true if {@link #uploadInputs} was called
     */
    public boolean uploadsInputs() {
        return uploadsInputs;
    }

    /**
     * Tells whether the job's paths refer to the workers' storage.
     *
     * @return true if {@link #remotePaths} was called
     */
    public boolean hasRemotePaths() {
        return hasRemotePaths;
    }

    /**
     * Returns the job's own warehouse.
     *
     * @return the warehouse, or empty if the job uses the default
     */
    public Optional<Warehouse> warehouse() {
        return Optional.ofNullable(warehouse);
    }

    /**
     * Returns the maximum number of attempts per task.
     *
     * @return the number, or 0 for the default
     */
    public int attempts() {
        return attempts;
    }

    /**
     * Tells whether slow tasks may get speculative attempts.
     *
     * @return false if {@link #withoutSpeculation} was called
     */
    public boolean speculates() {
        return speculates;
    }

    /**
     * Returns the attempt timeout.
     *
     * @return the timeout, zero if it is disabled, or empty for the default
     */
    public Optional<Duration> attemptTimeout() {
        return Optional.ofNullable(attemptTimeout);
    }

    /**
     * Returns the checkpoint interval.
     *
     * @return the interval, zero if checkpoints are disabled, or empty for the default
     */
    public Optional<Duration> checkpointEvery() {
        return Optional.ofNullable(checkpointEvery);
    }

    /**
     * Returns how long the job must have run for a failure to hold it.
     *
     * @return the time, or empty for the default
     */
    public Optional<Duration> holdAfter() {
        return Optional.ofNullable(holdAfter);
    }

    /**
     * Returns how long the job is held after a failure.
     *
     * @return the time, or empty for the default
     */
    public Optional<Duration> holdFor() {
        return Optional.ofNullable(holdFor);
    }

    /**
     * Returns the time limit of the job.
     *
     * @return the limit, or zero if there is none
     */
    public Duration deadline() {
        return deadline;
    }

    /**
     * Returns how many records the job may skip.
     *
     * @return the limit for the whole job
     */
    public int skippableRecords() {
        return skippableRecords;
    }

    /**
     * Returns the compression of the output.
     *
     * @return the codec, or empty if the output format decides
     */
    public Optional<Codec> compression() {
        return Optional.ofNullable(compression);
    }

    /**
     * Tells whether the job shares executors with other jobs.
     *
     * @return true if {@link #reuseExecutors} was called
     */
    public boolean reusesExecutors() {
        return reusesExecutors;
    }

    /**
     * Tells whether Java Flight Recorder starts with the job's first task.
     *
     * @return true if {@link #profile} was called
     */
    public boolean profiles() {
        return profiles;
    }

    /**
     * Returns the idempotency token.
     *
     * @return the token, or empty if none is set
     */
    public Optional<String> token() {
        return Optional.ofNullable(token);
    }

    /** Returns whether {@link #acceptStale()} was called. */
    public boolean acceptsStale() {
        return acceptsStale;
    }

    @Override
    public String toString() {
        return "Job[" + name + " by " + definition + "]";
    }
}
