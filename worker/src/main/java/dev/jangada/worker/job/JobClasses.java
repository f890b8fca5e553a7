package dev.jangada.worker.job;

import dev.jangada.api.Arguments;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.Codec;
import dev.jangada.pipe.StartedProcesses;
import dev.jangada.planner.GraphPool;
import dev.jangada.planner.GraphSource;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.OperatorCode;
import dev.jangada.planner.OperatorCode.Setting;
import dev.jangada.planner.PlanIdentity;
import dev.jangada.planner.check.RetryClasses;
import dev.jangada.planner.graph.OutputOptions;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.OutputTarget;
import dev.jangada.protocol.v1.WorkerOptions;
import dev.jangada.storage.StorageException;
import dev.jangada.usercode.CallSiteCache;
import dev.jangada.usercode.check.CodeChecks;
import dev.jangada.usercode.hash.JobHashes;
import dev.jangada.usercode.loader.ClassLoaderHandoff;
import dev.jangada.usercode.loader.UserClassLoader;
import dev.jangada.worker.attempt.TaskHistory;
import java.io.Closeable;
import java.io.IOException;
import java.sql.Driver;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the classes of one job. Attempts share the classes and their static state. The classes are reloaded when a task
 * runs again or after the planner has sampled records, so that records seen earlier cannot affect the output.
 * Thread-safe.
 */
