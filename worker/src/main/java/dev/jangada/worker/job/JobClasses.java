package dev.jangada.worker.job;

import dev.jangada.api.Arguments;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.data.DataSetAddress;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.loader.ClassLoaderHandoff;
import dev.jangada.planner.loader.UserClassLoader;
import dev.jangada.protocol.v1.Argument;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.worker.attempt.TaskHistory;
import java.io.Closeable;
import java.io.IOException;
import java.sql.Driver;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the classes of one job. Attempts share them, and so their static state, until a task comes again or planning has shown
 * them records: what they remember of those must not change the output, so they are loaded anew. Thread-safe.
 */
public final class JobClasses implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(JobClasses.class);

    private final ArtifactPaths artifacts;
    private final TaskHistory seen = new TaskHistory();
    private final StartedProcesses processes = new StartedProcesses();
    private @Nullable Class<?> definition;
    /** The first, if the job was planned in this JVM. */
    private @Nullable UserClassLoader planned;
    /** The last; those between are closed by the garbage collector, when their attempts have ended. */
    private @Nullable UserClassLoader loader;

    private volatile boolean isReloaded;
    /** Of the graph that the definition described last; 0 before that. */
    private volatile int fingerprint;

    JobClasses(ArtifactPaths artifacts) {
        this.artifacts = artifacts;
    }

    /** The class of the job's definition, for an attempt that begins now. */
    public synchronized Class<?> definition(JobDescription step, AttemptRef attempt) throws IOException {
        JobRequest request = step.getRequest();
        Class<?> known = definition;
        if (known == null || (loader != null && seen.hasSeen(attempt, step))) {
            isReloaded = known != null;
            known = JobLoader.load(request, newLoader(request));
            definition = known;
            seen.clear();
        }
        seen.add(attempt, step);
        return known;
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

    /** A JVM looks for drivers of databases by itself, but only once, which may have been for another job. */
    private static void loadDrivers(ClassLoader loader) {
        try {
            for (Driver driver : ServiceLoader.load(Driver.class, loader)) {
                LOG.debug("the job's classes bring the driver {}", driver);
            }
        } catch (ServiceConfigurationError | LinkageError e) {
            LOG.debug("a driver among the job's classes cannot be loaded: {}", e.toString());
        }
    }

    /** The processes that these classes have started. They end when the classes are closed, with the job. */
    public StartedProcesses processes() {
        return processes;
    }

    /** The planner has given records to user code. */
    public synchronized void sampled(String job) {
        seen.addSample(job);
    }

    /** A step of the job is over. */
    synchronized void forget(String step) {
        seen.forget(step);
    }

    /** The graph of the job for one attempt, made anew: user functions need not be thread-safe. */
    public JobGraph graph(Class<?> definition, JobRequest request) {
        Map<String, String> arguments = new HashMap<>();
        for (Argument argument : request.getArgumentsList()) {
            arguments.put(argument.getKey(), argument.getValue());
        }
        try {
            JobGraph graph = JobGraph.of(definition, Arguments.of(arguments));
            if (DataSetAddress.parse(request.getOutput()).isPresent()) {
                graph = graph.intoDataSet();
            }
            graph.checkFingerprint(fingerprint);
            fingerprint = graph.fingerprint();
            return graph;
        } catch (JobDefinitionException e) {
            if (isReloaded && e.getCause() instanceof LinkageError) {
                throw new JobDefinitionException(
                        e.getMessage()
                                + "; it was loaded anew in the same JVM for another attempt, and seems to register"
                                + " something there that can't be registered twice: run the job on a cluster",
                        e);
            }
            throw e;
        }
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
