package dev.jangada.worker.executor.process;

import dev.jangada.common.DaemonThreads;
import dev.jangada.pipe.StartedProcesses;
import dev.jangada.protocol.v1.ExecutorCommand;
import dev.jangada.protocol.v1.ExecutorEvent;
import dev.jangada.storage.MountNamespace;
import dev.jangada.worker.executor.child.EventFrames;
import dev.jangada.worker.local.SandboxDirectory;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The worker's handle on a child JVM. A writer thread sends queued commands, so a child that stops reading never blocks
 * the caller. A reader thread receives events until the child exits. Thread-safe.
 */
final class ChildProcess {

    /** The limit on queued commands. A child that falls this far behind is killed. */
    private static final int MAX_WAITING = 100_000;

    private static final long EXIT_GRACE_MILLIS = 2_000;

    /** Half of the silence after which the leader gives the worker no more tasks. */
    private static final long MAX_SILENT_CHECKS = 10;

    /** The heap in use by each live child, by process id. It is static because children can outlast a worker epoch. */
    static final Map<Long, Long> HEAPS_USED = new ConcurrentHashMap<>();

    /** How often each live child has been checked since its last periodic report, by process id. */
    static final Map<Long, Long> SILENT_CHECKS = new ConcurrentHashMap<>();

    private final Process process;
    private final ExecutorLog errors;
    private final boolean isWrapped;
    private final int mounts = MountNamespace.version();
    private Path log;
    private int jobsDone;
    private @Nullable SandboxDirectory directory;
    private @Nullable Owner owner;
    private @Nullable End end;
    /** Completes when the child has exited and all processes started by its user code have been killed. */
    private final CompletableFuture<Void> allEnded;
    /** The commands to send. An empty element closes the pipe. */
    private final LinkedBlockingQueue<Optional<ExecutorCommand>> commands = new LinkedBlockingQueue<>(MAX_WAITING);

    /** The exit code of the process, and any invalid output. */
    private record End(int exitCode, @Nullable String stray) {}

    /** Receives a child's events and its exit. Called on the reader thread. */
    interface Owner {

        void event(ChildProcess child, ExecutorEvent event);

        /**
         * Called last, when the child has exited.
         *
         * @param stray the start of any invalid output, for which the child was killed; null if there was none
         */
        void ended(ChildProcess child, int exitCode, @Nullable String stray);
    }

    private ChildProcess(
            Process process, Path log, OutputStream logFile, Map<String, String> environment, boolean isWrapped) {
        this.isWrapped = isWrapped;
        this.process = process;
        this.errors = new ExecutorLog(process.getErrorStream(), logFile);
        this.log = log;
        // Kill descendants immediately. They may hold the child's output pipe open, so the reader would never see its
        // end.
        this.allEnded = process.onExit().thenRunAsync(() -> StartedProcesses.killMarked(environment));
    }

    /**
     * Returns whether the worker's mounts are as they were at the child's start. A sandbox may not see later changes.
     */
    boolean hasCurrentMounts() {
        return mounts == MountNamespace.version();
    }

