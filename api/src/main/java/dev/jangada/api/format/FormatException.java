package dev.jangada.api.format;

import dev.jangada.api.annotation.Experimental;
import java.io.IOException;

/**
 * Reports that a file is not valid in its format, or that a record cannot be written in a format.
 *
 * <p>The job fails with this exception's message, and the task is not retried. The message should name the file or the
 * record, say what is wrong, and say what to do. If the message about an input has several paragraphs, the job's
 * status shows the first one, and the others go to the task's log.
 */
@Experimental
public final class FormatException extends IOException {

    /**
     * Creates an exception.
     *
     * @param message the message that the user sees
     */
    public FormatException(String message) {
        super(message);
    }

    /**
     * Creates an exception with a cause.
     *
     * @param message the message that the user sees
     * @param cause the failure that revealed the problem
     */
    public FormatException(String message, Throwable cause) {
        super(message, cause);
    }
}
