package dev.jangada.worker.executor;

import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.Inspection;
import dev.jangada.protocol.v1.InspectionAnswer;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.MapOutputs;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs one attempt per slot and queues the rest in order. Reports to an
 * {@link dev.jangada.worker.attempt.AttemptListener}. Only {@link #close} blocks. Thread-safe.
 */
public interface Executor extends AutoCloseable {

    /** The time in milliseconds that an attempt has to stop before it is stopped by force. */
    long STOP_GRACE_MILLIS = 2_000;

    /** Registers a job before its first attempt, or updates its description. */
    void describe(JobDescription job);

    /** Applies changes to the map outputs of a registered job. */
    void mapOutputs(MapOutputs changes);

    /**
     * Starts an attempt of a registered job, or the upload of a finished attempt's output. An upload takes no slot, and
     * reports only its outcome.
     */
    void start(Assignment assignment);

    /** Stops an attempt, which then finishes soon, usually as released. Does nothing if the attempt is not running. */
    void stop(AttemptRef attempt);

    /** Tells an attempt that it holds the right to commit. Does nothing if the attempt is not running. */
    void grantCommit(AttemptRef attempt);

    /**
     * Takes a thread dump of a running attempt, or answers a query for data. Refusals are reported in the answer. The
     * future may never complete if the executor is hung.
     */
    CompletableFuture<InspectionAnswer> inspect(Inspection query);

    /**
     * Stops all attempts of a job and releases its resources.
     *
     * @return a future that completes when no attempt of the job is running
     */
    CompletableFuture<Void> closeJob(String job);

    /** Closes the given jobs, and waits a few seconds at most for their attempts to end. */
    default void closeAll(Collection<String> jobs) {
        CompletableFuture<?>[] ends = jobs.stream().map(this::closeJob).toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.allOf(ends).get(2 * STOP_GRACE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // The caller stops whatever is left.
        }
    }

    /**
     * Closes all jobs, like {@link #closeJob}. Returns when all attempts have stopped or the grace period has ended.
     */
    @Override
    void close();
}