    /**
     * Starts a child. No command is sent and no event is read until {@link #begin} is called.
     *
     * @param environment its environment variables
     * @param log the file that receives the child's stderr
     * @throws IOException if the process cannot be started
     */
    static ChildProcess start(List<String> command, Map<String, String> environment, Path log) throws IOException {
        Path parent = log.getParent();
        if (parent != null) {
            Files.createDirectories(parent);
        }
        // Use a random name, at which no job can have planted a link. The rename follows none.
        Path randomName = log.resolveSibling(UUID.randomUUID() + ".new");
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().clear();
        builder.environment().putAll(environment);
        StartedProcesses.mark(builder.environment());
        OutputStream logFile = new FileOutputStream(randomName.toFile(), true);
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            logFile.close();
            throw e;
        }
        ChildProcess child = new ChildProcess(
                process,
                randomName,
                logFile,
                builder.environment(),
                command.get(0).endsWith("/bwrap"));
        try {
            child.moveLog(log);
            return child;
        } catch (IOException e) {
            child.kill();
            throw e;
        }
    }

    /** Sets the owner that receives events. The first call also starts the reader and writer threads. */
    synchronized void begin(Owner next) {
        boolean isFirst = owner == null;
        owner = next;
        End ended = end;
        if (isFirst) {
            DaemonThreads.start("executor-writer", this::write);
            DaemonThreads.start("executor-reader", this::read);
        } else if (ended != null) {
            // The child exited before the handover, so notify the new owner too.
            DaemonThreads.start("executor-reader", () -> next.ended(this, ended.exitCode, ended.stray));
        }
    }

    /**
     * Records the exit and returns the owner to notify. The lock ensures that each owner is notified at most once, and
     * that a later owner is notified too.
     */
    private synchronized Owner endedAs(End ended) {
        end = ended;
        return owner();
    }

    private synchronized Owner owner() {
        if (owner == null) {
            throw new IllegalStateException("a child that has not begun has no owner");
        }
        return owner;
    }

    /** Retains a sandbox directory until the process exits. The caller must hold a reference during the call. */
    synchronized void hold(SandboxDirectory own) {
        if (own.retain()) {
            directory = own;
            CompletableFuture<Void> unused = allEnded.thenRunAsync(own::release);
        }
    }

    /** Runs an action when the child and its processes have exited. */
    void afterExit(Runnable action) {
        CompletableFuture<Void> unused = allEnded.thenRun(action);
    }

    /** Returns the child's sandbox directory, or null if it has no sandbox. */
    synchronized @Nullable SandboxDirectory directory() {
        return directory;
    }

    /** Returns the file that receives the child's stderr. */
    synchronized Path log() {
        return log;
    }

    /** Renames the log. It stays open for the output of the child. */
    synchronized void moveLog(Path to) throws IOException {
        Path parent = to.getParent();
        if (parent != null) {
            Files.createDirectories(parent);
        }
        Files.move(log, to, StandardCopyOption.ATOMIC_MOVE);
        log = to;
    }

    /** Counts a finished job, and returns the number of jobs that this child has run. */
    synchronized int jobDone() {
        return ++jobsDone;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    long pid() {
        return process.pid();
    }

    void send(ExecutorCommand command) {
        if (command.hasDescribe()) {
            errors.mask(command.getDescribe().getSecrets());
        }
        if (!commands.offer(Optional.of(command))) {
            kill();
        }
    }

    /** Closes the command pipe, which makes the child exit. A child that does not exit in time is killed. */
    void end() {
        if (commands.offer(Optional.empty())) {
            killLater();
        } else {
            kill();
        }
    }

    /** Kills the child unless it exits by itself in time. */
    void killLater() {
        CompletableFuture.delayedExecutor(EXIT_GRACE_MILLIS, TimeUnit.MILLISECONDS)
                .execute(() -> {
                    if (isAlive()) {
                        kill();
                    }
                });
    }

    /** Returns whether the child has missed several of its periodic reports. */
    boolean isSilent() {
        return SILENT_CHECKS.getOrDefault(pid(), 0L) >= MAX_SILENT_CHECKS;
    }

    /** Kills the child. */
    void kill() {
        if (isWrapped) {
            // In a container, the sandbox has no first process whose death would kill the others.
            process.descendants().forEach(ProcessHandle::destroyForcibly);
        }
        process.destroyForcibly();
    }

    private void write() {
        try (OutputStream out = new BufferedOutputStream(process.getOutputStream(), 64 << 10)) {
            while (true) {
                Optional<ExecutorCommand> next = commands.take();
                if (next.isEmpty()) {
                    return;
                }
                next.get().writeDelimitedTo(out);
                if (commands.isEmpty()) {
                    out.flush();
                }
            }
        } catch (IOException e) {
            kill(); // The child has stopped reading. The reader thread reports its exit.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void read() {
        String stray = null;
        try (InputStream in = new BufferedInputStream(process.getInputStream(), 64 << 10)) {
            EventFrames frames = new EventFrames(in);
            for (ExecutorEvent event = frames.next(); event != null; event = frames.next()) {
                if (event.hasResources()) {
                    HEAPS_USED.put(pid(), event.getResources().getHeapUsedBytes());
                    SILENT_CHECKS.put(pid(), 0L);
                } else {
                    owner().event(this, event);
                }
            }
        } catch (EventFrames.StrayOutputException e) {
            stray = e.text();
            kill();
        } catch (IOException e) {
            kill(); // The output ended in the middle of a frame.
        }
        HEAPS_USED.remove(pid());
        SILENT_CHECKS.remove(pid());
        int exitCode = awaitExit();
        allEnded.join();
        errors.awaitEnd();
        endedAs(new End(exitCode, stray)).ended(this, exitCode, stray);
        end(); // Lets the writer thread exit.
    }

    private int awaitExit() {
        try {
            if (!process.waitFor(EXIT_GRACE_MILLIS, TimeUnit.MILLISECONDS)) {
                kill();
            }
            return process.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            kill();
            return -1;
        }
    }
}
