package dev.jangada.worker;

import dev.jangada.common.Causes;
import dev.jangada.common.DaemonThreads;
import dev.jangada.protocol.v1.Amounts;
import dev.jangada.protocol.v1.WorkerDetails;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.worker.artifact.ArtifactCache;
import dev.jangada.worker.attempt.AttemptNames;
import dev.jangada.worker.local.HostId;
import dev.jangada.worker.local.KeptOutputs;
import dev.jangada.worker.local.WorkerDirectory;
import dev.jangada.worker.local.WorkerStartException;
import dev.jangada.worker.session.MasterArtifacts;
import dev.jangada.worker.session.ResourcePool;
import dev.jangada.worker.session.Session;
import dev.jangada.worker.session.Telemetry;
import dev.jangada.worker.session.WorkerCore;
import dev.jangada.worker.session.WorkerRefusedException;
import dev.jangada.worker.shuffle.ShuffleServer;
import dev.jangada.worker.task.report.OutputCapture;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running worker: its directory, data port, executors and session with the leader. Thread-safe. */
public final class Worker implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Worker.class);
    /** On Linux this is usually half of the memory. In containers it is small by default. */
    private static final Path MEMORY_FILE_SYSTEM = Path.of("/dev/shm");

    private static final Duration RELEASE_GRACE = Duration.ofSeconds(4);

    private final WorkerConfiguration configuration;
    private final WorkerDirectory directory;
    private final LocalWorkerEnvironment environment;

    /** Null if the worker is alone in its cluster. */
    private final @Nullable ShuffleServer shuffle;

    private final Session session;
    private final Telemetry telemetry;
    private volatile DataPortAddress address;
    private final ScheduledExecutorService checks = DaemonThreads.scheduler("worker-checks");
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private final CountDownLatch closed = new CountDownLatch(1);

    /** Assembles a worker. Pushes onto {@code undo} what the caller must close if this fails. */
    private Worker(
            WorkerConfiguration configuration, WorkerDirectory directory, DataPortAddress address, Deque<Runnable> undo)
            throws WorkerStartException {
        this.configuration = configuration;
        this.directory = directory;
        this.address = address;
        KeptOutputs kept = directory.recoverOutputs();
        MasterArtifacts source = new MasterArtifacts(
                configuration.masters(),
                directory::clusterId,
                configuration.dataPort().security());
        ArtifactCache artifacts = new ArtifactCache(directory.artifacts(), source);
        String hostId = configuration.hostId().isEmpty() ? HostId.name() : configuration.hostId();
        environment = new LocalWorkerEnvironment(configuration, directory, artifacts, hostId);
        undo.push(environment::close);
        environment.serve(WorkerToken.newBuilder()
                .setWorker(configuration.id())
                .setEpoch(kept.epoch())
                .build());
        shuffle = configuration.dataPort().hasPort() ? listen(address.bind(), environment) : null;
        undo.push(this::closeDataPort);
        OfferedResources offered = OfferedResources.of(configuration, System.getenv());
        WorkerDetails details = WorkerDetails.newBuilder()
                .setAddress(address.advertised(shufflePort()))
                .setHostId(hostId)
                .setDirectory(directory.path().toString())
                .setSlots(configuration.slots())
                .setVersion(version())
                .setPreemptible(configuration.isPreemptible())
                .setResources(Amounts.newBuilder().putAllAmounts(offered.amounts()))
                .build();
        if (configuration.executors().kind() == ExecutorKind.IN_PROCESS) {
            OutputCapture.install(System.out, System.err);
        }
        WorkerCore core = new WorkerCore(
                new WorkerCore.Identity(configuration.id(), UUID.randomUUID().toString(), details),
                directory.clusterId(),
                new ResourcePool(offered.amounts(), offered.gpus(), offered.variables()));
        core.offer(kept.epoch(), kept.outputs());
        telemetry = new Telemetry(directory, environment::measure, environment.refusals(), environment.security());
        undo.push(telemetry::close);
        session = new Session(core, environment, configuration.masters(), telemetry);
        source.follow(session);
        LOG.info(
                "worker {} starts in {}: {} slots, shuffle at {}, masters {}",
                configuration.id(),
                directory.path(),
                configuration.slots(),
                details.getAddress(),
                configuration.masters());
    }

    /**
     * Starts a worker. It then searches for the leader in the background, without a time limit.
     *
     * @throws WorkerStartException if the settings are invalid, or the directory or port cannot be used
     */
    public static Worker start(WorkerConfiguration configuration) throws WorkerStartException {
        List<String> problems = configuration.problems();
        if (!problems.isEmpty()) {
            throw new WorkerStartException(String.join("\n", problems));
        }
        DataPortSettings port = configuration.dataPort();
        DataPortAddress address = port.hasPort()
                ? DataPortAddress.choose(port, configuration.masters(), HostNetwork.SYSTEM)
                : new DataPortAddress(InetSocketAddress.createUnresolved(port.host(), 0), port.host());
        WorkerDirectory directory = WorkerDirectory.open(configuration.directory(), configuration.id());
        Worker worker = null;
        Deque<Runnable> undo = new ArrayDeque<>();
        try {
            offerMemory(configuration, directory);
            directory.useDisks(configuration.executors().disks());
            worker = new Worker(configuration, directory, address, undo);
        } finally {
            if (worker == null) {
                undo.forEach(Runnable::run);
                closeQuietly(directory);
            }
        }
        worker.session.start();
        if (worker.shuffle != null) {
            worker.followAddress(worker.shuffle);
        }
        return worker;
    }

    private void followAddress(ShuffleServer server) {
        AddressWatcher.Listener moves = new AddressWatcher.Listener() {
            @Override
            public void listenOn(InetAddress local) throws IOException {
                server.moveTo(local);
            }

            @Override
            public void advertise(DataPortAddress now) {
                telemetry.moved(address.advertisedHost(), now.advertisedHost());
                address = now;
                session.advertise(now.advertised(server.port()));
            }
        };
        AddressWatcher watcher = new AddressWatcher(
                configuration.dataPort(), configuration.masters(), address, HostNetwork.SYSTEM, moves);
        var unused =
                checks.scheduleWithFixedDelay(() -> telemetry.staleAddress(watcher.check()), 0, 1, TimeUnit.SECONDS);
    }

    /**
     * Sets up the memory file system. A failure is fatal only if the worker is configured to keep all map outputs in
     * memory.
     */
    private static void offerMemory(WorkerConfiguration configuration, WorkerDirectory directory)
            throws WorkerStartException {
        if (configuration.keepsOutputsInMemory()) {
            directory.useMemory(MEMORY_FILE_SYSTEM, true);
        } else if (configuration.executors().kind() == ExecutorKind.CHILD_JVM) {
            try {
                directory.useMemory(MEMORY_FILE_SYSTEM, false);
            } catch (WorkerStartException e) {
                LOG.info("jobs that ask for memory use the disk: {}", e.getMessage());
            }
        }
    }

    private static ShuffleServer listen(InetSocketAddress address, LocalWorkerEnvironment workerEnvironment)
            throws WorkerStartException {
        try {
            return ShuffleServer.start(address, workerEnvironment.shuffleService());
        } catch (IOException e) {
            throw new WorkerStartException(
                    "The worker cannot listen on " + address.getHostString() + ":" + address.getPort() + " ("
                            + Causes.root(e).getMessage()
                            + "): choose another port with --listen-port, or stop what uses it.",
                    e);
        }
    }

    private static String version() {
        String version = Worker.class.getPackage().getImplementationVersion();
        return version == null ? "dev" : version;
    }

    /** Returns the telemetry, which provides the liveness and readiness probes. */
    public Telemetry telemetry() {
        return telemetry;
    }

    /** Returns the host name or address that other workers connect to. */
    public String advertisedHost() {
        return address.advertisedHost();
    }

    /** Returns the port from which other workers fetch map outputs. */
    public int shufflePort() {
        return shuffle == null ? 0 : shuffle.port();
    }

    /** Returns the display name of the attempt that a thread of this process is running, if any. */
    public Optional<String> attemptOf(Thread thread) {
        return environment.attemptOf(thread).map(AttemptNames::text);
    }

    /**
     * Stops accepting tasks, waits until running attempts finish and the needed outputs are stored, and closes
     * the worker. Attempts that are still running after the configured grace period are released to the leader.
     */
    public void drain() {
        CompletableFuture<Void> drained = session.drain();
        if (!waitFor(drained, configuration.drainGrace())) {
            LOG.warn(
                    "worker {}: the grace period has ended; releasing the running attempts. Outputs that are not"
                            + " stored yet are computed again unless it restarts soon:"
                            + " raise --drain-grace if tasks or uploads need longer",
                    configuration.id());
            session.releaseAll();
            waitFor(drained, RELEASE_GRACE);
        }
        close();
        awaitClosed();
    }

    /** Makes the worker {@linkplain #drain drain} once it has had no attempt for some time. Returns at once. */
    public void drainWhenIdle(Duration limit) {
        AtomicBoolean isDue = new AtomicBoolean();
        Runnable check = () -> {
            if (session.idleTime().compareTo(limit) >= 0 && isDue.compareAndSet(false, true)) {
                LOG.info("worker {} has had no task for {} s, and exits", configuration.id(), limit.toSeconds());
                DaemonThreads.named("idle-exit").newThread(this::drain).start(); // Closing interrupts this thread.
            }
        };
        var unused = checks.scheduleWithFixedDelay(check, 1, 1, TimeUnit.SECONDS);
    }

    /** Waits for {@link #close} to finish, because another thread may have called it first. */
    private void awaitClosed() {
        try {
            if (!closed.await(RELEASE_GRACE.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.warn("worker {} exits before its cleanup has finished", configuration.id());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean waitFor(CompletableFuture<Void> drained, Duration atMost) {
        try {
            CompletableFuture.anyOf(drained, session.ended()).get(atMost.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            return true; // The session has ended, so there is nothing to wait for.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /**
     * Waits until the worker is closed or refused.
     *
     * @throws WorkerRefusedException if the masters permanently refuse the worker
     */
    public void awaitTermination() throws InterruptedException, WorkerRefusedException {
        try {
            session.ended().get();
            closed.await();
        } catch (ExecutionException e) {
            close();
            if (e.getCause() instanceof WorkerRefusedException refused) {
                throw refused;
            }
            throw new IllegalStateException("worker " + configuration.id() + " failed: " + e.getCause(), e);
        }
    }

    /** Stops the worker immediately. Running attempts are lost, and the leader schedules them again. */
    @Override
    public void close() {
        if (!isClosed.compareAndSet(false, true)) {
            return;
        }
        checks.shutdownNow();
        session.close();
        telemetry.close();
        closeDataPort();
        environment.close();
        closeQuietly(directory);
        LOG.info("worker {} has ended", configuration.id());
        closed.countDown();
    }

    private void closeDataPort() {
        if (shuffle != null) {
            shuffle.close();
        }
    }

    private static void closeQuietly(WorkerDirectory directory) {
        try {
            directory.close();
        } catch (IOException e) {
            LOG.warn("could not release the lock on {}: {}", directory.path(), e.toString());
        }
    }
}
