package dev.jangada.cli.terminal;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Wraps stdout and records write failures. {@code PrintStream} swallows them, so a full disk would otherwise look like
 * a successful command with no results.
 */
public final class ResultStream extends FilterOutputStream {
    /** The exit code that shells report for SIGPIPE. */
    private static final int PIPE_CLOSED = 128 + 13;

    private volatile @Nullable IOException failure;

    public ResultStream(OutputStream target) {
        super(target);
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        try {
            out.write(bytes, from, length);
        } catch (IOException e) {
            failure = e;
            throw e;
        }
    }

    /** Flushes the results and returns the final exit code. A write failure turns success into an error. */
    public int endWith(int code, Terminal terminal) {
        terminal.out().flush();
        IOException why = failure;
        if (why == null) {
            return code;
        }
        String message = String.valueOf(why.getMessage());
        if (message.contains("Broken pipe")) {
            return code == ExitCode.SUCCEEDED
                    ? PIPE_CLOSED
                    : code; // The reader closed the pipe; this needs no message.
        }
        terminal.printMessage(
                "the results could not be written (" + message + "): the output of this command is incomplete");
        return code == ExitCode.SUCCEEDED ? ExitCode.FAILED : code;
    }
}
