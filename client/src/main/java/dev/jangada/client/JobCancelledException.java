package dev.jangada.client;

/** Thrown when a job that the caller is waiting for is cancelled. */
public final class JobCancelledException extends JangadaException {

    private final transient JobStatus status;

    /**
     * Creates the exception.
     *
     * @param status the final status of the job
     */
    public JobCancelledException(JobStatus status) {
        super(
                status.id() + " (" + status.name() + ") was cancelled"
                        + (status.reason().isEmpty() ? "" : ": " + status.reason()),
                null);
        this.status = status;
    }

    /**
     * Returns the final status of the job.
     *
     * @return the status, including the reason for the cancellation
     */
    public JobStatus status() {
        return status;
    }
}
