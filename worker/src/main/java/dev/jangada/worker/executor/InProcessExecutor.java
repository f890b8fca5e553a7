package dev.jangada.worker.executor;

import dev.jangada.planner.loader.ClassLoaderHandoff;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.MapOutputs;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.worker.attempt.AttemptControl;
import dev.jangada.worker.attempt.AttemptListener;
import dev.jangada.worker.attempt.AttemptNames;
import dev.jangada.worker.attempt.Outcomes;
import dev.jangada.worker.job.JobRuntime;
import dev.jangada.worker.job.JobRuntimes;
import dev.jangada.worker.task.AttemptRunner;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs attempts in threads of this JVM. An attempt that does not stop when told is given up after a grace: its thread is
 * left to itself and another one takes its slot.
 */
public final class InProcessExecutor implements Executor {

    /** Twice in the shortest heartbeat that is usual. */
    private static final long LIVENESS_INTERVAL_MILLIS = 500;

    /** How long a slot's thread waits for an attempt before it ends, and the engine's buffers with it. */
    public static final long SLOT_REST_MILLIS = 30_000;

    /** Threads that are given up and replaced. Beyond this number, a thread that hangs keeps its slot. */
    private static final int MAX_ABANDONED_THREADS = 1_000;

    private final AttemptListener listener;
    private final OutOfMemoryPolicy outOfMemory;
    private final ThreadPoolExecutor slots;
    private final ScheduledThreadPoolExecutor timer;
    private final JobRuntimes jobs;
    /** Guarded by the lock of {@link #slots}. */
    private int abandonedThreads;

    private final Map<AttemptRef, Running> running = new ConcurrentHashMap<>();

    /** Handles an attempt that exhausts the heap of the JVM that all share. */
    @FunctionalInterface
    public interface OutOfMemoryPolicy {

        /** What becomes of the attempt; may also end the JVM. */
        Outcome outOfMemory(AttemptRef attempt, OutOfMemoryError error);

        /** Fails the attempt and hopes for the rest. */
        static Outcome failAttempt(AttemptRef attempt, OutOfMemoryError error) {
            return Outcomes.failed(
                    attempt,
                    FailureKind.EXECUTOR_DIED,
                    "the attempt ran out of memory (" + error.getMessage() + "): the heap of the worker's JVM is "
                            + (Runtime.getRuntime().maxMemory() >> 20)
                            + " MiB; give it more (-Xmx) or let the worker have fewer slots",
                    "");
        }
    }

