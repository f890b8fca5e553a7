package dev.jangada.embedded;

import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.spi.EmbeddedClusterProvider;
import dev.jangada.common.Platform;
import dev.jangada.console.ConsoleExtension;
import dev.jangada.master.Master;
import dev.jangada.master.MasterConfiguration;
import dev.jangada.master.MasterExtension;
import dev.jangada.master.MasterParts;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.master.replication.MasterStartException;
import dev.jangada.protocol.InProcessTransport;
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
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One master and one worker inside this JVM, with one slot per processor. The cluster uses a temporary directory that
 * is deleted when it is closed or the JVM exits, unless it is given a state directory. Thread-safe.
 *
 * <p>Only a cluster with a state directory has a Raft log and ports. Any other applies its commands directly, and its
 * parts call each other within the JVM.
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

    /** The warehouse that the console lists, or null if no console needs the metrics of the cluster. */
    private volatile @Nullable String warehouse = "";

    private boolean closed;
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
        return startTemporary(null);
    }

    /**
     * Starts a cluster that records metrics for a console, which also lists the data sets of a warehouse.
     *
     * @param warehouse an absolute path or a URI; empty for none
     * @throws EmbeddedStartException if this machine cannot run it
     */
    public static EmbeddedCluster startForConsole(String warehouse) {
        return startTemporary(warehouse);
    }

    private static EmbeddedCluster startTemporary(@Nullable String warehouse) {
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

    private synchronized void startParts() throws MasterStartException, WorkerStartException {
        String address = temporary == null ? "127.0.0.1:" + freePort() : InProcessTransport.newAddress();
        masters = new MasterAddresses(MasterAddresses.parse(address).addresses(), security);
        int slots = Math.max(1, Runtime.getRuntime().availableProcessors());
        WorkerConfiguration worker = WorkerConfiguration.of("w1", List.of(address), directory.resolve("w1"))
                .inProcess(slots)
                .securedBy(security);
        Function<MasterParts, MasterExtension> console = master -> new ConsoleExtension(master, warehouse != null);
        if (temporary == null) {
            parts.push(Master.start(masterAt(address), console));
        } else {
            ProcessLocks.clusterStarted(
                    id); // Otherwise the staging directories are not abandoned when this process ends.
            parts.push(Master.startInProcess(masterAt(address), console));
        }
        Worker started = Worker.start(temporary == null ? worker : worker.withoutDataPort());
        parts.push(started);
        startedWorker = started;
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
                Objects.requireNonNullElse(warehouse, ""),
                "",
                "");
    }

    private void masterFailed(int exitCode, String message, @Nullable Throwable cause) {
        LOG.error("the embedded master has failed ({}): {}", exitCode, message, cause);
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
        end();
        code.ifPresent(Runtime.getRuntime()::halt);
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
