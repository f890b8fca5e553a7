package dev.jangada.embedded;

import dev.jangada.api.internal.Platform;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.spi.EmbeddedClusterProvider;
import dev.jangada.console.ConsoleExtension;
import dev.jangada.master.Master;
import dev.jangada.master.MasterConfiguration;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.master.replication.MasterStartException;
import dev.jangada.security.FileErrors;
import dev.jangada.security.Security;
import dev.jangada.storage.local.ProcessLocks;
import dev.jangada.worker.Worker;
import dev.jangada.worker.WorkerConfiguration;
import dev.jangada.worker.executor.child.ExitCall;
import dev.jangada.worker.local.ProcessDirectory;
import dev.jangada.worker.local.WorkerStartException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One master and one worker inside this JVM, with one slot per processor. The cluster uses a temporary directory that
 * is deleted when it is closed or the JVM exits, unless it is given a state directory. Thread-safe.
 */
public final class EmbeddedCluster implements EmbeddedClusterProvider.RunningCluster {
    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedCluster.class);

    private static final int DELETE_TRIES = 5;
    private static final String ID_FILE = "cluster-id";
    /** The master's free space reserve, plus room for map outputs. */
    private static final long MIN_FREE_BYTES = 100L << 20;

    private static final String DISK_ADVICE =
            "free some space, or choose another directory with TMPDIR or -Djava.io.tmpdir";

    /** Unique per cluster, because outputs and leftover staging files are identified by cluster id. */
    private final String id;

    private final Path directory;
    /** Null if the directory outlives the cluster. */
    private final @Nullable ProcessDirectory temporary;

    private final Security security = Security.withinProcess();
    private final Deque<AutoCloseable> parts = new ArrayDeque<>();
    private final Thread exitHook = new Thread(this::exit, "embedded-cluster-end");
    private @Nullable MasterAddresses masters;
    private volatile String warehouse = "";
    private boolean closed;
    private volatile boolean abandoned;
    private volatile @Nullable Worker startedWorker;
    private volatile ExitHandler exitHandler = exit -> {
        exit.filter(UserExit::isOfAnAttempt).ifPresent(known -> LOG.error("{}", known.message()));
        return OptionalInt.empty();
    };

    /**
     * A call of {@code System.exit} while the cluster is running.
     *
     * @param attempt the attempt that made the call; empty for any other thread, including one started by an attempt
     * @param caller the stack frame that made the call
     */
    public record UserExit(Optional<String> attempt, String caller) {
        /** Returns whether a task attempt made the call, rather than the host program. */
        public boolean isOfAnAttempt() {
            return attempt.isPresent();
        }

        /** Returns a message for the user that explains the exit and how to avoid it. */
        public String message() {
            return "user code" + attempt.map(name -> " of " + name).orElse("") + " called System.exit in " + caller
                    + ", which ends this JVM and its embedded cluster before the job is done: throw"
                    + " an exception instead (on a real cluster, only the executor would have exited)";
        }
    }

    /** Handles a JVM exit while the cluster is running. */
    @FunctionalInterface
    public interface ExitHandler {
        /**
         * Called in the shutdown hook, before the cluster stops.
         *
         * @param exit the call of {@code System.exit}, or empty if the JVM received a signal
         * @return an exit code to halt with after cleanup, or empty to keep the original code
         */
        OptionalInt exiting(Optional<UserExit> exit);
    }

    private EmbeddedCluster(String id, Path directory, @Nullable ProcessDirectory temporary) {
        this.id = id;
        this.temporary = temporary;
        this.directory = directory;
    }

    /**
     * Starts a cluster.
     *
     * @throws EmbeddedStartException if this machine cannot run it
     */
    public static EmbeddedCluster start() {

        return startWithWarehouse("");
    }

    /**
     * Starts a cluster whose console lists the data sets of a warehouse.
     *
     * @param warehouse an absolute path or a URI; empty for none
     * @throws EmbeddedStartException if this machine cannot run it
     */
    public static EmbeddedCluster startWithWarehouse(String warehouse) {
        ProcessDirectory temporary = temporaryDirectory();
        EmbeddedCluster cluster = new EmbeddedCluster(newId(), temporary.path(), temporary);
        cluster.warehouse = warehouse;
        return start(cluster);
    }

    /**
     * Starts a cluster whose jobs outlive this process, or starts it again.
     *
     * @param state a directory that is missing, empty, or was used by an earlier call
     * @throws EmbeddedStartException if the directory is unsuitable or in use
     */
    public static EmbeddedCluster start(Path state) {
        try {
            if (!hasState(state)) {
                createState(state);
            }
            return start(new EmbeddedCluster(
                    Files.readString(state.resolve(ID_FILE)).strip(), state.toAbsolutePath(), null));
        } catch (IOException e) {
            throw new EmbeddedStartException(
                    "cannot use the state directory " + state + " (" + FileErrors.reason(e) + "): choose another", e);
        }
    }

    /** Returns whether a cluster has been started with this state directory. */
    public static boolean hasState(Path state) {
        return Files.isRegularFile(state.resolve(ID_FILE));
    }

    private static void createState(Path state) throws IOException {
        Path draft = state.resolve(ID_FILE + ".new");
        try (Stream<Path> entries = Files.list(Files.createDirectories(state))) {
            if (entries.anyMatch(entry -> !entry.equals(draft))) {
                throw new EmbeddedStartException(
                        state + " contains other files: choose a new or empty state directory", null);
            }
        }
        for (FileAttribute<?> attribute : Platform.ownerOnly()) {
            Files.setAttribute(state, attribute.name(), attribute.value());
        }
        // A crash must not leave an empty or partial id.
        Files.deleteIfExists(draft);
        Files.writeString(draft, newId(), StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
        Files.move(draft, state.resolve(ID_FILE));
    }

    private static String newId() {
        return "embedded-" + UUID.randomUUID();
    }

    private static EmbeddedCluster start(EmbeddedCluster cluster) {
        Runtime.getRuntime().addShutdownHook(cluster.exitHook);
        // Ratis finds its own classes through the context class loader, which in an application may not see them.
        ClassLoader callers = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(EmbeddedCluster.class.getClassLoader());
        try {
            cluster.startParts();
            return cluster;
        } catch (MasterStartException | WorkerStartException e) {
            cluster.close();
            throw new EmbeddedStartException("the embedded cluster cannot start: " + e.getMessage(), e);
        } catch (RuntimeException | Error e) {
            cluster.close();
            throw e;
        } finally {
            Thread.currentThread().setContextClassLoader(callers);
        }
    }

    private static ProcessDirectory temporaryDirectory() {
        Path place = Path.of(System.getProperty("java.io.tmpdir"));
        try {
            long free = place.toRealPath().toFile().getUsableSpace(); // A FileStore needs the table of mounts.
            if (free < MIN_FREE_BYTES) {
                throw new EmbeddedStartException(
                        "the embedded cluster needs " + (MIN_FREE_BYTES >> 20) + " MiB for temporary files, and "
                                + place + " has " + (free >> 20) + " MiB left: " + DISK_ADVICE,
                        null);
            }
            return ProcessDirectory.take(place);
        } catch (IOException e) {
            throw new EmbeddedStartException(
                    "the embedded cluster can't keep temporary files in " + place + " (" + FileErrors.reason(e) + "): "
                            + DISK_ADVICE,
                    e);
        }
    }

    /**
     * Starts the worker in parallel with the master, because both spend most of their startup loading classes. The
     * worker retries until the master is up.
     */
    private synchronized void startParts() throws MasterStartException, WorkerStartException {
        if (temporary != null) { // Otherwise the staging directories are not abandoned when this process ends.
            ProcessLocks.clusterStarted(id);
        }
        String address = "127.0.0.1:" + freePort();
        masters = new MasterAddresses(MasterAddresses.parse(address).addresses(), security);
        CompletableFuture<Worker> worker = new CompletableFuture<>();
        Thread starter = new Thread(() -> startWorker(address, worker), "embedded-worker-start");
        starter.setDaemon(true);
        starter.start();
        try {
            parts.push(Master.start(masterAt(address), ConsoleExtension::new));
        } finally {
            // Register the worker even if the master failed, so that closing the cluster stops it.
            parts.push(() -> worker.join().close());
        }
        try {
            startedWorker = worker.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while the embedded worker started", e);
        } catch (ExecutionException e) {
            parts.pop();
            if (e.getCause() instanceof WorkerStartException known) {
                throw known;
            }
            throw new IllegalStateException("the embedded worker failed: " + e.getCause(), e);
        }
    }

    private MasterConfiguration masterAt(String apiAddress) {
        MasterConfiguration defaults =
                MasterConfiguration.embedded(directory.resolve("m1"), security, this::masterFailed);
        return new MasterConfiguration(
                id,
                new MasterAddress(defaults.self().id(), defaults.self().raftAddress(), apiAddress, ""),
                List.of(),
                defaults.directory(),
                defaults.mode(),
                defaults.bindHost(),
                defaults.security(),
                defaults.leader(),
                defaults.snapshots(),
                defaults.logFormat(),
                defaults.fatal(),
                warehouse,
                "",
                "");
    }

    private void masterFailed(int exitCode, String message, @Nullable Throwable cause) {
        if (!abandoned) {
            LOG.error("the embedded master has failed ({}): {}", exitCode, message, cause);
        }
    }

    private void startWorker(String masterAddress, CompletableFuture<Worker> started) {
        try {
            int slots = Math.max(1, Runtime.getRuntime().availableProcessors());
            started.complete(Worker.start(WorkerConfiguration.of("w1", List.of(masterAddress), directory.resolve("w1"))
                    .inProcess(slots)
                    .securedBy(security)));
        } catch (WorkerStartException | RuntimeException | Error e) {
            started.completeExceptionally(e);
        }
    }

    private static int freePort() {
        try (ServerSocket probe = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return probe.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException("no port is free on this machine: " + e.getMessage(), e);
        }
    }

    @Override
    public synchronized MasterAddresses masters() {
        if (masters == null) {
            throw new IllegalStateException("the embedded cluster has not started");
        }
        return masters;
    }

    /** Sets the handler for a JVM exit while the cluster is running, for example to cancel a job. */
    public void onExit(ExitHandler handler) {
        exitHandler = handler;
    }

    private void exit() {
        OptionalInt code = exitHandler.exiting(userExit());
        if (code.isPresent()) {
            endWorker();
            Runtime.getRuntime().halt(code.getAsInt());
        }
        end();
    }

    private Optional<UserExit> userExit() {
        Worker worker = startedWorker;
        List<UserExit> exits = ExitCall.inProgress().stream()
                .map(call -> new UserExit(
                        worker == null ? Optional.empty() : worker.attemptOf(call.thread()), call.caller()))
                .toList();
        return exits.stream()
                .filter(UserExit::isOfAnAttempt)
                .findFirst()
                .or(() -> exits.stream().findFirst());
    }

    /** Stops the worker and the master, and deletes their files. */
    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(exitHook);
        } catch (IllegalStateException e) {
            return; // The JVM is shutting down, and the hook cleans up.
        }
        end();
    }

    /**
     * Stops the worker and deletes the cluster's files, but leaves the master running. Use this just before the JVM
     * exits, to save the second that the master needs to close its log.
     */
    public void abandon() {
        try {
            Runtime.getRuntime().removeShutdownHook(exitHook);
        } catch (IllegalStateException e) {
            return; // The JVM is shutting down, and the hook cleans up.
        }
        endWorker();
    }

    /** Stops the worker and deletes the cluster's files. The master ends with the JVM. */
    private synchronized void endWorker() {
        abandoned = true;
        if (Platform.isWindows()) { // It cannot delete the files that the master has open.
            end();
            return;
        }
        AutoCloseable worker = parts.poll();
        if (worker != null) {
            closePart(worker);
        }
        closed = true;
        ProcessLocks.clusterEnded(id);
        delete(temporary);
    }

    private synchronized void end() {
        if (closed) {
            return;
        }
        closed = true;
        while (!parts.isEmpty()) {
            closePart(parts.pop());
        }
        ProcessLocks.clusterEnded(id);
        delete(temporary);
    }

    private static void closePart(AutoCloseable part) {
        try {
            part.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Exception e) {
            LOG.warn("a component of the embedded cluster did not stop cleanly", e);
        }
    }

    /** Retries a few times, because a server that is stopping may still create files. */
    private static void delete(@Nullable ProcessDirectory root) {
        if (root == null) {
            return;
        }
        for (int left = DELETE_TRIES; ; left--) {
            try {
                root.close();
                return;
            } catch (IOException | UncheckedIOException e) {
                if (left == 0) {
                    LOG.warn("could not delete {}: {}", root.path(), e.toString());
                    return;
                }
            }
        }
    }
}
