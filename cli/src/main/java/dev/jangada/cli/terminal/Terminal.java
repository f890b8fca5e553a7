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
import org.jspecify.annotations.Nullable;

/** The output streams and environment of a command. Tests supply their own instance to capture the output. */
public final class Terminal {
    private static final int DEFAULT_WIDTH = 80;
    private static final int MIN_WIDTH = 10;

    /** The stream for results. */
    private final PrintStream out;

    /** The stream for progress and messages. */
    private final PrintStream err;

    /** The environment variables. */
    private final Map<String, String> environment;

    /** Whether {@code err} is a terminal. */
    private final boolean interactive;

    /** The width of the terminal in columns. */
    private final int width;

    /** Whether the process exits when the command ends. */
    private final boolean ofOwnProcess;

    /** The request of a session that the command answers, if any. */
    private final @Nullable SessionRequest request;

    /** Wraps both streams so that {@code println} escapes control characters. */
    public Terminal(
            PrintStream out,
            PrintStream err,
            Map<String, String> environment,
            boolean interactive,
            int width,
            boolean ofOwnProcess,
            @Nullable SessionRequest request) {
        out = new PrintableStream(out);
        err = new PrintableStream(err);
        this.out = out;
        this.err = err;
        this.environment = environment;
        this.interactive = interactive;
        this.width = width;
        this.ofOwnProcess = ofOwnProcess;
        this.request = request;
    }

    public PrintStream out() {
        return out;
    }

    public PrintStream err() {
        return err;
    }

    public Map<String, String> environment() {
        return environment;
    }

    public boolean interactive() {
        return interactive;
    }

    public int width() {
        return width;
    }

    public boolean ofOwnProcess() {
        return ofOwnProcess;
    }

    public @Nullable SessionRequest request() {
        return request;
    }

    /** Returns the terminal of this process. */
    public static Terminal ofProcess() {
        return ofProcess(new ResultStream(new FileOutputStream(FileDescriptor.out)));
    }

    /** Returns the terminal of this process, with results written to {@code results}. */
    public static Terminal ofProcess(ResultStream results) {
        return new Terminal(
                stream(results),
                stream(new FileOutputStream(FileDescriptor.err)),
                System.getenv(),
                errIsTerminal(),
                widthFrom(System.getenv("COLUMNS")),
                true,
                null);
    }

    /** Returns whether the command runs in a session whose cluster is in this process. */
    public boolean isInEmbeddedSession() {
        return request != null && request.isEmbedded();
    }

    /** Prints a message to stderr, prefixed with the program name. */
    public void printMessage(String message) {
        err.println("jangada: " + message);
        err.flush();
    }

    /** Returns an auto-flushing UTF-8 writer for {@code stream}. */
    public static PrintWriter writer(PrintStream stream) {
        return new PrintWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8), true);
    }

    /** Uses UTF-8 regardless of the platform default, so that file and job names print correctly. */
    private static PrintStream stream(OutputStream target) {
        return new PrintStream(new BufferedOutputStream(target, 8192), true, StandardCharsets.UTF_8);
    }

    /** Java cannot test whether stderr is a terminal, so this method uses Linux's {@code /proc}. */
    private static boolean errIsTerminal() {
        try {
            String target = Files.readSymbolicLink(Path.of("/proc/self/fd/2")).toString();
            return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty") || target.equals("/dev/console");
        } catch (IOException | UnsupportedOperationException e) {
            return false; // Not Linux. Plain progress lines work everywhere.
        }
    }

    private static int widthFrom(@Nullable String columns) {
        try {
            return columns == null ? DEFAULT_WIDTH : Math.max(MIN_WIDTH, Integer.parseInt(columns));
        } catch (NumberFormatException e) {
            return DEFAULT_WIDTH;
        }
    }
}
