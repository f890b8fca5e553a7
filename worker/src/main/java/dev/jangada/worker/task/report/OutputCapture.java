package dev.jangada.worker.task.report;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Redirects {@code System.out} and {@code System.err} to the log of the current thread's attempt. Threads that an
 * attempt starts inherit its log. The output of other threads is not redirected.
 */
public final class OutputCapture {

    private static final InheritableThreadLocal<@Nullable AttemptLog> CURRENT = new InheritableThreadLocal<>();
    private static boolean installed;

    private OutputCapture() {}

    /**
     * Replaces {@code System.out} and {@code System.err} of this JVM. Only the first call has an effect.
     *
     * @param elsewhere the stream that receives the {@code System.out} of threads outside attempts
     * @param echo a stream that also receives the output of attempts; null for none
     */
    public static synchronized void install(PrintStream elsewhere, @Nullable PrintStream echo) {
        if (!installed) {
            PrintStream err = System.err;
            System.setOut(new UnclosableStream(new Router(elsewhere, echo)));
            System.setErr(new UnclosableStream(new Router(err, echo)));
            installed = true;
        }
    }

    /** Redirects the calling thread's output to a log. */
    public static void begin(AttemptLog log) {
        CURRENT.set(log);
    }

    /** Returns whether the calling thread's output goes to the log of an attempt. */
    public static boolean isActive() {
        return CURRENT.get() != null;
    }

    /** Stops redirecting the calling thread's output. */
    public static void end() {
        CURRENT.remove();
    }

    /**
     * Stays open if user code closes it, because later attempts and the host program of an embedded cluster also print
     * to it.
     */
    private static final class UnclosableStream extends PrintStream {

        UnclosableStream(Router router) {
            super(router, true, StandardCharsets.UTF_8);
        }

        @Override
        public void close() {
            flush();
        }
    }

    /** Sends each write to the current thread's attempt log, or to the original stream. */
    private static final class Router extends OutputStream {

        private final PrintStream elsewhere;
        private final @Nullable PrintStream echo;

        Router(PrintStream elsewhere, @Nullable PrintStream echo) {
            this.elsewhere = elsewhere;
            this.echo = echo;
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            AttemptLog log = CURRENT.get();
            if (log == null) {
                elsewhere.write(bytes, offset, length);
                return;
            }
            log.write(bytes, offset, length);
            if (echo != null) {
                echo.write(bytes, offset, length);
            }
        }

        @Override
        public void flush() {
            if (CURRENT.get() == null) {
                elsewhere.flush();
            } else if (echo != null) {
                echo.flush();
            }
        }
    }
}
