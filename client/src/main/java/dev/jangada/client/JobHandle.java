package dev.jangada.client;

import dev.jangada.client.internal.rpc.JobWatch;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.client.internal.rpc.StatusDecoder;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A submitted job. The job lives on the masters and needs neither this object nor this process. Thread-safe; every method
 * works across changes of leader.
 */
public final class JobHandle {
    private final MasterClient masters;
    private final String id;
    private final Duration waitPatience;

    /** Throws if the output of the job, which has succeeded, is not where its submitter will look. */
    private final Runnable outputCheck;

    JobHandle(MasterClient masters, String id, Duration waitPatience, Runnable outputCheck) {
        this.outputCheck = outputCheck;
        this.masters = masters;
        this.id = id;
        this.waitPatience = waitPatience;
    }

    /** The job's id, such as {@code job-17}. */
    public String id() {
        return id;
    }

    /** The job as it is now. */
    public JobStatus status() {
        return StatusDecoder.job(masters.job(id));
    }

    /** The counters of its committed attempts; each task counts once, whatever its attempts. */
    public SortedMap<String, Long> counters() {
        return status().counters();
    }

    /**
     * Asks for the job to be stopped. A job that has already published its output succeeds nevertheless.
     *
     * @param reason why, for those who look at the job later
     * @return the job as it is after that
     */
    public JobStatus cancel(String reason) {
        return StatusDecoder.job(masters.cancel(id, reason));
    }

    /** What happened to the job and why. */
    public JobExplanation explain() {
        return StatusDecoder.explanation(masters.explain(id));
    }

    /**
     * Waits for the end.
     *
     * @return the job, which has succeeded
     * @throws JobFailedException when it has failed
     * @throws JobCancelledException when it has been cancelled
     * @throws PathMismatchException when this handle has submitted it, and its output is on a worker but not on this host
     * @throws NoLeaderException when no leader was found for {@link Jangada#WAIT_TIMEOUT}
     */
    public JobStatus await() {
        return successful(watch(status -> {}));
    }

    /**
     * Waits for the end, but not for ever.
     *
     * @throws WaitTimedOutException when the time is over; the job goes on
     * @see #await()
     */
    public JobStatus await(Duration atMost) {
        return successful(watch(status -> {}, atMost));
    }

    /** Follows the job, telling the listener of each change, and returns it as it ended, whichever way. */
    public JobStatus watch(JobListener listener) {
        return watch(listener, Optional.empty());
    }

    /**
     * Follows the job, but not for ever.
     *
     * @throws WaitTimedOutException when the time is over; the job goes on
     */
    public JobStatus watch(JobListener listener, Duration atMost) {
        return watch(listener, Optional.of(atMost));
    }

    private JobStatus watch(JobListener listener, Optional<Duration> atMost) {
        JobStatus end = StatusDecoder.job(masters.watch(
                id,
                new JobWatch.Options(
                        atMost, waitPatience, info -> listener.onStatus(StatusDecoder.job(info)), listener::onNotice)));
        if (end.state() == JobState.SUCCEEDED) {
            outputCheck.run();
        }
        return end;
    }

    private static JobStatus successful(JobStatus end) {
        return switch (end.state()) {
            case FAILED -> throw new JobFailedException(end);
            case CANCELLED -> throw new JobCancelledException(end);
            default -> end;
        };
    }

    @Override
    public String toString() {
        return id;
    }
}
