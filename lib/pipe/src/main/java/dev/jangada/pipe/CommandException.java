package dev.jangada.pipe;

/**
 * Reports that an external command has failed. The message is complete and is shown as it is. There is no stack trace,
 * because the cause is not in Java code.
 */
public final class CommandException extends RuntimeException {
    private final boolean isPermanent;
    private final String recordText;

    private CommandException(String message, boolean isPermanent, String recordText) {
        super(message, null, true, false);
        this.isPermanent = isPermanent;
        this.recordText = recordText;
    }

    /** Returns a failure that another attempt may avoid. */
    public static CommandException retryable(String message) {
        return new CommandException(message, false, "");
    }

    /** Returns a failure that ends the job at once. */
    public static CommandException permanent(String message) {
        return new CommandException(message, true, "");
    }

    /** Returns this failure with the record on which the command has failed, as the command describes it. */
    public CommandException on(String record) {
        return new CommandException(toString(), isPermanent, record);
    }

    /** Returns the description of the record, or an empty string. */
    public String recordText() {
        return recordText;
    }

    public boolean isPermanent() {
        return isPermanent;
    }

    @Override
    @SuppressWarnings("OverrideThrowableToString") // The class name means nothing to the author of a script.
    public String toString() {
        return String.valueOf(getMessage());
    }
}
