package dev.jangada.worker.inspect;

import dev.jangada.protocol.CallTree;
import dev.jangada.worker.local.UntrustedFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import jdk.jfr.consumer.RecordedClass;
import jdk.jfr.consumer.RecordedClassLoader;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordedStackTrace;
import jdk.jfr.consumer.RecordedThread;
import jdk.jfr.consumer.RecordingStream;
import org.jspecify.annotations.Nullable;

/** Streams the execution samples of Java Flight Recorder in its own thread. Thread-safe. */
final class FlightRecording implements AutoCloseable {
    /** The system property in which the JVM names the directory of its recordings. */
    private static final String REPOSITORY = "jdk.jfr.repository";

    private static final Duration PERIOD = Duration.ofMillis(10);
    private static final long MAX_BYTES = 16L << 20;

    private final Listener listener;
    private @Nullable RecordingStream stream; // Guarded by this.
    private boolean isClosed; // Guarded by this.

    /** Receives samples on the recording's thread, up to two seconds after they were taken. */
    interface Listener {
        /** Called with the stack of a thread that was running Java code, the innermost frame first. */
        void sampled(long threadId, long atMillis, Supplier<List<CallTree.Frame>> stack);

        /** Called after each batch of samples, about once a second. */
        void flushed();
    }

    private FlightRecording(Listener listener) {
        this.listener = listener;
    }

    /** Starts a recording in the background. The first one in a JVM takes about a second of CPU time. */
    static FlightRecording start(Listener listener) {
        FlightRecording recording = new FlightRecording(listener);
        Thread thread = new Thread(recording::run, "executor-flight-recorder");
        thread.setDaemon(true);
        thread.setContextClassLoader(null);
        thread.start();
        return recording;
    }

    private void run() {
        try (RecordingStream opened = new RecordingStream()) {
            opened.enable("jdk.ExecutionSample").withPeriod(PERIOD);
            opened.setMaxSize(MAX_BYTES);
            opened.setOrdered(false);
            opened.onEvent("jdk.ExecutionSample", this::sampled);
            opened.onFlush(listener::flushed);
            synchronized (this) {
                if (isClosed) {
                    return;
                }
                stream = opened;
            }
            opened.start();
        } catch (RuntimeException | LinkageError e) {
            // The recording was closed, or this JVM cannot record. The sampled thread stacks remain.
        }
    }

    private void sampled(RecordedEvent event) {
        RecordedThread thread = event.getThread("sampledThread");
        RecordedStackTrace trace = event.getStackTrace();
        if (thread != null && trace != null) {
            listener.sampled(thread.getJavaThreadId(), event.getStartTime().toEpochMilli(), () -> frames(trace));
        }
    }

    private static List<CallTree.Frame> frames(RecordedStackTrace trace) {
        List<CallTree.Frame> stack = new ArrayList<>();
        for (RecordedFrame frame : trace.getFrames()) {
            RecordedClass type = frame.getMethod().getType();
            RecordedClassLoader loader = type.getClassLoader();
            Frames.add(
                    stack,
                    loader == null ? null : loader.getName(),
                    type.getName(),
                    frame.getMethod().getName(),
                    frame.getLineNumber());
        }
        return stack;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (stream != null) {
            stream.close();
        }
    }

    /** Deletes the recorder's files. The JVM does that itself unless it is halted. */
    static void deleteRepository() {
        String directory = System.getProperty(REPOSITORY, "");
        try {
            if (!directory.isEmpty()) {
                UntrustedFiles.deleteTree(Path.of(directory));
            }
        } catch (IOException | RuntimeException e) {
            // A few megabytes remain in the temporary directory.
        }
    }
}
