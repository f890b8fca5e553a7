package dev.jangada.client.internal.shipping;

import dev.jangada.api.JobDefinition;
import dev.jangada.api.Priority;
import dev.jangada.api.format.Codec;
import dev.jangada.client.Job;
import dev.jangada.client.internal.classpath.ClassLocations;
import dev.jangada.client.internal.classpath.ClassPathLibraries;
import dev.jangada.client.internal.classpath.SourceFileCompiler;
import dev.jangada.data.Warehouse;
import dev.jangada.pipe.ShippedFiles;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.Compression;
import dev.jangada.protocol.v1.JobOptions;
import dev.jangada.protocol.v1.WorkerOptions;
import dev.jangada.storage.AbsolutePaths;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.routing.Storages;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Implements {@link Job}, and lets Jangada read what the user has set. Immutable. */
public final class JobSettings implements Job, Cloneable {
    private @Nullable Class<?> type;
    private @Nullable Path jar;
    private final String definition;
    private boolean isBuiltIn;
    private String name;
    private List<Path> libraries = List.of();
    private Map<String, Path> files = Map.of();
    private String environment = "";
    private long environmentVersion;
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
    /** The number of attempts, or 0 for the default. */
    private int attempts;

    private boolean speculates = true;
    /** Zero if the timeout is disabled, or null for the default. */
    private @Nullable Duration attemptTimeout;
    /** Zero if checkpoints are disabled, or null for the default. */
    private @Nullable Duration checkpointEvery;

    private @Nullable Duration holdAfter;
    private @Nullable Duration holdFor;
    private Duration deadline = Duration.ZERO; // Zero if there is none.
    private int skippableRecords;
    private @Nullable String token;
    private Token.OnStale onStale = Token.OnStale.REFUSE;
    private @Nullable Codec compression;
    private boolean profiles;
    private String cache = "";
    private Priority priority = Priority.NORMAL;

    private JobSettings(String definition, String name) {
        this.definition = definition;
        this.name = name;
    }

    /** Returns the settings of a job that a factory method of {@link Job} has created. */
    public static JobSettings of(Job job) {
        if (job instanceof JobSettings settings) {
            return settings;
        }
        throw new IllegalArgumentException(
                job.getClass().getName() + " implements Job: create jobs with Job.of, Job.jar or Job.builtIn");
    }

    public static JobSettings of(Class<? extends JobDefinition> type) {
        Optional<Path> sourceJar = SourceFileCompiler.of(type).map(SourceFileCompiler::compile);
        if (sourceJar.isPresent()) {
            JobSettings compiled = jar(sourceJar.get(), type.getName());
            compiled.libraries = ClassPathLibraries.ofThisProgram();
            return compiled;
        }
        JobSettings job = new JobSettings(type.getName(), type.isHidden() ? "lambda" : simpleName(type.getName()));
        job.type = type;
        return job;
    }

    public static JobSettings jar(Path jar, String className) {
        JobSettings job = new JobSettings(className, simpleName(className));
        job.jar = jar;
        return job;
    }

    public static JobSettings builtIn(String name) {
        return new JobSettings(name, name).with(job -> job.isBuiltIn = true);
    }

    private static String simpleName(String className) {
        return className.substring(Math.max(className.lastIndexOf('.'), className.lastIndexOf('$')) + 1);
    }

