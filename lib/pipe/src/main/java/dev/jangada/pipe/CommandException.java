package dev.jangada.pipe;

/**
 * Reports that an external command has failed. The message is complete and is shown as it is. There is no stack trace,
 * because the cause is not in Java code.
 */
public final class CommandException extends RuntimeException {
    private final boolean isPermanent;

    private CommandException(String message, boolean isPermanent) {
        super(message, null, true, false);
        this.isPermanent = isPermanent;
    }

    /** Returns a failure that another attempt may avoid. */
    public static CommandException retryable(String message) {
        return new CommandException(message, false);
    }

    /** Returns a failure that ends the job at once. */
    public static CommandException permanent(String message) {
        return new CommandException(message, true);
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
