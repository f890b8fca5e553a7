package dev.jangada.worker.session;

import dev.jangada.common.DaemonThreads;
import dev.jangada.protocol.DiskProbe;
import dev.jangada.protocol.HealthProbe;
import dev.jangada.protocol.RefusalCounter;
import dev.jangada.protocol.ResourceUse;
import dev.jangada.protocol.TraceIds;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.ClockReading;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.LeaderMessage;
import dev.jangada.protocol.v1.LogAnswer;
import dev.jangada.protocol.v1.LogQuery;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.ProbeRequest;
import dev.jangada.protocol.v1.ProbeResults;
import dev.jangada.protocol.v1.Protection;
import dev.jangada.protocol.v1.Report;
import dev.jangada.protocol.v1.Resources;
import dev.jangada.protocol.v1.WorkerMessage;
import dev.jangada.protocol.v1.WorkerMetrics;
import dev.jangada.security.Security;
import dev.jangada.worker.attempt.AttemptNames;
import dev.jangada.worker.local.LogReader;
import dev.jangada.worker.local.WorkerDirectory;
import dev.jangada.worker.shuffle.LinkProber;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds observability to a session: metrics in its reports, responses to log, storage and link queries, a log line for
 * each job and failure, and the health probes. No job result depends on it. Disk access runs on separate threads, so a
 * hung disk does not delay heartbeats. Thread-safe.
 */
