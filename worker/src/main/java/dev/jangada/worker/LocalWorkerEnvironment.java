package dev.jangada.worker;

import dev.jangada.common.DaemonThreads;
import dev.jangada.protocol.RefusalCounter;
import dev.jangada.protocol.ResourceUse;
import dev.jangada.protocol.Transport;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.Inspection;
import dev.jangada.protocol.v1.InspectionAnswer;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.Protection;
import dev.jangada.protocol.v1.WorkerMetrics;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.security.Security;
import dev.jangada.storage.StorageProvider;
import dev.jangada.storage.routing.Storages;
import dev.jangada.worker.access.Confinement;
import dev.jangada.worker.artifact.ArtifactCache;
import dev.jangada.worker.attempt.AttemptListener;
import dev.jangada.worker.executor.Admission;
import dev.jangada.worker.executor.Executor;
import dev.jangada.worker.executor.InProcessExecutor;
import dev.jangada.worker.executor.JobCertificateIssuer;
import dev.jangada.worker.executor.SecretProvider;
import dev.jangada.worker.executor.process.ChildCommandBuilder;
import dev.jangada.worker.executor.process.ChildExecutor;
import dev.jangada.worker.inspect.HostUsage;
import dev.jangada.worker.job.ExecutorContext;
import dev.jangada.worker.job.JobRuntime;
import dev.jangada.worker.job.PackedEnvironments;
import dev.jangada.worker.local.UntrustedFiles;
import dev.jangada.worker.local.WorkerDirectory;
import dev.jangada.worker.session.WorkerEnvironment;
import dev.jangada.worker.shuffle.DataPortAuthorizer;
import dev.jangada.worker.shuffle.ShuffleService;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the session access to the worker's directory and executors. Slow work runs on a separate cleanup thread, so the
 * session never blocks.
 */
