package dev.jangada.worker.executor.process;

import dev.jangada.protocol.v1.ExecutorEvent;
import dev.jangada.worker.executor.child.WarmUpThread;
import dev.jangada.worker.job.ExecutorContext;
import dev.jangada.worker.local.SandboxDirectory;
import dev.jangada.worker.local.UntrustedFiles;
import dev.jangada.worker.local.WorkerDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Child JVMs that are ready for a job, so that its first task begins at once and at full speed: new ones, which were started
 * and warmed up ahead, and those that have run nothing but built-in programs, for the next of these. New ones are started
 * only while the worker has nothing else to do. Thread-safe.
 */
final class ExecutorPool implements ChildProcess.Owner {
    private static final Logger LOG = LoggerFactory.getLogger(ExecutorPool.class);
    /** Who knows what many jobs leave that is not seen. */
    private static final int MAX_JOBS = 500;

    private final ExecutorContext context;
    private final ChildCommandBuilder commandBuilder;
    private final ExecutorService threads;
    private final ChildExecutor.IdlePolicy idlePolicy;
    private final Deque<ChildProcess> fresh = new ArrayDeque<>();
    /** The one that was used last is first. */
    private final Deque<Used> used = new ArrayDeque<>();

    private int starting;
    private int number;
    private boolean closed;
    private boolean warmUpPaused;

    /** Tracks the JVMs that have had jobs. */
    private record Used(ChildProcess child, long sinceNanos) {}

    /** None yet; new ones from the first {@link #refill} on. */
    ExecutorPool(
            ExecutorContext context,
            ChildCommandBuilder commandBuilder,
            ExecutorService threads,
            ChildExecutor.IdlePolicy idlePolicy) {
        this.context = context;
        this.commandBuilder = commandBuilder;
        this.threads = threads;
        this.idlePolicy = idlePolicy;
    }

    /**
     * One that lives, if there is one; a used one rather than a new one.
     *
     * @param mayBeUsed whether the job may have one that had others
     * @param log where its log goes on
     */
    Optional<ChildProcess> take(boolean mayBeUsed, Path log) {
        for (ChildProcess next = poll(mayBeUsed); next != null; next = poll(mayBeUsed)) {
            if (next.isAlive() && isMoved(next, log)) {
                return Optional.of(next);
            }
            next.kill();
        }
        return Optional.empty();
    }

    private synchronized @Nullable ChildProcess poll(boolean mayBeUsed) {
        Used last = mayBeUsed ? used.poll() : null;
        return last == null ? fresh.poll() : last.child;
    }

    private static boolean isMoved(ChildProcess child, Path to) {
        try {
            child.moveLog(to);
            return true;
        } catch (IOException e) {
            LOG.warn("a spare executor is not used: its log {} cannot be moved: {}", child.log(), e.toString());
            return false;
        }
    }

    /** Takes back one whose job has left nothing behind, and said nothing; or ends it. */
    void giveBack(ChildProcess child) {
        Optional<ChildProcess> goes = Optional.empty();
        child.begin(this); // whatever becomes of it: its job is over
        synchronized (this) {
            if (closed || child.jobDone() >= MAX_JOBS || !isEmpty(child.log())) {
                goes = Optional.of(child);
            } else {
                used.addFirst(new Used(child, System.nanoTime()));
                if (used.size() > idlePolicy.maxIdle()) {
                    goes = Optional.of(used.removeLast().child);
                }
            }
        }
        goes.ifPresent(ChildProcess::end);
    }

    private static boolean isEmpty(Path log) {
        try {
            return Files.size(log) == 0;
        } catch (IOException e) {
            return false; // somebody has cleaned up: it has no log to take along
        }
    }

    /**
     * Ends those that nobody has wanted for a while; sooner while the worker has work, which needs the memory. The last one
     * stays longer while the worker is quiet: jobs that people start by hand come minutes apart, and it has compiled what they need.
     */
    synchronized void retire(boolean isQuiet) {
        long now = System.nanoTime();
        Used last = used.peekFirst();
        used.removeIf(one -> {
            Duration whileQuiet = one.equals(last) ? idlePolicy.lastWhileQuiet() : idlePolicy.time();
            boolean isOld = now - one.sinceNanos > (isQuiet ? whileQuiet : idlePolicy.whileBusy()).toNanos();
            if (isOld) {
                one.child.end();
            }
            return isOld;
        });
    }

    /** Whether new ones go on warming up: while the worker has work, that would take seconds of a core from it. */
    synchronized void allowWarmUp(boolean isQuiet) {
        if (isQuiet == !warmUpPaused) {
            return;
        }
        try {
            Path pause = warmUpDirectory().resolve(WarmUpThread.PAUSE);
            if (isQuiet) {
                Files.deleteIfExists(pause);
            } else if (Files.isDirectory(warmUpDirectory())) {
                UntrustedFiles.open(pause, StandardOpenOption.CREATE, StandardOpenOption.WRITE)
                        .close();
            }
            warmUpPaused = !isQuiet;
        } catch (IOException e) {
            LOG.debug("spare executors are not told whether to warm up: {}", e.toString());
        }
    }

    private Path warmUpDirectory() {
        return context.directory().resolve(WorkerDirectory.WARM_UP);
    }

    /** Starts what is missing. For a time at which nothing runs. */
    synchronized void refill() {
        fresh.removeIf(spare -> !spare.isAlive());
        while (!closed && fresh.size() + starting < idlePolicy.spares()) {
            starting++;
            int next = ++number;
            threads.execute(() -> start(next));
        }
    }

    private void start(int next) {
        SandboxDirectory own = null;
        try {
            own = commandBuilder.newDirectory(context);
            Path files = own == null
                    ? warmUpDirectory().resolve(String.valueOf(next))
                    : own.writable().resolve(WorkerDirectory.WARM_UP);
            Files.createDirectories(files);
            Path pause = (own == null ? warmUpDirectory() : own.warmUpSignals()).resolve(WarmUpThread.PAUSE);
            add(commandBuilder.start(
                    context, own, context.logs().spare(next), List.of(files.toString(), pause.toString())));
        } catch (IOException e) {
            LOG.warn("a spare executor cannot be started: {}", e.toString());
            synchronized (this) {
                starting--;
            }
        } finally {
            if (own != null) {
                own.release();
            }
        }
    }

    private synchronized void add(ChildProcess spare) {
        starting--;
        if (closed) {
            spare.kill();
        } else {
            fresh.add(spare);
        }
    }

    @Override
    public void event(ChildProcess child, ExecutorEvent event) {
        // it has no job to speak of
    }

    @Override
    public synchronized void ended(ChildProcess child, int exitCode, @Nullable String stray) {
        used.removeIf(one -> one.child.equals(child));
    }

    /** Ends all. */
    synchronized void close() {
        closed = true;
        fresh.forEach(ChildProcess::kill);
        fresh.clear();
        used.forEach(one -> one.child.kill());
        used.clear();
    }
}
