package dev.jangada.client;

import java.time.Duration;
import java.util.SortedMap;

/**
 * Monitors and controls a submitted job. The job runs independently of this handle and of this process.
 *
 * <pre>{@code
 * JobHandle handle = jangada.submit(job);
 * JobStatus result = handle.await(Duration.ofMinutes(10));
 * }</pre>
 *
 * <p>A handle is thread-safe, works across leader changes, and is usable until its {@link Jangada} client is closed.
 * Its methods can throw the exceptions listed for {@link Jangada}; an unknown job causes a {@link RefusedException}.
 * Applications should not implement this interface, because methods may be added.
 */
public interface JobHandle {

    /**
     * Returns the job's id.
     *
     * @return an id such as {@code job-17}
     */
    String id();

    /**
     * Fetches the job's status from the leader.
     *
     * @return the current status
     */
    JobStatus status();

    /**
     * Fetches the job's counters. Only the committed attempt of each task is counted, so retries do not inflate them.
     *
     * @return an unmodifiable map from counter name to value
     */
    default SortedMap<String, Long> counters() {
        return status().counters();
    }

    /**
     * Requests the cancellation of the job, without waiting for it to stop. A job that has already published its
     * output still succeeds.
     *
     * @param reason the reason to record in the job's history
     * @return the status after the request
     */
    JobStatus cancel(String reason);

    /**
     * Fetches the job's history and an analysis of its retries and delays.
     *
     * @return the information that {@code jangada jobs explain} prints
     */
    JobExplanation explain();

    /**
     * Waits until the job succeeds.
     *
     * @return the final status
     * @throws JobFailedException if the job fails
     * @throws JobCancelledException if the job is cancelled
     * @throws PathMismatchException if this handle submitted the job, and its output exists on a worker but not on
     *     this host
     * @throws NoLeaderException if there is no leader for {@link Jangada#WAIT_TIMEOUT}
     */
    JobStatus await();

    /**
     * Waits for a limited time until the job succeeds. Also throws the exceptions of {@link #await()}.
     *
     * @param timeout the maximum time to wait
     * @return the final status
     * @throws WaitTimedOutException if the timeout expires; the job keeps running
     */
    JobStatus await(Duration timeout);

    /**
     * Waits until the job ends and reports each change to a listener. Unlike {@link #await()}, this method does not
     * throw if the job fails or is cancelled.
     *
     * @param listener receives the changes on the calling thread
     * @return the final status
     * @throws PathMismatchException if this handle submitted the job, and its output exists on a worker but not on
     *     this host
     * @throws NoLeaderException if there is no leader for {@link Jangada#WAIT_TIMEOUT}
     */
    JobStatus watch(JobListener listener);

    /**
     * Like {@link #watch(JobListener)}, but waits for a limited time.
     *
     * @param listener receives the changes on the calling thread
     * @param timeout the maximum time to wait
     * @return the final status
     * @throws WaitTimedOutException if the timeout expires; the job keeps running
     */
    JobStatus watch(JobListener listener, Duration timeout);
}
