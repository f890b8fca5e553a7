package dev.jangada.client;

import org.jspecify.annotations.Nullable;

/** Thrown when the records of {@link Jangada#collect} cannot be brought to the client, although the job is valid. */
public final class ResultUnavailableException extends JangadaException {

    private final boolean isRetryable;

    /**
     * Creates an exception.
     *
     * @param message says what went wrong and what to do
     * @param isRetryable whether running the job again may succeed
     * @param cause the failure of the storage, if there was one
     */
    public ResultUnavailableException(String message, boolean isRetryable, @Nullable Throwable cause) {
        super(message, cause);
        this.isRetryable = isRetryable;
    }

    @Override
    public boolean retryable() {
        return isRetryable;
    }
}
