package dev.jangada.worker.executor.child;

import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.warm.WarmUp;
import dev.jangada.worker.local.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Warms up the JVM of an executor until it has something to do. */
public final class WarmUpThread {
    /** While a file of this name lies in the worker's directory {@code warm}, JVMs wait with warming up. */
    public static final String PAUSE = "pause";

    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long PAUSE_MILLIS = 50;

    private static volatile boolean stopped;

    private WarmUpThread() {}

    /** Begins; files lie in a directory that exists. */
    static void start(Path directory, Path pause) {
        Thread thread = new Thread(
                () -> {
                    try {
                        WarmUp.run(directory, new Turn(pause));
                        Trees.delete(directory);
                    } catch (IOException | TaskException | RuntimeException e) {
                        System.err.println("warming up failed, which costs time and nothing else: " + e);
                    }
                },
                "warm-up");
        thread.setDaemon(true);
        thread.start();
    }

    /** Ends it soon. */
    static void stop() {
        stopped = true;
    }

    /** Gives the warm-up its turns until it is stopped; sleeps between them. */
    private static final class Turn implements BooleanSupplier {
        private final Path pause;
        private long lookedAtNanos = System.nanoTime() - LOOK_NANOS;

        private Turn(Path pause) {
            this.pause = pause;
        }

        @Override
        public boolean getAsBoolean() {
            if (!stopped && System.nanoTime() - lookedAtNanos >= LOOK_NANOS) {
                while (!stopped && Files.exists(pause)) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS));
                }
                lookedAtNanos = System.nanoTime();
            }
            return !stopped;
        }
    }
}