public final class JobClasses implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(JobClasses.class);

    private final ArtifactPaths artifacts;
    private final TaskHistory seen = new TaskHistory();
    private final StartedProcesses processes = new StartedProcesses();
    private @Nullable Class<?> definition;
    /** The first class loader, if the client defined the job in this JVM. */
    private @Nullable UserClassLoader planned;
    /** The current class loader. Earlier ones are garbage collected after their attempts finish. */
    private @Nullable UserClassLoader loader;

    private @Nullable RetryClasses retries;
    private int version;
    private volatile boolean isReloaded;
    /** The fingerprint of the last graph that the definition built, or 0 before the first. */
    private volatile int fingerprint;

    private @Nullable Definition repeated;

    /** A definition class with its arguments, and what the calls of its {@code define} method have in common. */
    private record Definition(
            Class<?> type, JobRequest request, OutputOptions output, CallSiteCache sites, GraphPool graphs) {}

    private volatile @Nullable Hashed hashed;

    /** The hashes of a definition class with its request. Reading the jars for them can take a second. */
    private record Hashed(Class<?> type, JobRequest request, OperatorCode code) {}

    JobClasses(ArtifactPaths artifacts) {
        this.artifacts = artifacts;
    }

    /** Returns the job's definition class for an attempt that is starting. Reloads it if necessary. */
    public synchronized Class<?> definition(JobDescription step, AttemptRef attempt) throws IOException {
        JobRequest request = step.getRequest();
        Class<?> known = definition;
        if (step.getVersion() > version) {
            version = step.getVersion();
            fingerprint = 0; // A CHECK task compares new code with the old, and explains a difference.
        }
        if (known == null || seen.hasSeen(attempt, step)) {
            isReloaded = known != null;
            known = JobLoader.load(request, newLoader(request));
            known = loader == null ? ofThisProgram(known, request) : known;
            if (retries == null
                    || known != definition) { // Otherwise the same classes remain, with what they have seen.
                seen.clear();
            }
            definition = known;
        }
        seen.add(attempt, step);
        return known;
    }

    /** Returns the class for an attempt of a job that has no jar. A job with one attempt pays for no retry. */
    private Class<?> ofThisProgram(Class<?> type, JobRequest request) {
        if (retries != null && retries.job() == type) {
            return retries.next();
        } else if (request.getOptions().getFailureBudget() != 1
                && !request.getProgram().hasBuiltIn()
                && JobDefinition.class.isAssignableFrom(type)
                && !UserClassLoader.isShared(type.getName())) {
            retries = new RetryClasses(type);
        }
        return type;
    }

    private ClassLoader newLoader(JobRequest request) throws IOException {
        List<String> digests = request.getArtifactsList().subList(0, JobPaths.jarCount(request));
        ClassLoader ours = JobClasses.class.getClassLoader();
        if (digests.isEmpty()) {
            return ours;
        }
        if (!isReloaded && planned == null) {
            planned = ClassLoaderHandoff.take(digests).orElse(null);
        }
        loader = isReloaded || planned == null
                ? new UserClassLoader(
                        artifacts.paths(request.getArtifactsList()).subList(0, digests.size()), ours)
                : planned;
        loadDrivers(loader);
        return loader;
    }

    /** Registers the job's JDBC drivers. The JDK searches for drivers only once, possibly during another job. */
    private static void loadDrivers(ClassLoader loader) {
        try {
            for (Driver driver : ServiceLoader.load(Driver.class, loader)) {
                LOG.debug("the job's classes bring the driver {}", driver);
            }
        } catch (ServiceConfigurationError | LinkageError e) {
            LOG.debug("a driver among the job's classes cannot be loaded: {}", e.toString());
        }
    }

    /** Returns the identities of the results of a graph that {@link #graph} has built for a request. */
    public PlanIdentity identity(JobGraph graph, JobRequest request) {
        Class<?> type = loaded();
        Hashed known = hashed;
        if (known == null || known.type() != type || !known.request().equals(request)) {
            known = new Hashed(type, request, code(graph, type, request));
            hashed = known;
        }
        // These files can change at any time.
        String files = CommandFiles.hash(request.getArgumentsList());
        return new PlanIdentity(graph, known.code().with(Setting.COMMAND_FILES, files));
    }

    /** Hashes the code of a graph, and the settings in its request. */
    public static OperatorCode code(JobGraph graph, Class<?> type, JobRequest request) {
        WorkerOptions options = JobRequests.workerOptions(request);
        boolean hasShippedFiles =
                options.getShipsFiles() && graph.traits().statedCode().isEmpty();
        return OperatorCode.of(graph, type, arguments(request))
                .with(Setting.ENVIRONMENT, Long.toString(options.getEnvironmentVersion()))
                .with(Setting.SHIPPED_FILES, hasShippedFiles ? request.getArtifacts(JobPaths.jarCount(request)) : "")
                .with(Setting.COMMAND_FILES, CommandFiles.hash(request.getArgumentsList()));
    }

    /** Finds the code of a Java job that may read files by itself. */
    public Optional<JobHashes.OfJob> fileReaders(JobGraph graph) {
        return OperatorCode.fileReaders(graph, loaded());
    }

    private static SortedMap<String, String> arguments(JobRequest request) {
        SortedMap<String, String> arguments = new TreeMap<>();
        request.getArgumentsList().forEach(argument -> arguments.put(argument.getKey(), argument.getValue()));
        return arguments;
    }

    /**
     * Checks the jars of a resume as a client checks those of a submission.
     *
     * @throws JobDefinitionException if the job reads something that differs between hosts
     */
    public void checkHostIndependence() {
        CodeChecks.check(loaded());
    }

    private synchronized Class<?> loaded() {
        return Objects.requireNonNull(definition);
    }

    /** Returns the processes that the job has started. They are killed when this object is closed. */
    public StartedProcesses processes() {
        return processes;
    }

    /** Records that the planner has passed sample records to user code. */
    public synchronized void sampled(String job) {
        if (loader != null) { // A program may read the static fields of its own job, which has not failed.
            seen.addSample(job);
        }
    }

    /** Records that an attempt has passed no record to user code. */
    public synchronized void withdraw(AttemptRef attempt) {
        seen.withdraw(attempt);
    }

    /** Forgets a finished step. */
    synchronized void forget(String step) {
        seen.forget(step);
    }

    /** Builds a new job graph. */
    public JobGraph graph(Class<?> definition, JobRequest request, JobOutput output) throws StorageException {
        return graph(definition, request, outputOptions(request, output));
    }

    /** Returns the source of an attempt's graphs. No two attempts share one, so functions need not be thread-safe. */
    public GraphSource graphs(Class<?> type, JobRequest request, JobOutput output, StepSecrets secrets)
            throws StorageException {
        Definition known = repeated(type, request, output);
        return known.graphs()
                .borrower(() -> known.sites().define(() -> graph(type, request, known.output())), secrets::bind);
    }

    private synchronized Definition repeated(Class<?> type, JobRequest request, JobOutput output)
            throws StorageException {
        Definition known = repeated;
        if (known == null || known.type() != type || !known.request().equals(request)) {
            known = new Definition(
                    type, request, outputOptions(request, output), new CallSiteCache(), new GraphPool(type));
            repeated = known;
        }
        return known;
    }

    private JobGraph graph(Class<?> definition, JobRequest request, OutputOptions output) {
        try {
            JobGraph graph = JobGraph.of(definition, Arguments.of(arguments(request)), output);
            if (request.getOutput().hasDataSet()) {
                graph = graph.intoDataSet();
            }
            graph.checkFingerprint(fingerprint);
            fingerprint = graph.fingerprint();
            return graph;
        } catch (JobDefinitionException e) {
            if (isReloaded && e.getCause() instanceof LinkageError) {
                throw new JobDefinitionException(
                        e.getMessage()
                                + "; it was reloaded in the same JVM for another attempt, and seems to register"
                                + " something there that can't be registered twice: run the job on a cluster",
                        e);
            }
            throw e;
        }
    }

    private static OutputOptions outputOptions(JobRequest request, JobOutput target) throws StorageException {
        Optional<Codec> codec = switch (JobRequests.workerOptions(request).getCompression()) {
            case GZIP -> Optional.of(Codec.GZIP);
            case ZSTD -> Optional.of(Codec.ZSTD);
            case COMPRESSION_UNSPECIFIED, UNRECOGNIZED -> Optional.empty(); // JobLoader refuses an unknown one.
        };
        OutputTarget output = request.getOutput();
        return new OutputOptions(
                codec,
                output.hasResult() ? OptionalLong.of(output.getResult().getLimit()) : OptionalLong.empty(),
                target.externalRows());
    }

    @Override
    public synchronized void close() throws IOException {
        processes.end();
        if (planned != null) {
            planned.close();
        }
        if (loader != null) {
            loader.close();
        }
    }
}