final class LocalWorkerEnvironment implements WorkerEnvironment, Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(LocalWorkerEnvironment.class);
    private static final Duration TIDY_INTERVAL = Duration.ofMinutes(1);
    private static final Duration ARTIFACTS_KEPT = Duration.ofMinutes(10);
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(1);

    private final WorkerConfiguration configuration;
    private final WorkerDirectory directory;
    private final ArtifactCache artifacts;
    private final PackedEnvironments environments;
    private final RefusalCounter refusals = new RefusalCounter();
    private final DataPortAuthorizer dataPort;
    private final ShuffleService shuffle;
    private final String hostId;
    private final Inspections inspections = new Inspections();
    private final ScheduledExecutorService cleaning = DaemonThreads.scheduler("worker-cleaning");
    private volatile ShuffleService.Identity identity;
    private volatile @Nullable InProcessExecutor inProcess;
    private volatile @Nullable LogTailWatcher logWatcher;
    private volatile Set<String> neededArtifacts = Set.of();
    private volatile Set<String> openJobs = Set.of();

    LocalWorkerEnvironment(
            WorkerConfiguration configuration, WorkerDirectory directory, ArtifactCache artifacts, String hostId) {
        this.configuration = configuration;
        this.directory = directory;
        this.artifacts = artifacts;
        this.environments = new PackedEnvironments(
                directory.path(),
                old -> cleaning.execute(() -> clean("an environment", () -> UntrustedFiles.deleteTree(old))));
        this.hostId = hostId;
        this.identity = new ShuffleService.Identity(directory.clusterId(), WorkerToken.getDefaultInstance());
        this.dataPort = new DataPortAuthorizer(security(), refusals);
        dataPort.awaitRevocations();
        this.shuffle = new ShuffleService(directory.path(), () -> identity, dataPort);
        Future<?> unused = cleaning.scheduleWithFixedDelay(this::tidy, 0, TIDY_INTERVAL.toMinutes(), TimeUnit.MINUTES);
        Future<?> unusedLook = cleaning.scheduleWithFixedDelay(
                this::pollLogs, LOG_INTERVAL.toMillis(), LOG_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void pollLogs() {
        LogTailWatcher watch = logWatcher;
        if (watch != null) {
            watch.poll();
        }
    }

    private void tidy() {
        clean("old logs", () -> directory.logs().prune(openJobs));
        clean("the memory files of dead workers", directory::deleteLeftMemory);
        clean("old artifacts", () -> artifacts.deleteUnused(neededArtifacts, ARTIFACTS_KEPT));
    }

    /** Returns the current metrics of the data port and the executors. */
    WorkerMetrics.Builder measure() {
        LongSummaryStatistics heaps = ChildExecutor.heapsUsed();
        WorkerMetrics.Builder metrics = HostUsage.addTo(WorkerMetrics.newBuilder())
                .setTotalHeapUsedBytes(heaps.getSum() + ResourceUse.ofHeap().getHeapUsedBytes());
        security().credentials().map(Transport::describe).ifPresent(metrics::setCertificate);
        Storages.providers().stream()
                .map(StorageProvider::sharedCredentials)
                .filter(reason -> !reason.isEmpty())
                .forEach(metrics::setSharedCredentials);
        return metrics.setUnsandboxed(configuration.executors().sandbox().warning())
                .setShuffleServedBytes(shuffle.bytesServed())
                .setExecutors((int) heaps.getCount())
                .setExecutorSilentMillis(ChildExecutor.checkSilence().toMillis())
                .setExecutorHeapUsedBytes(Math.max(0, heaps.getMax()))
                .setExecutorHeapBytes(configuration.executors().memoryBytes());
    }

    ShuffleService shuffleService() {
        return shuffle;
    }

    @Override
    public Executor begin(WorkerToken self, String clusterId, AttemptListener listener) throws IOException {
        directory.join(clusterId);
        LogTailWatcher watch = new LogTailWatcher(
                listener,
                directory.logs(),
                step -> markLogs(() -> directory.logs().markFailed(step)));
        logWatcher = watch;
        AttemptListener events = inspections.storingProfiles(watch);
        identity = new ShuffleService.Identity(clusterId, self);
        ExecutorContext context = new ExecutorContext(
                self,
                hostId,
                directory.path(),
                configuration.slots(),
                configuration.attemptMemoryBytes(),
                directory.memory(),
                configuration.cacheBytes(),
                directory.disks());
        JobRuntime.SharedResources sharedResources = new JobRuntime.SharedResources(context, artifacts::paths);
        ExecutorSettings settings = configuration.executors();
        Function<AttemptListener, Executor> executors = masked -> switch (settings.kind()) {
            case IN_PROCESS -> {
                InProcessExecutor executor = new InProcessExecutor(
                        sharedResources, masked, InProcessExecutor.OutOfMemoryPolicy::failAttempt);
                inProcess = executor;
                yield executor;
            }
            case CHILD_JVM ->
                new ChildExecutor(
                        sharedResources,
                        ChildCommandBuilder.likeThisProcess(
                                settings.memoryBytes(), settings.options(), settings.environment(), settings.sandbox()),
                        ChildExecutor.IdlePolicy.defaults(settings.spares()),
                        masked);
        };
        Executor bare = new SecretProvider(
                settings.secrets(), configuration.id(), settings.sandbox().isEnabled(), events, executors);
        inspections.use(bare);
        // Only a cluster with certificates has users, and with them rights.
        return security()
                .credentials()
                .<Executor>map(own -> new Admission(
                        new JobCertificateIssuer(bare, own),
                        events,
                        new Confinement(settings.sandbox().warning(), System.getenv()),
                        self.getWorker()))
                .orElse(bare);
    }

    @Override
    public Protection protection() {
        return configuration.executors().sandbox().warning().isEmpty()
                ? Protection.PROTECTION_SANDBOX
                : Protection.PROTECTION_PATHS;
    }

    @Override
    public void revoke(Map<String, Long> issuedBeforeMillis) {
        dataPort.revoke(issuedBeforeMillis);
    }

    @Override
    public CompletableFuture<InspectionAnswer> inspect(Inspection query) {
        return inspections.answer(query);
    }

    @Override
    public Security security() {
        return configuration.dataPort().security();
    }

    RefusalCounter refusals() {
        return refusals;
    }

    /** Returns the attempt that a thread of this process is running, if any. */
    Optional<AttemptRef> attemptOf(Thread thread) {
        InProcessExecutor executor = inProcess;
        return executor == null ? Optional.empty() : executor.attemptOf(thread);
    }

    @Override
    public void keepOutputs() {
        directory.keepOutputs();
    }

    /** Serves the outputs of earlier processes. Readers may ask for them before a leader has welcomed this one. */
    void serve(WorkerToken self) {
        identity = new ShuffleService.Identity(directory.clusterId(), self);
    }

    @Override
    public void abandon(long epoch, @Nullable Executor executor) {
        identity = new ShuffleService.Identity(directory.clusterId(), WorkerToken.getDefaultInstance());
        cleaning.execute(() -> {
            Optional.ofNullable(executor).ifPresent(Executor::close);
            clean("epoch " + epoch, () -> directory.forgetEpoch(epoch));
        });
    }

    @Override
    public void forget(long epoch, String job, CompletableFuture<Void> closed) {
        Future<?> unused = closed.whenCompleteAsync(
                (nothing, error) -> clean("the files of " + job, () -> directory.forgetJob(epoch, job)), cleaning);
    }

    @Override
    public void discard(long epoch, AttemptRef output) {
        cleaning.execute(() -> clean("an output of " + output.getJob(), () -> directory.discard(epoch, output)));
    }

    @Override
    public void keepArtifactsOf(Collection<JobDescription> jobs) {
        Set<String> needed = new HashSet<>();
        jobs.forEach(job -> needed.addAll(job.getRequest().getArtifactsList()));
        neededArtifacts = Set.copyOf(needed);
        environments.keep(jobs.stream().map(JobDescription::getRequest));
        inspections.profiles().accept(jobs);

        Set<String> open = new HashSet<>();
        for (JobDescription step : jobs) {
            String job = JobRuntime.owner(step);
            if (open.add(job) && !openJobs.contains(job)) {
                Instant began = Instant.now();
                markLogs(() -> directory.logs().begin(job, step.getClusterIncarnation(), began));
            }
        }
        openJobs = Set.copyOf(open);
    }

    private void markLogs(FileChange marking) {
        try {
            cleaning.execute(() -> {
                try {
                    marking.run();
                } catch (IOException | RuntimeException e) {
                    LOG.warn("could not mark the logs of a job, so they may be deleted early: {}", e.toString());
                }
            });
        } catch (RejectedExecutionException e) {
            // The worker is stopping, and prunes no more logs.
        }
    }

    /** A change of files that may fail. */
    private interface FileChange {
        void run() throws IOException;
    }

    private static void clean(String what, FileChange deletion) {
        try {
            deletion.run();
        } catch (IOException | RuntimeException e) {
            LOG.warn("could not delete {}; the next start will retry: {}", what, e.toString());
        }
    }

    @Override
    public void close() {
        cleaning.shutdown();
        try {
            if (!cleaning.awaitTermination(5, TimeUnit.SECONDS)) {
                cleaning.shutdownNow();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
