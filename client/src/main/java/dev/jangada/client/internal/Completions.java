package dev.jangada.client.internal;

import dev.jangada.client.JobStatus;
import dev.jangada.client.NoLeaderException;
import dev.jangada.common.DaemonThreads;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Completes the futures of all jobs of one client. One thread asks for each job in turn, because a leader serves only a
 * limited number of watches. The thread starts with the first future. Thread-safe.
 */
final class Completions implements AutoCloseable {
    private static final long PAUSE_MILLIS = 200;

    @SuppressWarnings("UndefinedEquals") // The futures are ours, and are compared by identity.
    private final Map<CompletableFuture<JobStatus>, ClusterJobHandle> pending = new ConcurrentHashMap<>();

    private final ScheduledExecutorService thread = DaemonThreads.scheduler("jangada-completions");
    private boolean isStarted;

    /** Returns a new future for the end of a job. */
    synchronized CompletableFuture<JobStatus> of(ClusterJobHandle job) {
        if (thread.isShutdown()) {
            return CompletableFuture.failedFuture(closed());
        }
        if (!isStarted) {
            isStarted = true;
            var unused = thread.scheduleWithFixedDelay(this::poll, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        }
        CompletableFuture<JobStatus> future = new CompletableFuture<>();
        pending.put(future, job);
        return future;
    }

    private void poll() {
        pending.keySet().removeIf(CompletableFuture::isDone); // Their callers have cancelled them.
        pending.forEach((future, job) -> {
            try {
                job.poll().ifPresent(end -> finish(future, () -> future.complete(end)));
            } catch (NoLeaderException e) {
                // Otherwise each job would wait for the whole timeout in its turn.
                pending.forEach((other, itsJob) -> fail(other, itsJob.lost(e)));
            } catch (RuntimeException | Error e) {
                fail(future, thread.isShutdown() ? closed() : e);
            }
        });
    }

    private void fail(CompletableFuture<JobStatus> future, Throwable failure) {
        finish(future, () -> future.completeExceptionally(failure));
    }

    /** Completing a future runs the caller's actions, which may block or wait for another job. */
    @SuppressWarnings("CollectionUndefinedEquality") // Futures are compared by identity.
    private void finish(CompletableFuture<JobStatus> future, Runnable completion) {
        if (pending.remove(future) != null) {
            future.defaultExecutor().execute(completion);
        }
    }

    private static IllegalStateException closed() {
        return new IllegalStateException("this client is closed: keep it open until the futures of its jobs complete");
    }

    @Override
    public synchronized void close() {
        thread.shutdownNow();
        pending.keySet().forEach(future -> fail(future, closed()));
    }
}
