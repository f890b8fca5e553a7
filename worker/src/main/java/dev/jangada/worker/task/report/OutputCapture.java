package dev.jangada.worker.task.report;

import dev.jangada.api.internal.text.SecretMask;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinWorkerThread;
import org.jspecify.annotations.Nullable;

/**
 * Redirects {@code System.out} and {@code System.err} to the log of the current thread's attempt. Threads that an
 * attempt starts inherit its log. The output of other threads is not redirected. The class's monitor guards the
 * installation.
 */
public final class OutputCapture {

    private static final InheritableThreadLocal<@Nullable Capture> CURRENT = new InheritableThreadLocal<>();

    /** The mask of each running attempt that has secrets. */
    private static final List<SecretMask> MASKS = new CopyOnWriteArrayList<>();

    private static volatile @Nullable PrintStream echo;
    private static boolean installed;

    /** The destinations of an attempt's output. */
    private record Capture(AttemptLog log, SecretMask mask, SecretMask.Filter echo) {}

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
            OutputCapture.echo = echo;
            System.setOut(new UnclosableStream(new Router(elsewhere)));
            System.setErr(new UnclosableStream(new Router(err)));
            installed = true;
        }
    }

    /** Redirects the calling thread's output to a log. The echo gets the thread's current mask. */
    public static void begin(AttemptLog log) {
        SecretMask mask = SecretMask.current();
        if (!mask.isEmpty()) {
            MASKS.add(mask);
        }
        OutputStream shown = Objects.requireNonNullElseGet(echo, OutputStream::nullOutputStream);
        CURRENT.set(new Capture(log, mask, mask.filter(shown)));
    }

    /** Returns whether the calling thread's output goes to the log of an attempt. */
    public static boolean isActive() {
        return CURRENT.get() != null;
    }

    /** Stops redirecting the calling thread's output. */
    public static void end() {
        Capture capture = CURRENT.get();
        CURRENT.remove();
        if (capture != null) {
            MASKS.remove(capture.mask());
            try {
                capture.echo().close();
            } catch (IOException e) {
                // Only the echo of a few bytes is lost.
            }
        }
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

        Router(PrintStream elsewhere) {
            this.elsewhere = elsewhere;
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            Capture capture = CURRENT.get();
            if (capture != null) {
                capture.log().write(bytes, offset, length);
                capture.echo().write(bytes, offset, length);
            } else if (Thread.currentThread() instanceof ForkJoinWorkerThread) {
                // The common pool runs the parallel streams of any attempt, and inherits nothing from it.
                byte[] text = Arrays.copyOfRange(bytes, offset, offset + length);
                for (SecretMask mask : MASKS) {
                    text = mask.apply(text);
                }
                elsewhere.write(text, 0, text.length);
            } else {
                elsewhere.write(bytes, offset, length);
            }
        }

        @Override
        public void flush() throws IOException {
            Capture capture = CURRENT.get();
            if (capture == null) {
                elsewhere.flush();
            } else {
                capture.echo().flush();
            }
        }
    }
}