public final class Telemetry implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Telemetry.class);
    private static final int WAITING_QUERIES = 16;
    private static final long DIRECTORY_TIMEOUT_SECONDS = 5;

    /** A healthy session loop iterates at least every 10 seconds. */
    private static final Duration STALLED = Duration.ofSeconds(60);

    private final WorkerDirectory directory;
    private final Supplier<WorkerMetrics.Builder> others;
    private final RefusalCounter refusals;
    private final LinkProber prober;
    private final DirectoryChecks directories = new DirectoryChecks();
    private final boolean isEmbedded;

    /** Null in an embedded cluster, which has no other worker to use instead. */
    private final @Nullable DiskProbe disk;
    /** The counters of finished attempts. Guarded by itself. */
    private final WorkerMetrics.Builder totals = WorkerMetrics.newBuilder();

    private final ScheduledExecutorService threads =
            Executors.newScheduledThreadPool(2, DaemonThreads.named("telemetry"));
    private final StorageQueryPool storage = new StorageQueryPool();
    private final ExecutorService probeThreads = Executors.newCachedThreadPool(DaemonThreads.named("storage-probe"));
    private final StorageProber storageProber = new StorageProber(StorageProber::probe, probeThreads);
    private final Semaphore queries = new Semaphore(WAITING_QUERIES);
    private final AtomicReference<@Nullable WorkerMetrics> unreported = new AtomicReference<>();
    private volatile Resources resources;
    private volatile @Nullable WorkerMetrics latest;
    private volatile String probeAddress = "";
    private volatile String staleAddress = "";
    private volatile SessionStatus status =
            new SessionStatus(false, false, "no master has been contacted yet", System.nanoTime());

    /** The stamp of the latest pong minus this worker's monotonic time at its arrival. */
    private volatile OptionalLong stampOffsetMillis = OptionalLong.empty();

    /** The state of the session after the last iteration of its loop. */
    record SessionStatus(boolean isAttached, boolean isDraining, String problem, long atNanos) {}

    /**
     * Creates telemetry that monitors {@code directory}. {@code others}
     * supplies the metrics of the worker's other components.
     */
    public Telemetry(
            WorkerDirectory directory,
            Supplier<WorkerMetrics.Builder> others,
            RefusalCounter refusals,
            Security security) {
        this.prober = new LinkProber(directory::clusterId, security, DaemonThreads.named("link-probe"));
        this.isEmbedded = !security.secret().isEmpty();
        this.refusals = refusals;
        this.directory = directory;
        this.others = others;
        this.resources = measureResources();
        this.disk = isEmbedded ? null : new DiskProbe(directory.path(), () -> resources = measureResources());
        var unused = threads.scheduleWithFixedDelay(this::measure, 0, 1, TimeUnit.SECONDS);
    }

    /** An embedded cluster has no operator to free disk space, so its jobs fail on a full disk instead of waiting. */
    private Resources measureResources() {
        return isEmbedded ? ResourceUse.ofHeap() : directory.measure();
    }

    private long diskStallMillis() {
        return disk == null ? 0 : disk.stalledMillis();
    }

    /** Touches no disk, so that it can report one that hangs. */
    private void measure() {
        if (isEmbedded) {
            resources = measureResources();
        }
        WorkerMetrics.Builder metrics = others.get();
        synchronized (totals) {
            metrics.mergeFrom(totals.build());
        }
        latest = metrics.setResources(resources)
                .addAllUnreachableStorage(storageProber.poll(monotonicMillis()))
                .setDiskStallMillis(diskStallMillis())
                .setProbeAddress(probeAddress)
                .setStaleAddress(staleAddress)
                .setClockMillis(System.currentTimeMillis())
                .setShuttingDown(status.isDraining())
                .build();
        unreported.set(latest);
    }

    /**
     * Measures the disk in the calling thread, for the report of a failure that it may have caused. Otherwise:
     *
     * <ol>
     *   <li>Another program fills the disk, and an attempt fails.
     *   <li>The leader assigns the retries to this worker before the next measurement, and the job fails.
     * </ol>
     */
    void measureDiskNow() {
        WorkerMetrics before = latest;
        if (!isEmbedded && before != null) {
            resources = measureResources();
            unreported.set(before.toBuilder()
                    .setResources(resources)
                    .setClockMillis(System.currentTimeMillis())
                    .build());
        }
    }

    /** Sets the address of the health probes, which is reported to the leader. */
    public void probedAt(String address) {
        probeAddress = address;
    }

    /** Updates the address of the health probes after the advertised host has changed. */
    public void moved(String oldHost, String newHost) {
        probeAddress = probeAddress.replace(oldHost + ":", newHost + ":");
    }

    /** Sets the advertised host if it no longer leads to this host. An empty string means that it does. */
    public void staleAddress(String host) {
        staleAddress = host;
    }

    /** Returns the liveness probe. If it fails, the process must be restarted. */
    public HealthProbe liveness() {
        return new HealthProbe()
                .check(
                        "session",
                        System.nanoTime() - status.atNanos() < STALLED.toNanos(),
                        "its loop runs",
                        "its loop has been stalled for a minute");
    }

    /** Returns the readiness probe, which passes if the worker can run tasks. */
    public HealthProbe readiness() {
        SessionStatus now = status;
        return liveness()
                .check("leader", now.isAttached(), "attached", "not attached; " + now.problem())
                .check("shutdown", !now.isDraining(), "not requested", "draining before it exits")
                .disk(resources)
                .writes(diskStallMillis());
    }

    void updateStatus(SessionStatus now) {
        status = now;
    }

    WorkerMessage withHealth(WorkerMessage hello, Protection protection) {
        return hello.toBuilder()
                .setHello(hello.getHello().toBuilder().setResources(resources).setProtection(protection))
                .build();
    }

    WorkerMessage withMetrics(WorkerMessage report) {
        WorkerMetrics metrics = unreported.getAndSet(null);
        if (metrics == null) {
            return report;
        }
        Report.Builder more = report.getReport().toBuilder().setMetrics(metrics).addAllRefusals(refusals.take());
        stampOffsetMillis.ifPresent(offset -> more.setClock(ClockReading.newBuilder()
                .setStampMillis(monotonicMillis() + offset)
                .setClockMillis(System.currentTimeMillis())));
        return report.toBuilder().setReport(more).build();
    }

    /** Records the stamp of a pong that has just arrived. */
    void receivedStamp(long stampMillis) {
        stampOffsetMillis = OptionalLong.of(stampMillis - monotonicMillis());
    }

    private static long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** Sets the jobs whose storage is probed. An embedded cluster has no other worker to use instead. */
    void watchStorageOf(Collection<JobDescription> jobs) {
        if (!isEmbedded) {
            storageProber.watch(jobs.stream().map(JobDescription::getRequest).toList());
        }
    }

    void began(JobDescription job) {
        if (!job.hasStep()) {
            LOG.atInfo().addKeyValue(TraceIds.LOG_KEY, TraceIds.trace(job)).log("job={} has work here", job.getJob());
        }
    }

    void finished(Outcome outcome, @Nullable JobDescription job) {
        boolean mayBeStorage = outcome.hasReleased() || outcome.getFailed().getKind() == FailureKind.ENVIRONMENT;
        if (mayBeStorage && job != null && !isEmbedded) {
            storageProber.suspect(job.getRequest(), monotonicMillis());
        }
        synchronized (totals) {
            count(outcome, job != null);
        }
        if (outcome.hasFailed() && job != null) {
            LOG.atInfo()
                    .addKeyValue(TraceIds.LOG_KEY, TraceIds.trace(job))
                    .log(
                            "attempt={} failed: {}",
                            AttemptNames.text(outcome.getAttempt()),
                            outcome.getFailed().getKind());
        }
    }

    private void count(Outcome outcome, boolean isOfKnownJob) {
        AttemptOutcome result = outcome.getCommitted();
        totals.setAttemptsSucceeded(totals.getAttemptsSucceeded() + (outcome.hasCommitted() ? 1 : 0))
                .setAttemptsFailed(totals.getAttemptsFailed() + (outcome.hasFailed() && isOfKnownJob ? 1 : 0))
                .setDiskWriteMillis(
                        totals.getDiskWriteMillis() + outcome.getUsage().getDiskMillis())
                .setInputRecords(totals.getInputRecords() + result.getCountersOrDefault("map.input.records", 0))
                .setInputBytes(totals.getInputBytes() + result.getCountersOrDefault("map.input.bytes", 0))
                .setSpilledBytes(totals.getSpilledBytes() + result.getCountersOrDefault("spilled.bytes", 0))
                .setShuffleReadBytes(totals.getShuffleReadBytes() + result.getCountersOrDefault("shuffle.bytes", 0));
    }

    /** Handles a log query, storage query or probe request asynchronously. Returns false for any other message. */
    boolean answer(LeaderMessage message, Consumer<Report.Builder> reply) {
        if (message.hasLogQuery()) {
            answer(message.getLogQuery(), reply);
        } else if (message.hasStorageQuery()) {
            storage.answer(message.getStorageQuery(), reply);
        } else if (message.hasProbeRequest()) {
            probe(message.getProbeRequest(), reply);
        }
        return message.hasLogQuery() || message.hasStorageQuery() || message.hasProbeRequest();
    }

    private void probe(ProbeRequest request, Consumer<Report.Builder> reply) {
        List<CompletableFuture<String>> errors = request.getDirectoriesList().stream()
                .map(each -> directories
                        .problem(each)
                        .completeOnTimeout("it does not answer", DIRECTORY_TIMEOUT_SECONDS, TimeUnit.SECONDS))
                .toList();
        prober.probe(request, links -> {
            var unused = CompletableFuture.allOf(errors.toArray(CompletableFuture<?>[]::new))
                    .thenRun(() -> {
                        ProbeResults.Builder results = links.toBuilder();
                        errors.forEach(error -> results.addDirectoryErrors(error.join()));
                        reply.accept(Report.newBuilder().setProbeResults(results));
                    });
        });
    }

    DirectoryChecks directories() {
        return directories;
    }

    /**
     * Answers asynchronously. Drops the query if too many are waiting; the leader then reports that this worker did not
     * answer.
     */
    private void answer(LogQuery query, Consumer<Report.Builder> reply) {
        if (queries.tryAcquire()) {
            threads.execute(() -> {
                try {
                    LogAnswer answer = LogReader.answer(directory.logs(), query);
                    reply.accept(Report.newBuilder().setLogAnswer(answer));
                } catch (IOException e) {
                    LOG.warn("logs in {} can't be read: {}", directory.path(), e.toString());
                } finally {
                    queries.release();
                }
            });
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        if (disk != null) {
            disk.close();
        }
        prober.close();
        storage.close();
        probeThreads.shutdownNow();
    }
}