    /** An executor with the slots of its site. */
    public InProcessExecutor(
            JobRuntime.SharedResources sharedResources, AttemptListener listener, OutOfMemoryPolicy outOfMemory) {
        this.jobs = new JobRuntimes(sharedResources);
        this.listener = listener;
        this.outOfMemory = outOfMemory;
        int count = sharedResources.context().slots();
        this.slots = new ThreadPoolExecutor(
                count,
                count,
                SLOT_REST_MILLIS,
                TimeUnit.MILLISECONDS,
                new LinkedBlockingQueue<>(),
                DaemonThreads.named("slot"));
        slots.allowCoreThreadTimeOut(true);
        this.timer = new ScheduledThreadPoolExecutor(1, DaemonThreads.named("executor-timer"));
        timer.setRemoveOnCancelPolicy(true);
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(true);
        Future<?> unused = timer.scheduleAtFixedRate(
                () -> running.values().forEach(Running::reportIfAlive),
                LIVENESS_INTERVAL_MILLIS,
                LIVENESS_INTERVAL_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    @Override
    public void describe(JobDescription job) {
        jobs.describe(job);
    }

    @Override
    public void mapOutputs(MapOutputs changes) {
        jobs.find(changes.getJob()).ifPresent(job -> job.outputs().apply(changes));
    }

    @Override
    public void start(Assignment assignment) {
        AttemptRef attempt = assignment.getAttempt();
        JobRuntime job = jobs.find(attempt.getJob()).orElse(null);
        if (job == null) {
            listener.finished(Outcomes.failed(
                    attempt,
                    FailureKind.ENVIRONMENT,
                    "the worker was not told what job " + attempt.getJob() + " is",
                    ""));
            return;
        }
        slots.setKeepAliveTime(SLOT_REST_MILLIS, TimeUnit.MILLISECONDS);
        Running started = new Running(job, assignment);
        if (running.putIfAbsent(attempt, started) == null) {
            slots.execute(started);
        }
    }

    @Override
    public void stop(AttemptRef attempt) {
        Running stopped = running.get(attempt);
        if (stopped != null) {
            stopped.stop();
        }
    }

    @Override
    public CompletableFuture<Void> closeJob(String job) {
        Optional<JobRuntime> closed = jobs.remove(job);
        CompletableFuture<?>[] ends = running.values().stream()
                .filter(attempt -> attempt.attempt.getJob().equals(job))
                .map(Running::end)
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(ends).thenRun(() -> {
            if (closed.isPresent()) {
                if (!closed.get().isBuiltIn()) {
                    slots.setKeepAliveTime(
                            1, TimeUnit.NANOSECONDS); // ends threads, and what user code has left to them
                }
                jobs.close(closed.get());
            }
        });
    }

    /** Whose attempt a thread runs. */
    public Optional<AttemptRef> attemptOf(Thread thread) {
        return running.values().stream()
                .filter(attempt -> attempt.control.isRunBy(thread))
                .map(attempt -> attempt.attempt)
                .findFirst();
    }

    @Override
    public void close() {
        CompletableFuture<?>[] ends = jobs.names().stream().map(this::closeJob).toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.allOf(ends).get(2 * STOP_GRACE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // what still runs are daemon threads, left to themselves
        }
        jobs.closeAll();
        slots.shutdown(); // all attempts were interrupted; doing it again here would wait for storage that hangs
        ClassLoaderHandoff.clear();
        timer.shutdownNow();
    }

    /** Adds a thread in place of one that hangs; false if too many hang already. */
    private boolean addThread() {
        synchronized (slots) {
            if (abandonedThreads == MAX_ABANDONED_THREADS) {
                return false;
            }
            abandonedThreads++;
            slots.setMaximumPoolSize(slots.getMaximumPoolSize() + 1);
            slots.setCorePoolSize(slots.getCorePoolSize() + 1);
            return true;
        }
    }

    /** A thread that was replaced has returned. */
    private void removeThread() {
        synchronized (slots) {
            abandonedThreads--;
            slots.setCorePoolSize(slots.getCorePoolSize() - 1);
            slots.setMaximumPoolSize(slots.getMaximumPoolSize() - 1);
        }
    }

    /** An attempt that waits for a slot or has one. Ends once: by itself, or by being given up. */
    private final class Running implements Runnable {

        private final JobRuntime job;
        private final Assignment assignment;
        private final AttemptRef attempt;
        private final AttemptControl control = new AttemptControl();
        private final AtomicBoolean begun = new AtomicBoolean();
        private final AtomicBoolean ended = new AtomicBoolean();
        private final CompletableFuture<Void> end = new CompletableFuture<>();
        private long pulse; // of the timer's thread
        private boolean isReplaced; // guarded by this

        Running(JobRuntime job, Assignment assignment) {
            this.job = job;
            this.assignment = assignment;
            this.attempt = assignment.getAttempt();
        }

        @Override
        public void run() {
            if (!begun.compareAndSet(false, true)) {
                return; // stopped while it waited
            }
            Outcome outcome;
            try {
                outcome = new AttemptRunner(job, assignment, control, listener).run();
            } catch (OutOfMemoryError e) {
                outcome = outOfMemory.outOfMemory(attempt, e);
            }
            returned(outcome);
        }

        private synchronized void returned(Outcome outcome) {
            finish(outcome);
            if (isReplaced) {
                removeThread();
            }
        }

        void reportIfAlive() {
            long now = control.pulse();
            if (now != pulse) {
                pulse = now;
                listener.alive(attempt);
            }
        }

        /** Stops it; the future completes when it has ended. */
        CompletableFuture<Void> end() {
            stop();
            return end;
        }

        void stop() {
            control.stop();
            if (begun.compareAndSet(false, true)) {
                finish(Outcomes.released(attempt, "stopped before it began"));
            } else if (!ended.get()) {
                Future<?> unused = timer.schedule(this::abandon, STOP_GRACE_MILLIS, TimeUnit.MILLISECONDS);
            }
        }

        private synchronized void abandon() {
            if (ended.get()) {
                return;
            }
            isReplaced = addThread();
            finish(Outcomes.released(
                    attempt,
                    AttemptNames.text(attempt) + " does not stop; its thread is left to itself: "
                            + "let user code end when it is interrupted"));
        }

        private synchronized void finish(Outcome outcome) {
            if (ended.compareAndSet(false, true)) {
                running.remove(attempt, this);
                listener.finished(outcome);
                end.complete(null);
            }
        }
    }
}
