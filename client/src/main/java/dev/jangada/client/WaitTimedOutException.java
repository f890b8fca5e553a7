package dev.jangada.client;

import java.time.Duration;

/** Thrown when a wait times out before the job ends. The job keeps running. */
public final class WaitTimedOutException extends JangadaException {

    /**
     * Creates the exception.
     *
     * @param job the job's id
     * @param waited the time that the caller waited
     * @param hasStatus whether a leader reported the job's status during the wait
     */
    public WaitTimedOutException(String job, Duration waited, boolean hasStatus) {
        super(
                hasStatus
                        ? job + " has not ended within " + seconds(waited) + "; it is still running"
                        : "no leader responded within " + seconds(waited) + ", so the state of " + job
                                + " is unknown; if it is still running, it is not affected",
                null);
    }

    private static String seconds(Duration time) {
        return time.toMillis() / 1000.0 + " s";
    }

    @Override
    public boolean retryable() {
        return true;
    }
}
