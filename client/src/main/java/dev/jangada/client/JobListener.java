package dev.jangada.client;

/**
 * Receives the progress of a job during {@link JobHandle#watch(JobListener)}. Methods are called in order on the
 * waiting thread, so an implementation does not need to be thread-safe.
 */
@FunctionalInterface
public interface JobListener {

    /**
     * Called with the initial status and after each change. A status is never older than the previous one.
     *
     * @param status the current status of the job
     */
    void onStatus(JobStatus status);

    /**
     * Called with a notice for the user, for example that there is currently no leader. Does nothing by default.
     *
     * @param message the notice
     */
    default void onNotice(String message) {}
}