    private JobSettings with(Consumer<JobSettings> change) {
        try {
            JobSettings copy =
                    (JobSettings) clone(); // The copies share their collections, which are never modified afterwards.
            change.accept(copy);
            return copy;
        } catch (CloneNotSupportedException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public JobSettings named(String newName) {
        return with(job -> job.name = newName);
    }

    @Override
    public JobSettings input(String path) {
        String checked = checkNotEmpty("input", path);
        return with(job -> job.inputs = append(inputs, checked));
    }

    @Override
    public JobSettings uploadInputs() {
        return with(job -> job.uploadsInputs = true);
    }

    @Override
    public JobSettings remotePaths() {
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

    @Override
    public JobSettings input(Path path) {
        return input(path.toString());
    }

    @Override
    public JobSettings input(String inputName, String path) {
        String checked = inputName + "=" + checkNotEmpty("input", path);
        return with(job -> {
            job.inputs = append(inputs, checked);
            job.inputNames = append(inputNames, inputName);
        });
    }

    @Override
    public JobSettings output(String path) {
        String checked = checkNotEmpty("output", path);
        return with(job -> job.output = checked);
    }

    @Override
    public JobSettings output(Path path) {
        return output(path.toString());
    }

    @Override
    public JobSettings overwrite() {
        return with(job -> job.overwrite = true);
    }

    @Override
    public JobSettings compress(Codec codec) {
        return with(job -> job.compression = codec);
    }

    @Override
    public JobSettings cache(String directory) {
        String absolute = AbsolutePaths.of(checkNotEmpty("cache", directory));
        return with(job -> job.cache = absolute);
    }

    @Override
    public JobSettings append() {
        return with(job -> job.append = true);
    }

    @Override
    public JobSettings warehouse(String location) {
        Warehouse checked = Warehouse.at(location);
        return with(job -> job.warehouse = checked);
    }

    @Override
    public JobSettings reducers(int number) {
        if (number < 1) {
            throw new IllegalArgumentException("the number of reducers must be at least 1, not " + number);
        }
        return with(job -> job.reducers = number);
    }

    @Override
    public JobSettings splitSize(long bytes) {
        if (bytes < 1) {
            throw new IllegalArgumentException("the split size must be at least 1 byte, not " + bytes);
        }
        return with(job -> job.splitSize = bytes);
    }

    @Override
    public JobSettings arg(String key, String value) {
        return with(job -> {
            job.arguments = new TreeMap<>(arguments);
            job.arguments.put(key, value);
        });
    }

    @Override
    public JobSettings label(String key, String value) {
        return with(job -> {
            job.labels = new TreeMap<>(labels);
            job.labels.put(key, value);
        });
    }

    @Override
    public JobSettings priority(Priority level) {
        return with(job -> job.priority = level);
    }

    public Priority priority() {
        return priority;
    }

    @Override
    public JobSettings profile() {
        return with(job -> job.profiles = true);
    }

    public Map<String, String> labels() {
        return Collections.unmodifiableMap(labels);
    }

    @Override
    public JobSettings library(Path path) {
        return with(job -> job.libraries = append(libraries, path));
    }

    @Override
    public JobSettings libraryOf(Class<?> member) {
        return library(ClassLocations.jarOf(member));
    }

    @Override
    public JobSettings file(Path path) {
        return file(path, ShippedFiles.nameOf(path));
    }

    @Override
    public JobSettings file(Path path, String shippedName) {
        return with(job -> job.files = ShippedFiles.with(files, shippedName, path));
    }

    /** Gives the job's commands a packed environment, in the version that the storage has now. */
    public JobSettings environment(String archive) {
        JobSettings job = with(copy -> copy.environment = AbsolutePaths.of(checkNotEmpty("environment", archive)));
        try {
            job.environmentVersion = InputFile.versionSum(Storages.byPath().list(job.environment, archive));
        } catch (StorageException e) {
            throw new IllegalArgumentException("cannot use the environment " + archive + ": " + e.getMessage(), e);
        }
        return job;
    }

    public Map<String, Path> files() {
        return files;
    }

    @Override
    public JobSettings attempts(int number) {
        if (number < 1) {
            throw new IllegalArgumentException("the number of attempts must be at least 1, not " + number);
        }
        return with(job -> job.attempts = number);
    }

    @Override
    public JobSettings withoutSpeculation() {
        return with(job -> job.speculates = false);
    }

    @Override
    public JobSettings attemptTimeout(Duration timeout) {
        return with(job -> job.attemptTimeout = notNegative("the attempt timeout", timeout));
    }

    @Override
    public JobSettings checkpointEvery(Duration interval) {
        return with(job -> job.checkpointEvery = notNegative("the checkpoint interval", interval));
    }

    @Override
    public JobSettings holdAfter(Duration time) {
        return with(job -> job.holdAfter = notNegative("the time after which a job is held", time));
    }

    @Override
    public JobSettings holdFor(Duration time) {
        return with(job -> job.holdFor = notNegative("the time for which a job is held", time));
    }

    @Override
    public JobSettings deadline(Duration limit) {
        return with(job -> job.deadline = notNegative("the deadline", limit));
    }

    @Override
    public JobSettings skippableRecords(int number) {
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

    @Override
    public JobSettings token(String unique) {
        return with(job -> job.token = unique);
    }

    @Override
    public JobSettings acceptStale() {
        return with(job -> job.onStale = Token.OnStale.ACCEPT);
    }

    @Override
    public JobSettings rerunStale() {
        return with(job -> job.onStale = Token.OnStale.RERUN);
    }

    private static <T> List<T> append(List<T> list, T item) {
        List<T> longer = new ArrayList<>(list);
        longer.add(item);
        return Collections.unmodifiableList(longer);
    }

    /** Returns the class, or empty for a built-in job or a job in a separate jar. */
    public Optional<Class<?>> type() {
        return Optional.ofNullable(type);
    }

    /** Returns the jar, or empty if the job does not come from a separate jar. */
    public Optional<Path> jar() {
        return Optional.ofNullable(jar);
    }

    /** Returns the class name, or the name of the built-in job. */
    public String definition() {
        return definition;
    }

    /** Returns the name, or empty if this is not a built-in job. */
    public Optional<String> builtInName() {
        return isBuiltIn ? Optional.of(definition) : Optional.empty();
    }

    /** Returns the display name that {@link #named} has set, or the default name. */
    public String name() {
        return name;
    }

    /** Returns the libraries, as an unmodifiable list of jars in class path order. */
    public List<Path> libraries() {
        return libraries;
    }

    /** Returns an unmodifiable list in which a named input has the form {@code name=path}. */
    public List<String> inputs() {
        return inputs;
    }

    public List<String> inputNames() {
        return inputNames;
    }

    /** Returns the output as it was given, or empty if none is set. */
    public Optional<String> outputPath() {
        return Optional.ofNullable(output);
    }

    public SortedMap<String, String> arguments() {
        return Collections.unmodifiableSortedMap(arguments);
    }

    /** Returns the number of reduce tasks, or 0 if the planner chooses. */
    public int reducers() {
        return reducers;
    }

    /** Returns the size of a split in bytes, or 0 if the planner chooses. */
    public long splitSize() {
        return splitSize;
    }

    public boolean overwrites() {
        return overwrite;
    }

    public boolean appends() {
        return append;
    }

    public boolean uploadsInputs() {
        return uploadsInputs;
    }

    public boolean hasRemotePaths() {
        return hasRemotePaths;
    }

    /** Returns the warehouse, or empty if the job uses the default. */
    public Optional<Warehouse> warehouse() {
        return Optional.ofNullable(warehouse);
    }

    /** Returns the time, or empty for the default. */
    public Optional<Duration> holdAfter() {
        return Optional.ofNullable(holdAfter);
    }

    /** Returns the time, or empty for the default. */
    public Optional<Duration> holdFor() {
        return Optional.ofNullable(holdFor);
    }

    /** Returns the codec, or empty if the output format decides. */
    public Optional<Codec> compression() {
        return Optional.ofNullable(compression);
    }

    /** Returns the token, or empty if none is set. */
    public Optional<String> token() {
        return Optional.ofNullable(token);
    }

    public Token.OnStale onStale() {
        return onStale;
    }

    WorkerOptions workerOptions() {
        WorkerOptions.Builder options = WorkerOptions.newBuilder()
                .setDefaults(JobRequests.defaultsOfThisJvm())
                .setEnvironment(environment)
                .addAllSideInputs(environment.isEmpty() ? List.of() : List.of(environment))
                .setEnvironmentVersion(environmentVersion)
                .setCache(cache)
                .setReducers(reducers)
                .setSplitBytes(splitSize)
                .setProfile(profiles);
        compression().ifPresent(codec -> options.setCompression(Compression.valueOf(codec.name())));
        return options.build();
    }

    /**
     * Returns the attempt limit, or 0 for the masters' default. Embedded jobs on this JVM's class path default to one
     * attempt: a retry gets new classes, whose static fields the program does not see.
     */
    private int failureBudget(boolean embedded) {
        boolean isOfThisProgram = embedded && type != null && jar == null;
        return attempts == 0 && isOfThisProgram && skippableRecords == 0 ? 1 : attempts;
    }

    JobOptions.Builder options(boolean embedded) {
        JobOptions.Builder options = JobOptions.newBuilder()
                .setFailureBudget(failureBudget(embedded))
                .setSpeculation(speculates)
                .setDeadlineMillis(millis(deadline))
                .setSkippableRecords(skippableRecords);
        Optional.ofNullable(attemptTimeout).ifPresent(timeout -> options.setAttemptTimeoutMillis(millis(timeout)));
        // An embedded cluster ends with its only worker, so a checkpoint would never be read.
        Optional.ofNullable(checkpointEvery)
                .or(() -> embedded ? Optional.of(Duration.ZERO) : Optional.empty())
                .ifPresent(interval -> options.setCheckpointMillis(millis(interval)));
        holdAfter().ifPresent(time -> options.setHoldAfterMillis(millis(time)));
        // A held job would leave its staging directory behind when an embedded cluster ends.
        holdFor()
                .or(() -> embedded && holdAfter().isEmpty() ? Optional.of(Duration.ZERO) : Optional.empty())
                .ifPresent(time -> options.setHoldForMillis(millis(time)));
        return options;
    }

    /** Saturates on overflow. The masters then refuse the value with a clear message. */
    private static long millis(Duration time) {
        return TimeUnit.MILLISECONDS.convert(time);
    }

    @Override
    public String toString() {
        return "Job[" + name + " by " + definition + "]";
    }
}
