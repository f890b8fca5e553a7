package dev.jangada.worker.executor;

import dev.jangada.common.DaemonThreads;
import dev.jangada.common.LineTimes;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.protocol.v1.Inspection;
import dev.jangada.protocol.v1.InspectionAnswer;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.MapOutputs;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.usercode.loader.ClassLoaderHandoff;
import dev.jangada.worker.attempt.AttemptControl;
import dev.jangada.worker.attempt.AttemptListener;
import dev.jangada.worker.attempt.AttemptNames;
import dev.jangada.worker.attempt.Outcomes;
import dev.jangada.worker.inspect.DataPreview;
import dev.jangada.worker.inspect.Profiler;
import dev.jangada.worker.inspect.ThreadDumps;
import dev.jangada.worker.job.JobRuntime;
import dev.jangada.worker.job.JobRuntimes;
import dev.jangada.worker.task.AttemptRunner;
import dev.jangada.worker.task.OutputUpload;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Runs attempts in threads of this JVM. If a cancelled attempt does not stop within the grace period, its thread is
 * abandoned and a new thread takes its slot.
 */
public final class InProcessExecutor implements Executor {

    /** Half of the shortest common heartbeat interval. */
    private static final long LIVENESS_INTERVAL_MILLIS = 500;

    /** How long a slot's thread stays idle before it exits and frees the engine's thread-local buffers. */
    public static final long SLOT_REST_MILLIS = 30_000;

    /** The limit on abandoned threads. Beyond it, a hung thread keeps its slot. */
    private static final int MAX_ABANDONED_THREADS = 1_000;

    /** Each upload to an object store buffers 8 MiB or more. */
    private static final int MAX_UPLOAD_THREADS = 4;

    private final AttemptListener listener;
    private final OutOfMemoryPolicy outOfMemory;
    private final ThreadPoolExecutor slots;
    private final ThreadPoolExecutor uploads;
    private final ScheduledThreadPoolExecutor timer;
    private final JobRuntimes jobs;
    private final Profiler profiler;
    /** Guarded by the lock of {@link #slots}. */
    private int abandonedThreads;

    private final Map<AttemptRef, Running> running = new ConcurrentHashMap<>();

    /** Handles an attempt that exhausts the shared heap. */
    @FunctionalInterface
    public interface OutOfMemoryPolicy {

        /** Returns the attempt's outcome, or halts the JVM. */
        Outcome outOfMemory(AttemptRef attempt, OutOfMemoryError error);

        /** Fails the attempt and lets the JVM continue. */
        static Outcome failAttempt(AttemptRef attempt, OutOfMemoryError error) {
            return Outcomes.failed(
                    attempt,
                    FailureKind.EXECUTOR_DIED,
                    "the attempt ran out of memory (" + error.getMessage() + "): the heap of the worker's JVM is "
                            + (Runtime.getRuntime().maxMemory() >> 20)
                            + " MiB; give it more (-Xmx) or give the worker fewer slots",
                    "");
        }
    }

