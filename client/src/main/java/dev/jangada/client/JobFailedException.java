package dev.jangada.client;

/** Thrown when a job that the caller is waiting for fails. */
public final class JobFailedException extends JangadaException {

    private static final long serialVersionUID = 1L;

    private final transient JobStatus status;

    /**
     * Creates the exception.
     *
     * @param status the final status of the job
     */
    public JobFailedException(JobStatus status) {
        super(
                status.id() + " (" + status.name() + ") failed: " + status.reason()
                        + (status.state() == JobState.HELD
                                ? " (its finished work is kept: call JobHandle.resume, or run jangada jobs resume "
                                        + status.id() + ")"
                                : ""),
                null);
        this.status = status;
    }

    /**
     * Returns the final status of the job.
     *
     * @return the status, including the reason and the end of the failed attempt's log
     */
    public JobStatus status() {
        return status;
    }

    @Override
    public boolean retryable() {
        return false;
    }
}
