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
 * A pool of child JVMs that are ready for a job, so that its first task starts immediately and at full speed. It holds
 * new children that were started and warmed up in advance. It also holds children that have run only built-in
 * jobs, for the next built-in job. New children are started only while the worker is idle. Thread-safe.
 */
final class ExecutorPool implements ChildProcess.Owner {
    private static final Logger LOG = LoggerFactory.getLogger(ExecutorPool.class);
    /** The limit on jobs per child, as a precaution against undetected leaks. */
    private static final int MAX_JOBS = 500;

    private final ExecutorContext context;
    private final ChildCommandBuilder commandBuilder;
    private final ExecutorService threads;
    private final ChildExecutor.IdlePolicy idlePolicy;
    private final Deque<ChildProcess> fresh = new ArrayDeque<>();
    /** The used children, most recently used first. */
    private final Deque<Used> used = new ArrayDeque<>();

    private int starting;
    private int number;
    private boolean closed;
    private boolean warmUpPaused;

    /** A child that has run a job, and the time at which it became idle. */
    private record Used(ChildProcess child, long sinceNanos) {}

    /** Creates an empty pool. {@link #refill} starts the spares. */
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
     * Takes a live child from the pool, if there is one. Prefers a used child to a new one.
     *
     * @param isBuiltIn whether the job runs only built-in code; any other job gets only a new child
     * @param log the new path of the child's log
     */
    Optional<ChildProcess> take(boolean isBuiltIn, Path log) {
        for (ChildProcess next = poll(isBuiltIn); next != null; next = poll(isBuiltIn)) {
            if (next.isAlive()
                    && (!commandBuilder.sandbox().isEnabled() || next.hasCurrentMounts())
                    && isMoved(next, log)) {
                return Optional.of(next);
            }
            next.kill();
        }
        return Optional.empty();
    }

    private synchronized @Nullable ChildProcess poll(boolean isBuiltIn) {
        Used last = isBuiltIn ? used.pollFirst() : null;
        return last != null ? last.child : fresh.poll();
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

    /**
     * Takes back a child whose built-in job leaked nothing. Stops it instead if it has logged anything or has run too
     * many jobs.
     */
    void giveBack(ChildProcess child) {
        Optional<ChildProcess> evicted = Optional.empty();
        child.begin(this); // Its job has ended, whether or not the child is kept.
        synchronized (this) {
            if (closed || child.jobDone() >= MAX_JOBS || !isEmpty(child.log())) {
                evicted = Optional.of(child);
            } else {
                used.addFirst(new Used(child, System.nanoTime()));
                if (used.size() > idlePolicy.maxIdle()) {
                    evicted = Optional.of(used.removeLast().child);
                }
            }
        }
        evicted.ifPresent(ChildProcess::end);
    }

    private static boolean isEmpty(Path log) {
        try {
            return Files.size(log) == 0;
        } catch (IOException e) {
            return false; // The log was deleted, so it cannot be moved to the next job.
        }
    }

    /**
     * Stops children that have been idle too long, or that hang. The timeout is shorter while the worker is busy and
     * needs the memory. On an idle worker, the most recently used child stays longer: interactive jobs arrive minutes
     * apart, and that child has already compiled their code. It took a word count of 1 GB from 3.75 s to 3.2 s.
     */
    synchronized void retire(boolean isQuiet) {
        long now = System.nanoTime();
        Used last = used.peekFirst();
        used.removeIf(one -> {
            Duration whileQuiet = one.equals(last) ? idlePolicy.lastWhileQuiet() : idlePolicy.time();
            boolean isOld = now - one.sinceNanos > (isQuiet ? whileQuiet : idlePolicy.whileBusy()).toNanos();
            boolean isUseless = isOld || one.child.isSilent();
            if (isUseless) {
                one.child.end();
            }
            return isUseless;
        });
    }

    /**
     * Pauses or resumes the warm-up of spares. On a busy worker, warming up would take seconds of CPU time from
     * attempts.
     */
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
            LOG.debug("could not pause or resume the warm-up of spare executors: {}", e.toString());
        }
    }

    private Path warmUpDirectory() {
        return context.directory().resolve(WorkerDirectory.WARM_UP);
    }

    /** Starts the missing spares. Call this only while the worker is idle. */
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
                    context, own, null, context.logs().spare(next), List.of(files.toString(), pause.toString())));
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
        // A pooled child has no job, so its events are ignored.
    }

    @Override
    public synchronized void ended(ChildProcess child, int exitCode, @Nullable String stray) {
        used.removeIf(one -> one.child.equals(child));
    }

    /** Kills all pooled children. */
    synchronized void close() {
        closed = true;
        fresh.forEach(ChildProcess::kill);
        fresh.clear();
        used.forEach(one -> one.child.kill());
        used.clear();
    }
}
