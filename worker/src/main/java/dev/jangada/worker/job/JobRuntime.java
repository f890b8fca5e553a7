package dev.jangada.worker.job;

import dev.jangada.engine.collect.KeyRanges;
import dev.jangada.planner.graph.JobTraits;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.Plan;
import dev.jangada.protocol.v1.ResultDescription;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Principal;
import dev.jangada.worker.local.JobDirectory;
import dev.jangada.worker.shuffle.LocalSegments;
import dev.jangada.worker.shuffle.MapOutputTracker;
import dev.jangada.worker.shuffle.RunFileCache;
import dev.jangada.worker.shuffle.SegmentFetcher;
import dev.jangada.worker.shuffle.ShuffleClientTls;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Holds the resources that the attempts of one job share in one JVM: its description, its classes, its map outputs.
 * Thread-safe.
 */
public final class JobRuntime implements Closeable {

    private final String job;
    private final SharedResources shared;
    private final MapOutputTracker outputs;
    private final LocalSegments local;
    private final ShuffleClientTls tls =
            new ShuffleClientTls(() -> description().getPass());
    private final JobDirectory directory;
    private volatile JobDescription description;
    private final Map<String, Result> results = new ConcurrentHashMap<>();
    private volatile StepPlan stepPlan = new StepPlan(KeyRanges.NONE, PlanCursor.START);
    private final JobClasses classes;
    private final JobPaths paths;

    /**
     * Provides a job with the resources of the place where it runs.
     *
     * @param context the worker
     * @param artifacts where jars are
     * @param files run files of this machine
     */
    public record SharedResources(ExecutorContext context, ArtifactPaths artifacts, RunFileCache files) {}

    /** A job as described. */
    public JobRuntime(JobDescription description, SharedResources shared) {
        this(description, shared, new JobClasses(shared.artifacts()));
    }

    /** A step of a job whose classes are there already; who has made them closes them. */
    JobRuntime(JobDescription description, SharedResources shared, JobClasses classes) {
        this.job = description.getJob();
        this.description = description;
        this.shared = shared;
        this.outputs = new MapOutputTracker(job);
        this.classes = classes;
        this.paths = new JobPaths(description.getRequest(), shared.artifacts());
        ExecutorContext context = shared.context();
        this.local = new LocalSegments(
                context.machine(), description.getClusterId(), shared.files(), context.worker(), context.directory());
        this.directory = JobDirectory.of(context.directory(), context.worker().getEpoch(), job);
        describe(description);
    }

    /** Takes a newer description, such as one with a plan. */
    public void describe(JobDescription newer) {
        if (newer.hasPlan() && !newer.getPlan().getShared().isEmpty()) {
            stepPlan = StepPlan.decode(newer.getPlan().getShared().toByteArray());
        }
        description = newer;
    }

    /** The job's id. */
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

    /** What the planner has told the tasks. */
    public StepPlan stepPlan() {
        return stepPlan;
    }

    public ExecutorContext context() {
        return shared.context();
    }

    public JobDirectory directory() {
        return directory;
    }

    /** Where the job's map outputs lie. */
    public MapOutputTracker outputs() {
        return outputs;
    }

    public SegmentFetcher.Access segments() {
        return new SegmentFetcher.Access(description.getClusterId(), outputs, local, tls);
    }

    /**
     * Locates what an earlier step has left.
     *
     * @param segments the ways to its parts
     * @param parts how many it has
     */
    public record Result(SegmentFetcher.Access segments, int parts) {}

    /** What an earlier step has left, which stays where it is as long as this one lives. */
    public Result result(String step) {
        return results.computeIfAbsent(step, this::findResult);
    }

    private Result findResult(String step) {
        for (ResultDescription result : description.getStep().getResultsList()) {
            if (result.getParts().getJob().equals(step)) {
                MapOutputTracker parts = new MapOutputTracker(result);
                return new Result(
                        new SegmentFetcher.Access(description.getClusterId(), parts, local, tls), result.getCount());
            }
        }
        throw new IllegalStateException(job + " was not told of what " + step + " has left");
    }

    /** Keeps a run file of a finished attempt for others to read. */
    public void keep(Path run, AttemptRef attempt, JobTraits traits) throws IOException {
        Optional<Path> inMemory = context().memory().isForAll() || traits.inMemory()
                ? context().memory().take(run, context().worker(), attempt)
                : Optional.empty();
        if (inMemory.isPresent()) {
            directory.link(inMemory.get(), attempt);
        } else {
            directory.keep(run, attempt);
        }
    }

    /** By which number the storage knows an attempt: tasks of several steps write parts of the same name. */
    public int privateNumber(int attempt) {
        return StagingAttemptNumbers.of(description.getStep().getNumber(), attempt);
    }

    /** Whether it runs nothing but a program of ours. */
    public boolean isBuiltIn() {
        return JobLoader.isBuiltIn(request());
    }

    /** The job's classes. */
    public JobClasses classes() {
        return classes;
    }

    /** The job's storage, and the checks that it is shared. */
    public JobPaths paths() {
        return paths;
    }

    /** Where the job's output goes. */
    public JobOutput output() {
        return new JobOutput(request(), identity());
    }

    /** The id of the job that a client has submitted, whichever of its steps is described. */
    public static String owner(JobDescription description) {
        return description.hasStep() ? description.getStep().getFirstJob() : description.getJob();
    }

    /** What the job is known by in all that it writes. */
    public JobIdentity identity() {
        return new JobIdentity(
                description.getClusterId(),
                description.getClusterIncarnation(),
                owner(description),
                new Principal(request().getPrincipal(), request().getOperator()));
    }

    @Override
    public void close() throws IOException {
        classes.close();
    }
}
