package dev.jangada.worker.executor.process;

import dev.jangada.common.DaemonThreads;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.protocol.v1.Inspection;
import dev.jangada.protocol.v1.InspectionAnswer;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.JobSecrets;
import dev.jangada.protocol.v1.MapOutputs;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.worker.attempt.AttemptListener;
import dev.jangada.worker.attempt.Outcomes;
import dev.jangada.worker.executor.Executor;
import dev.jangada.worker.executor.InProcessExecutor;
import dev.jangada.worker.job.ArtifactPaths;
import dev.jangada.worker.job.ExecutorContext;
import dev.jangada.worker.job.JobRuntime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Runs user code in child JVMs: one per job, plus one for each attempt that must run in isolation. An idle child exits
 * after a while. Publish and abort tasks run no user code, so they usually run in this process. So does the preparation
 * of the output of a job that is confined to its {@link JobScope}.
 */
public final class ChildExecutor implements Executor {

    private static final long QUIET_MILLIS = 500;
    private static final int QUIET_CHECKS = 6;

    private final AttemptListener listener;
    private final InProcessExecutor own;
    private final Resources resources;
    /** How long a job's child waits for the job's next step. */
    private static final long STEP_PAUSE_MILLIS = 3_000;

    /** The executors by the id of the submitted job. */
    private final Map<String, JobExecutor> jobs = new ConcurrentHashMap<>();
    /** The id of the submitted job for each step id. */
    private final Map<String, String> owners = new ConcurrentHashMap<>();
    /**
     * The executors of attempts that run in isolation, because they may have crashed a child or need fresh static
     * state.
     */
    private final Map<AttemptRef, JobExecutor> isolated = new ConcurrentHashMap<>();

    /** The plan attempts whose output this process is preparing. Each continues in a child unless it is stopped. */
    private final Map<AttemptRef, Assignment> preparing = new ConcurrentHashMap<>();

    private int quietChecks; // Owned by the timer thread.
    private volatile boolean hasWorked;

    /** The resources that the executors of all jobs share. */
    record Resources(
            ExecutorContext context,
            ArtifactPaths artifacts,
            ChildCommandBuilder commandBuilder,
            ExecutorService threads,
            ScheduledExecutorService timer,
            IdleChildren idle,
            long idleMillis,
            AtomicInteger children,
            ExecutorPool spares) {

        /** Returns the resources for a child that runs one attempt, with the heap of one slot. */
        Resources forOne() {
            ChildCommandBuilder smaller = commandBuilder.forOneOf(context.slots());
            ExecutorPool none = new ExecutorPool(context, smaller, threads, IdlePolicy.NONE);
            return new Resources(context, artifacts, smaller, threads, timer, idle, idleMillis, children, none);
        }
    }

    /**
     * Limits the number and lifetime of idle children.
     *
     * @param maxIdle the maximum number of used children to keep
     * @param time how long to keep each of them
     * @param whileBusy how long to keep the child of a finished job while other jobs are running and need the memory
     * @param lastWhileQuiet how long to keep the most recently used child while the worker has no work
     * @param spares the number of children to start and warm up in advance
     */
    public record IdlePolicy(int maxIdle, Duration time, Duration whileBusy, Duration lastWhileQuiet, int spares) {
        /** Keeps no idle children. */
        static final IdlePolicy NONE = new IdlePolicy(0, Duration.ZERO, Duration.ZERO, Duration.ZERO, 0);

        /** Returns the default policy with the given number of spares. */
        public static IdlePolicy defaults(int spares) {
            return new IdlePolicy(4, Duration.ofSeconds(30), Duration.ofSeconds(5), Duration.ofMinutes(10), spares);
        }
    }

