package dev.jangada.cli.terminal;

import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * Gives a command its input, output and error streams.
 *
 * @param out for results
 * @param err for progress and messages
 * @param environment the environment variables
 * @param interactive whether a person watches {@code err} on a terminal
 * @param width columns of that terminal
 * @param ofOwnProcess whether the process ends with the command
 */
public record Terminal(
        PrintStream out,
        PrintStream err,
        Map<String, String> environment,
        boolean interactive,
        int width,
        boolean ofOwnProcess) {
    private static final int DEFAULT_WIDTH = 80;
    private static final int MIN_WIDTH = 40;

    /** Gives streams that show control characters in each line. */
    public Terminal {
        out = new PrintableStream(out);
        err = new PrintableStream(err);
    }

    /** The streams and the environment of this process. */
    public static Terminal ofProcess() {
        return ofProcess(new ResultStream(new FileOutputStream(FileDescriptor.out)));
    }

    /** The same with results that go to {@code results}. */
    public static Terminal ofProcess(ResultStream results) {
        return new Terminal(
                stream(results),
                stream(new FileOutputStream(FileDescriptor.err)),
                System.getenv(),
                errIsTerminal(),
                widthFrom(System.getenv("COLUMNS")),
                true);
    }

    /** Says something to the person, one sentence. */
    public void printMessage(String message) {
        err.println("jangada: " + message);
        err.flush();
    }

    /** One of the streams, for those who want a writer. */
    public static PrintWriter writer(PrintStream stream) {
        return new PrintWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8), true);
    }

    /** UTF-8 whatever the platform's default: names of files and jobs are shown as they are. */
    private static PrintStream stream(OutputStream target) {
        return new PrintStream(new BufferedOutputStream(target, 8192), true, StandardCharsets.UTF_8);
    }

    /** Java has no isatty for one stream, and before 22 none that tells stderr from stdout. Linux does. */
    private static boolean errIsTerminal() {
        try {
            String target = Files.readSymbolicLink(Path.of("/proc/self/fd/2")).toString();
            return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty") || target.equals("/dev/console");
        } catch (IOException | UnsupportedOperationException e) {
            return false; // not Linux: plain lines suit everything
        }
    }

    private static int widthFrom(@org.jspecify.annotations.Nullable String columns) {
        try {
            return columns == null ? DEFAULT_WIDTH : Math.max(MIN_WIDTH, Integer.parseInt(columns));
        } catch (NumberFormatException e) {
            return DEFAULT_WIDTH;
        }
    }
}
