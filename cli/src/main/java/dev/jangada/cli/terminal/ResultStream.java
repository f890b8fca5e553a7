package dev.jangada.cli.terminal;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Carries the results of a command to where its output goes, and remembers why that failed: a {@code PrintStream} says
 * nothing, and a disk that is full would look like a command without results.
 */
public final class ResultStream extends FilterOutputStream {
    /** As if the signal SIGPIPE had ended the process, which is what shells expect. */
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

    /** The exit code of a command that would end with {@code code}; says what became of its results. */
    public int endWith(int code, Terminal terminal) {
        terminal.out().flush();
        IOException why = failure;
        if (why == null) {
            return code;
        }
        String message = String.valueOf(why.getMessage());
        if (message.contains("Broken pipe")) {
            return code == ExitCode.SUCCEEDED ? PIPE_CLOSED : code; // whoever read it had enough
        }
        terminal.printMessage(
                "the results could not be written (" + message + "): what this command was to print is not whole");
        return code == ExitCode.SUCCEEDED ? ExitCode.FAILED : code;
    }
}