    /** Creates an executor with one thread per slot. */
    public InProcessExecutor(
            JobRuntime.SharedResources sharedResources, AttemptListener listener, OutOfMemoryPolicy outOfMemory) {
        this.jobs = new JobRuntimes(sharedResources);
        this.listener = listener;
        this.profiler = new Profiler(listener::profiled);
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
        int uploaders = Math.min(MAX_UPLOAD_THREADS, count + 1);
        this.uploads = new ThreadPoolExecutor(
                uploaders, uploaders, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), DaemonThreads.named("upload"));
        uploads.allowCoreThreadTimeOut(true);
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
        start(assignment, null);
    }

    /** Starts an attempt, or only its preparation if there is one. */
    public void start(Assignment assignment, AttemptRunner.@Nullable Preparation preparation) {
        AttemptRef attempt = assignment.getAttempt();
        JobRuntime job = jobs.find(attempt.getJob()).orElse(null);
        if (job == null) {
            listener.finished(Outcomes.failed(
                    attempt, FailureKind.ENVIRONMENT, "the worker has no description of job " + attempt.getJob(), ""));
            return;
        }
        slots.setKeepAliveTime(SLOT_REST_MILLIS, TimeUnit.MILLISECONDS);
        Running started = new Running(job, assignment, preparation);
        if (running.putIfAbsent(attempt, started) == null) {
            started.pool().execute(started);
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
    public void grantCommit(AttemptRef attempt) {
        Running granted = running.get(attempt);
        if (granted != null) {
            granted.control.grantCommit();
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
                            // Ends idle threads, and with them the thread-locals of user code.
                            1, TimeUnit.NANOSECONDS);
                }
                jobs.close(closed.get());
            }
        });
    }

    @Override
    public CompletableFuture<InspectionAnswer> inspect(Inspection query) {
        return CompletableFuture.supplyAsync(
                () -> query.hasData() ? DataPreview.answer(query.getData()) : dumpThreads(query.getThreads()),
                work -> DaemonThreads.start("executor-inspection", work));
    }

    private InspectionAnswer dumpThreads(AttemptRef attempt) {
        return Optional.ofNullable(running.get(attempt))
                .flatMap(found -> found.control.thread())
                .map(ThreadDumps::take)
                .orElseGet(() -> DataPreview.refusal(
                        ErrorCode.WRONG_STATE,
                        AttemptNames.text(attempt) + " has ended, or is still waiting for a slot"));
    }

    /** Returns the attempt that a thread is running, if any. */
    public Optional<AttemptRef> attemptOf(Thread thread) {
        return running.values().stream()
                .filter(attempt -> attempt.control.isRunBy(thread))
                .map(attempt -> attempt.attempt)
                .findFirst();
    }

    @Override
    public void close() {
        closeAll(jobs.names());
        jobs.closeAll();
        profiler.close();
        uploads.shutdown();
        slots.shutdown(); // All attempts were interrupted. Interrupting again here could block on hung storage.
        ClassLoaderHandoff.clear();
        timer.shutdownNow();
    }

    /** Adds a thread to replace a hung one. Returns false if too many threads are already hung. */
    private boolean addThread(ThreadPoolExecutor pool) {
        synchronized (slots) {
            if (abandonedThreads == MAX_ABANDONED_THREADS) {
                return false;
            }
            abandonedThreads++;
            pool.setMaximumPoolSize(pool.getMaximumPoolSize() + 1);
            pool.setCorePoolSize(pool.getCorePoolSize() + 1);
            return true;
        }
    }

    /** Shrinks the pool after an abandoned thread has returned. */
    private void removeThread(ThreadPoolExecutor pool) {
        synchronized (slots) {
            abandonedThreads--;
            pool.setCorePoolSize(pool.getCorePoolSize() - 1);
            pool.setMaximumPoolSize(pool.getMaximumPoolSize() - 1);
        }
    }

    /** An attempt that is queued or running. It finishes exactly once, either by returning or by being abandoned. */
    private final class Running implements Runnable {

        private final JobRuntime job;
        private final Assignment assignment;
        private final AttemptRunner.@Nullable Preparation preparation;
        private final AttemptRef attempt;
        private final AttemptControl control = new AttemptControl();
        private final AtomicBoolean begun = new AtomicBoolean();
        private final AtomicBoolean ended = new AtomicBoolean();
        private final CompletableFuture<Void> end = new CompletableFuture<>();
        private long pulse; // Owned by the timer thread.
        private long silentMillis; // Owned by the timer thread.
        private boolean isReplaced; // Guarded by this.

        Running(JobRuntime job, Assignment assignment, AttemptRunner.@Nullable Preparation preparation) {
            this.preparation = preparation;
            this.job = job;
            this.assignment = assignment;
            this.attempt = assignment.getAttempt();
        }

        @Override
        public void run() {
            if (!begun.compareAndSet(false, true)) {
                return; // The attempt was stopped while it was queued.
            }
            Outcome outcome;
            try {
                outcome = assignment.getUpload() ? OutputUpload.run(job, assignment, control) : runAttempt();
            } catch (OutOfMemoryError e) {
                outcome = outOfMemory.outOfMemory(attempt, e);
            }
            returned(outcome);
        }

        private Outcome runAttempt() {
            try (LineTimes lines = LineTimes.current();
                    Profiler.Watch watch = profiler.watch(job.description(), attempt)) {
                Outcome.Builder outcome =
                        new AttemptRunner(job, assignment, control, listener).run(preparation).toBuilder();
                for (Map.Entry<String, Long> line : lines.slowest()) {
                    outcome.addSlowLinesBuilder().setLine(line.getKey()).setMillis(line.getValue());
                }
                return outcome.build();
            }
        }

        ThreadPoolExecutor pool() {
            return assignment.getUpload() ? uploads : slots;
        }

        private synchronized void returned(Outcome outcome) {
            finish(outcome);
            if (isReplaced) {
                removeThread(pool());
            }
        }

        void reportIfAlive() {
            long now = control.pulse();
            if (assignment.getUpload()) { // The leader times out only attempts.
                silentMillis = now == pulse && begun.get() ? silentMillis + LIVENESS_INTERVAL_MILLIS : 0;
                pulse = now;
                if (silentMillis > OutputUpload.TIMEOUT.toMillis()) {
                    stop();
                }
            } else if (now != pulse) {
                pulse = now;
                listener.alive(attempt);
            }
        }

        /** Stops the attempt, and returns a future that completes when it has finished. */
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
            isReplaced = addThread(pool());
            finish(
                    assignment.getUpload()
                            ? OutputUpload.stopped(attempt)
                            : Outcomes.released(
                                    attempt,
                                    AttemptNames.text(attempt) + " does not stop, so its thread was abandoned: "
                                            + "make user code return when it is interrupted"));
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
