package dev.jangada.worker.job;

import dev.jangada.engine.collect.KeyRanges;
import dev.jangada.engine.runtime.RuntimeJob;
import dev.jangada.engine.runtime.TaskRuntime;
import dev.jangada.engine.task.StepCache;
import dev.jangada.pipe.IdleCommands;
import dev.jangada.pipe.ShippedFiles;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.CheckedInputs;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.MapOutputs;
import dev.jangada.protocol.v1.Plan;
import dev.jangada.protocol.v1.ResultDescription;
import dev.jangada.protocol.v1.StoredResult;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Principal;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StoredFiles;
import dev.jangada.worker.attempt.StoredNames;
import dev.jangada.worker.local.JobDirectory;
import dev.jangada.worker.local.LocalDisks;
import dev.jangada.worker.shuffle.LocalSegments;
import dev.jangada.worker.shuffle.MapOutputTable;
import dev.jangada.worker.shuffle.SegmentFetcher;
import dev.jangada.worker.shuffle.ShuffleClientTls;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The state that the attempts of one job or step share in one JVM: its description, classes and map output locations.
 * Thread-safe.
 */
public final class JobRuntime implements Closeable {

    private final String job;
    private final SharedResources shared;
    private final MapOutputTable outputs;
    private final LocalSegments local;
    private final ShuffleClientTls tls =
            new ShuffleClientTls(() -> description().getCertificate());
    private final JobDirectory directory;
    private volatile JobDescription description;
    private final Map<String, Result> results = new ConcurrentHashMap<>();
    private volatile StepPlan stepPlan = new StepPlan(KeyRanges.NONE, PlanCursor.START);
    private final JobClasses classes;
    private final StepCache cache = new StepCache();
    private final Object unpacking = new Object();
    private volatile JobPaths paths;
    private volatile StepSecrets secrets;
    private final IdleCommands spares;
    private volatile IdleCommands idleCommands;
    /** Written under {@link #unpacking}. */
    private volatile @Nullable RuntimeJob runtime;

    private volatile @Nullable StoredFiles storedFiles;

    /**
     * The resources that all jobs in an executor share.
     *
     * @param context the worker's identity and settings
     * @param artifacts the source of job jars
     */
    public record SharedResources(ExecutorContext context, ArtifactPaths artifacts) {}

    /** Creates the runtime of a job, with its own classes. */
    public JobRuntime(JobDescription description, SharedResources shared) {
        this(description, shared, new JobClasses(shared.artifacts()), IdleCommands.spares(1));
        spares.close();
    }

    /** Creates the runtime of a step that shares the classes of its job. The caller closes the classes. */
    JobRuntime(JobDescription description, SharedResources shared, JobClasses classes, IdleCommands spares) {
        this.spares = spares;
        this.idleCommands = spares.newStep();
        this.job = description.getJob();
        this.description = description;
        this.shared = shared;
        this.outputs = new MapOutputTable(job);
        this.classes = classes;
        this.secrets = new StepSecrets(description.getSecrets());
        this.paths = new JobPaths(this, description.getRequest(), shared.artifacts());
        ExecutorContext context = shared.context();
        this.local =
                new LocalSegments(context.hostId(), description.getClusterId(), context.worker(), context.directory());
        this.directory = JobDirectory.of(context.directory(), context.worker().getEpoch(), job);
        describe(description);
    }

    /** Applies a newer description, such as one that includes the plan. */
    public void describe(JobDescription sent) {
        JobDescription newer = PlannerStates.revised(sent);
        if (newer.hasPlan() && !newer.getPlan().getShared().isEmpty()) {
            stepPlan = StepPlan.decode(newer.getPlan().getShared());
        }
        if (newer.getVersion() != description.getVersion()) {
            paths = new JobPaths(this, newer.getRequest(), shared.artifacts());
            idleCommands.close(); // They have the files from before the resume.
            idleCommands = spares.newStep();
        }

        secrets = secrets.replacedBy(newer.getSecrets());
        description = newer;
    }

    /** Returns the inputs as they were when the job was last resumed. All fields are empty if it never was. */
    public CheckedInputs checkedInputs() {
        return PlannerStates.checkedInputs(description);
    }

    /** Returns the suffix of write-once entries. A job that discards all of its work must not see the old entries. */
    public String writeOnceSuffix() {
        int generation = checkedInputs().getGeneration();
        return generation == 0 ? "" : "g" + generation;
    }

    /** Returns the job's id. */
    public String job() {
        return job;
    }

    public JobDescription description() {
        return description;
    }

    public JobRequest request() {
        return description.getRequest();
    }

    public Plan planned() {
        return description.getPlan();
    }

    /** Returns the information that the planner passed to the tasks. */
    public StepPlan stepPlan() {
        return stepPlan;
    }

    public ExecutorContext context() {
        return shared.context();
    }

    public JobDirectory directory() {
        return directory;
    }

    /** Returns the locations of the job's map outputs. */
    public MapOutputTable outputs() {
        return outputs;
    }

    public SegmentFetcher.Access segments() {
        return access(outputs);
    }

    private SegmentFetcher.Access access(MapOutputTable locations) {
        return new SegmentFetcher.Access(
                description.getClusterId(),
                locations,
                local,
                tls,
                outputs,
                name -> storedFiles().open(name),
                // 12 s by default, which outlasts an outage of 10 s.
                description.getLeaseMillis() * 12L / 5);
    }

    private StoredFiles storedFiles() throws StorageException {
        StoredFiles files = storedFiles;
        if (files == null) {
            files = output().area().storedFiles();
            storedFiles = files;
        }
        return files;
    }

