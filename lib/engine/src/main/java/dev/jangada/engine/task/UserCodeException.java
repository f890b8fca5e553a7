package dev.jangada.engine.task;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.BadRecordException;
import dev.jangada.planner.transform.Throwables;
import java.util.OptionalLong;

/**
 * Thrown when user code fails. The message names the input location or the key, and the cause is the original
 * exception. It is retryable, because user code may fail for a transient reason. The number of attempts is limited
 * anyway.
 */
public final class UserCodeException extends TaskException {

    private final transient OptionalLong position;
    private final String where;
    private final String recordText;

    /** Creates an exception that is not attributed to a record, so skipping cannot avoid it. */
    public UserCodeException(String message, Throwable cause) {
        this(message, cause, OptionalLong.empty(), "", "");
    }

    private UserCodeException(String message, Throwable cause, OptionalLong position, String where, String recordText) {
        super(message, cause, /* retryable= */ true);
        this.position = position;
        this.where = where;
        this.recordText = recordText;
    }

    /** Creates an exception that is not attributed to a record. {@code failed} is the start of the message. */
    public static UserCodeException of(String failed, Throwable cause) {
        return new UserCodeException(failed + ": " + Throwables.describe(cause), Throwables.readable(cause));
    }

    /**
     * Creates an exception for a record that a later attempt can skip.
     *
     * @param failed the start of the message, such as {@code the map function failed at}
     * @param position the position of the record, as defined by {@link SkipMode}
     * @param where a description of the record, such as {@code file a.txt, byte offset 17}
     * @param recordText the content of the record, or an empty string
     */
    public static UserCodeException atRecord(
            String failed, long position, String where, String recordText, Throwable cause) {
        if (cause instanceof BadRecordException) {
            return new UserCodeException(
                    "bad record in " + where + ": " + cause.getMessage(),
                    cause,
                    OptionalLong.of(position),
                    where,
                    recordText);
        }
        String hint = cause instanceof StackOverflowError
                ? "; if a regular expression caused this, match with" + " Utf8.find, which uses a larger stack"
                : "";
        Object what = cause instanceof JobDefinitionException ? cause.getMessage() : Throwables.describe(cause);
        return new UserCodeException(
                failed + " " + where + ": " + what + hint,
                Throwables.readable(cause),
                OptionalLong.of(position),
                where,
                recordText);
    }

    /** Returns the position of the record, or empty if the failure is not attributed to one. */
    public OptionalLong position() {
        return position;
    }

    /** Returns the content of the record, or an empty string if it is not known. It is neither masked nor short. */
    public String recordText() {
        return recordText;
    }

    /** Returns a description of the record, or an empty string if the failure is not attributed to one. */
    public String where() {
        return where;
    }
}
