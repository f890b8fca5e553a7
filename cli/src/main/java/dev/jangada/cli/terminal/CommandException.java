package dev.jangada.cli.terminal;

import org.jspecify.annotations.Nullable;

/** Ends a command with an exit code and a message for the user. */
public final class CommandException extends RuntimeException {

    private final int exitCode;

    /** Creates an exception with one of the codes in {@link ExitCode}. */
    public CommandException(int exitCode, String message) {
        this(exitCode, message, null);
    }

    /** Creates an exception with a cause, which {@code --verbose} prints. */
    public CommandException(int exitCode, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.exitCode = exitCode;
    }

    /** Returns an exception for an invalid command line. */
    public static CommandException usage(String message) {
        return new CommandException(ExitCode.USAGE, message);
    }

    /** Returns the exit code, usually a constant of {@link ExitCode}. */
    public int exitCode() {
        return exitCode;
    }

    /** Returns the exception for a command that was valid, but failed. */
    public static CommandException failed(String message) {
        return new CommandException(ExitCode.FAILED, message, null);
    }

    /** Returns the exception for a command that failed because of another exception. */
    public static CommandException failed(String message, @Nullable Throwable cause) {
        return new CommandException(ExitCode.FAILED, message, cause);
    }
}