    /**
     * The result of an earlier step.
     *
     * @param segments the means of fetching its parts
     * @param parts the number of parts
     */
    public record Result(SegmentFetcher.Access segments, int parts) {}

    /** Returns the result of an earlier step. Its location does not change while this step runs. */
    public Result result(String step) {
        return results.computeIfAbsent(step, this::findResult);
    }

    private Result findResult(String step) {
        for (ResultDescription result : description.getStep().getResultsList()) {
            if (result.getParts().getJob().equals(step)) {
                return open(result);
            }
        }
        for (StoredResult result : description.getStep().getStoredList()) {
            if (result.getStep().equals(step)) {
                return open(StoredNames.describe(result));
            }
        }
        throw new IllegalStateException(job + " has no description of the result of " + step);
    }

    /** Creates an attempt's scratch directory on one of the worker's disks. Skips disks that cannot be written. */
    public Path makeWork(AttemptRef attempt) throws IOException {
        IOException failure = null;
        for (Path disk : LocalDisks.inOrderOfUse(context().disks())) {
            try {
                return directoryOn(disk).makeWork(attempt);
            } catch (IOException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
        return directory.makeWork(attempt);
    }

    private JobDirectory directoryOn(Path disk) {
        return JobDirectory.of(disk, context().worker().getEpoch(), job);
    }

    private Result open(ResultDescription result) {
        outputs.apply(MapOutputs.newBuilder()
                .addAllDeparted(result.getParts().getDepartedList())
                .build());
        return new Result(access(new MapOutputTable(result)), result.getCount());
    }

    /** Stores a finished attempt's run file, on disk or in memory, for other tasks to read. */
    public void keep(Path run, AttemptRef attempt, boolean prefersMemory) throws IOException {
        Optional<Path> inMemory = context().memory().isForAll() || prefersMemory
                ? context().memory().take(run, context().worker(), attempt)
                : Optional.empty();
        Optional<Path> disk = context().disks().stream().filter(run::startsWith).findFirst();
        if (inMemory.isPresent()) {
            directory.link(inMemory.get(), attempt);
        } else if (disk.isPresent()) {
            directory.link(directoryOn(disk.get()).keep(run, attempt), attempt);
        } else {
            directory.keep(run, attempt);
        }
    }

    /**
     * Returns an attempt's number in the staging area. It includes the step, because several steps write parts with the
     * same name.
     */
    public int privateNumber(int attempt) {
        return StagingAttemptNumbers.of(description.getStep().getNumber(), attempt);
    }

    /** Returns whether the job runs only built-in code. */
    public boolean isBuiltIn() {
        return JobLoader.isBuiltIn(request());
    }

    IdleCommands idleCommands() {
        return idleCommands;
    }

    /** Returns the values that the tasks of this step share. */
    public StepCache cache() {
        return cache;
    }

    /** Returns the directory with the job's shipped files, if it has any. The first call in a step unpacks them. */
    public Optional<Path> shippedFiles() throws IOException {
        JobRequest request = request();
        if (!JobRequests.workerOptions(request).getShipsFiles()) {
            return Optional.empty();
        }
        Path files = directory.shippedFiles(description.getVersion());
        synchronized (unpacking) {
            if (!Files.isDirectory(files)) {
                Path archive =
                        shared.artifacts().paths(request.getArtifactsList()).get(JobPaths.jarCount(request));
                try (InputStream in = Files.newInputStream(archive)) {
                    ShippedFiles.unpack(in, files);
                }
            }
        }
        return Optional.of(files);
    }

    /** Returns the plugin's view of a job for which {@link JobLoader#isRuntimeJob} is true. The first call opens it. */
    public RuntimeJob runtime() throws IOException {
        synchronized (unpacking) {
            RuntimeJob open = runtime;
            if (open == null) {
                List<Path> artifacts = shared.artifacts().paths(request().getArtifactsList());
                open = JobLoader.runtime(request())
                        .open(new TaskRuntime.JobFiles(
                                artifacts.subList(0, JobPaths.jarCount(request())),
                                shippedFiles().orElse(directory.shippedFiles(0)),
                                directory.makeRuntime(),
                                "worker " + context().worker().getWorker()));
                runtime = open;
            }
            return open;
        }
    }

    /** Ends whatever the plugin of the job keeps between attempts. */
    void closeRuntime() {
        idleCommands.close();
        Optional.ofNullable(runtime).ifPresent(RuntimeJob::close);
    }

    public StepSecrets secrets() {
        return secrets;
    }

    /** Returns the job's classes. */
    public JobClasses classes() {
        return classes;
    }

    /** Returns the job's storage, and the checks that it is shared. */
    public JobPaths paths() {
        return paths;
    }

    /** Returns the job's output. */
    public JobOutput output() {
        return new JobOutput(request(), identity(), secrets::value);
    }

    /** Returns the id of the submitted job, given the description of any of its steps. */
    public static String owner(JobDescription description) {
        return description.hasStep() ? description.getStep().getFirstJob() : description.getJob();
    }

    /** Returns the identity that the job stores with its output. */
    public JobIdentity identity() {
        return identity(description);
    }

    /** Returns the identity of a job, given the description of any of its steps. */
    public static JobIdentity identity(JobDescription description) {
        return new JobIdentity(
                description.getClusterId(),
                description.getClusterIncarnation(),
                owner(description),
                new Principal(
                        description.getRequest().getPrincipal(),
                        description.getRequest().getOperator()));
    }

    @Override
    public void close() throws IOException {
        classes.close();
    }
}
