package dev.jangada.api.format;

import dev.jangada.api.annotation.Experimental;

/**
 * Reports that one record of an input is malformed, while the rest of the file can be read. Throw it from
 * {@link ReadFormat.Reader#record()}. The framework adds the file and the position to the message.
 * The task is not retried, unless the job may skip records.
 */
@Experimental
public final class BadRecordException extends RuntimeException {

    /**
     * Creates an exception without a stack trace, because the fault is in the data.
     *
     * @param message says which column is wrong and why, and shows its value
     */
    public BadRecordException(String message) {
        super(message, null, true, false);
    }
}
