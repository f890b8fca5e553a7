package dev.jangada.api;

import dev.jangada.api.annotation.Experimental;

/**
 * A password, a token or a key of the user who submits a job. Create one with {@link JobBuilder#secret}. The job holds
 * only the name, and each worker reads the value from a file.
 *
 * <p>Workers mask the value in logs and failure messages, but not in the records that the job emits. {@code toString}
 * shows only the name. Thread-safe.
 */
@Experimental
public interface Secret {
    /**
     * Returns the name of the secret.
     *
     * @return the name that was passed to {@link JobBuilder#secret}
     */
    String name();

    /**
     * Returns the value. Call this in a function or an operator of the job, from any thread.
     *
     * @return the text of the secret's file, without one line break at its end
     * @throws IllegalStateException if called in {@code define} itself
     */
    String get();
}
