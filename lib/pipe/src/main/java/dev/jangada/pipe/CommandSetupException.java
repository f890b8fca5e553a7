package dev.jangada.pipe;

import java.io.IOException;

/** Reports that the machine could not prepare or start a command, for example because its disk is full. */
public final class CommandSetupException extends RuntimeException {
    private final IOException cause;

    CommandSetupException(IOException cause) {
        super("cannot start the command: " + cause.getMessage(), cause);
        this.cause = cause;
    }

    @Override
    public synchronized IOException getCause() {
        return cause;
    }
}