    /** Creates an executor. Each child has the worker's full number of slots. */
    public ChildExecutor(
            JobRuntime.SharedResources sharedResources,
            ChildCommandBuilder launch,
            IdlePolicy idlePolicy,
            AttemptListener listener) {
        this.listener = listener;
        this.own = new InProcessExecutor(
                sharedResources,
                listener.finishingWith(this::ownAttemptFinished),
                InProcessExecutor.OutOfMemoryPolicy::failAttempt);
        ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.named("executor-launch"));
        this.resources = new Resources(
                sharedResources.context(),
                sharedResources.artifacts(),
                launch,
                threads,
                new ScheduledThreadPoolExecutor(1, DaemonThreads.named("executor-timer")),
                new IdleChildren(idlePolicy.maxIdle()),
                idlePolicy.time().toMillis(),
                new AtomicInteger(),
                new ExecutorPool(sharedResources.context(), launch, threads, idlePolicy));
        Future<?> unused = resources
                .timer()
                .scheduleWithFixedDelay(this::checkSpares, QUIET_MILLIS, QUIET_MILLIS, TimeUnit.MILLISECONDS);
    }

    /**
     * Starts spares only after the worker has been idle for a while, because starting and warming up compete with
     * running attempts. The wait is longer after a job, because the next job often follows soon and can reuse its
     * children.
     */
    private void checkSpares() {
        boolean isQuiet = jobs.values().stream().noneMatch(JobExecutor::isBusy);
        resources.spares().allowWarmUp(isQuiet);
        quietChecks = isQuiet ? quietChecks + 1 : 0;
        if (quietChecks >= (hasWorked ? QUIET_CHECKS : 2)) {
            resources.spares().refill();
        }
        resources.spares().retire(isQuiet);
    }

    @Override
    public synchronized void describe(JobDescription job) {
        // Its threads serve all users, so it gets only what a publisher needs.
        Map<String, String> passwords = new HashMap<>(job.getSecrets().getValuesMap());
        passwords.keySet().retainAll(JobRequests.passwords(job.getRequest()));
        own.describe(job.toBuilder()
                .setSecrets(JobSecrets.newBuilder().putAllValues(passwords))
                .build());
        String owner = JobRuntime.owner(job);
        owners.put(job.getJob(), owner);
        JobExecutor known = jobs.get(owner);
        if (known == null) {
            jobs.put(owner, new JobExecutor(job, resources, listener));
        } else {
            known.describe(job);
            isolatedExecutorsOf(job.getJob()).forEach(one -> one.describe(job));
        }
    }

    private @Nullable JobExecutor executor(String step) {
        String owner = owners.get(step);
        return owner == null ? null : jobs.get(owner);
    }

    private List<JobExecutor> isolatedExecutorsOf(String job) {
        return isolated.entrySet().stream()
                .filter(one -> one.getKey().getJob().equals(job))
                .map(Map.Entry::getValue)
                .toList();
    }

    @Override
    public void mapOutputs(MapOutputs changes) {
        JobExecutor job = executor(changes.getJob());
        if (job != null) {
            job.mapOutputs(changes);
            isolatedExecutorsOf(changes.getJob()).forEach(one -> one.mapOutputs(changes));
        }
    }

    @Override
    public void start(Assignment assignment) {
        AttemptRef attempt = assignment.getAttempt();
        JobExecutor job = executor(attempt.getJob());
        if (runsInWorker(assignment)) {
            own.start(assignment);
        } else if (job != null && job.needsPreparation(attempt)) {
            preparing.put(attempt, assignment);
            own.start(
                    assignment,
                    step -> JobScope.prepare(step, resources.commandBuilder().sandbox()));
        } else {
            startInChild(assignment);
        }
    }

    /** Continues a plan attempt in a child when its preparation has succeeded. */
    private void ownAttemptFinished(Outcome outcome) {
        AttemptRef attempt = outcome.getAttempt();
        if (attempt.getStage() != TaskStage.PLAN || !outcome.hasCommitted()) {
            preparing.remove(attempt);
            listener.finished(outcome);
            return;
        }
        synchronized (preparing) { // A request to stop must find the attempt either here or in its child.
            Assignment prepared = preparing.remove(attempt);
            if (prepared != null) {
                startInChild(prepared);
                return;
            }
        }
        listener.finished(Outcomes.released(attempt, "stopped on request"));
    }

    private void startInChild(Assignment assignment) {
        AttemptRef attempt = assignment.getAttempt();
        hasWorked = true;
        resources.spares().allowWarmUp(false);
        JobExecutor job = executor(attempt.getJob());
        if (job == null) {
            listener.finished(Outcomes.failed(
                    attempt, FailureKind.ENVIRONMENT, "the worker has no description of job " + attempt.getJob(), ""));
        } else if (attempt.getStage() == TaskStage.CHECK && job.isConfined()) {
            // The staging directory may not exist yet. A later task in the same child could then never see it.
            startIsolated(job, assignment);
        } else if (!assignment.getUpload() && (assignment.getAlone() || !job.isNewTo(attempt))) {
            startIsolated(job, assignment);
        } else {
            job.start(assignment);
        }
    }

    private void startIsolated(JobExecutor job, Assignment assignment) {
        AttemptRef attempt = assignment.getAttempt();
        JobExecutor child =
                job.forOne(attempt, resources.forOne(), listener.finishingWith(this::isolatedAttemptFinished));
        if (isolated.putIfAbsent(attempt, child) == null) {
            child.start(assignment);
        }
    }

    /** Closes the child of an isolated attempt when the attempt finishes. */
    private void isolatedAttemptFinished(Outcome outcome) {
        listener.finished(outcome);
        JobExecutor child = isolated.remove(outcome.getAttempt());
        if (child != null) {
            CompletableFuture<Void> unused = child.close();
        }
    }

    /**
     * A confined child may not publish or abort, so this process does. The committer of a runtime job without an output
     * is user code, and always runs in a child. Uploads read files where jobs can plant links, so they stay in the
     * sandbox.
     */
    private boolean runsInWorker(Assignment assignment) {
        AttemptRef attempt = assignment.getAttempt();
        JobExecutor job = executor(attempt.getJob());
        boolean isLast = attempt.getStage() == TaskStage.PUBLISH || attempt.getStage() == TaskStage.ABORT;
        if (resources.commandBuilder().sandbox().isEnabled()) {
            return isLast && job != null && job.isConfined() && (!job.isRuntimeJob() || job.hasOutput());
        }
        return assignment.getUpload() || (isLast && (job == null || !job.isRuntimeJob()));
    }

    @Override
    public void stop(AttemptRef attempt) {
        synchronized (preparing) {
            preparing.remove(attempt);
        }
        own.stop(attempt);
        JobExecutor job = isolated.containsKey(attempt) ? isolated.get(attempt) : executor(attempt.getJob());
        if (job != null) {
            job.stop(attempt);
        }
    }

    @Override
    public void grantCommit(AttemptRef attempt) {
        own.grantCommit(attempt);
        JobExecutor job = isolated.containsKey(attempt) ? isolated.get(attempt) : executor(attempt.getJob());
        if (job != null) {
            job.grantCommit(attempt);
        }
    }

    @Override
    public CompletableFuture<InspectionAnswer> inspect(Inspection query) {
        if (query.hasData()) {
            return CompletableFuture.supplyAsync(() -> PreviewProcess.run(query, resources), resources.threads());
        }
        AttemptRef attempt = query.getThreads();
        JobExecutor job = isolated.containsKey(attempt) ? isolated.get(attempt) : executor(attempt.getJob());
        return Optional.ofNullable(job)
                .flatMap(found -> found.dumpThreads(query))
                .orElseGet(() -> own.inspect(query));
    }

    @Override
    public CompletableFuture<Void> closeJob(String job) {
        synchronized (preparing) {
            preparing.keySet().removeIf(attempt -> attempt.getJob().equals(job));
        }
        CompletableFuture<Void> ownClosed = own.closeJob(job);
        List<CompletableFuture<Void>> all = new ArrayList<>(List.of(ownClosed));
        JobExecutor executor = executor(job);
        String owner = owners.remove(job);
        if (owner != null && executor != null) {
            if (executor.isOneStep() && !owners.containsValue(owner)) {
                jobs.remove(owner);
                all.add(executor.close());
            } else {
                all.add(executor.forget(job));
                Future<?> unused = resources
                        .timer()
                        .schedule(() -> closeIfUnused(owner), STEP_PAUSE_MILLIS, TimeUnit.MILLISECONDS);
            }
        }
        isolatedExecutorsOf(job).forEach(one -> all.add(one.close()));
        return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new));
    }

    private synchronized void closeIfUnused(String owner) {
        JobExecutor executor = jobs.get(owner);
        if (executor != null && executor.isWithoutSteps() && jobs.remove(owner, executor)) {
            CompletableFuture<Void> unused = executor.close();
        }
    }

    @Override
    public void close() {
        jobs.keySet().forEach(this::closeIfUnused);
        closeAll(owners.keySet());
        own.close();
        resources.spares().close();
        resources.threads().shutdownNow();
        resources.timer().shutdown();
    }

    /** Returns statistics of the heap bytes in use, as last reported by the children of this process. */
    public static LongSummaryStatistics heapsUsed() {
        return ChildProcess.HEAPS_USED.values().stream()
                .mapToLong(Long::longValue)
                .summaryStatistics();
    }

    /**
     * Returns the longest time for which a child of this process has not reported. Call it once per second: it counts
     * the calls, so that a pause of this process is not blamed on its children.
     */
    public static Duration checkSilence() {
        ChildProcess.SILENT_CHECKS.replaceAll((pid, checks) -> checks + 1);
        return Duration.ofSeconds(
                ChildProcess.SILENT_CHECKS.values().stream().max(Long::compare).orElse(0L));
    }
}
