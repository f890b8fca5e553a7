package dev.jangada.worker.executor.child;

import dev.jangada.common.DaemonThreads;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.warm.WarmUp;
import dev.jangada.worker.local.UntrustedFiles;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Warms up an executor's JIT compiler in the background until the first command arrives. */
public final class WarmUpThread {
    /** Warm-up pauses while a file with this name exists in the worker's {@code warm} directory. */
    public static final String PAUSE = "pause";

    private static final long CHECK_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long PAUSE_MILLIS = 50;

    private static volatile boolean stopped;

    private WarmUpThread() {}

    /** Starts warming up. The scratch directory must exist. */
    static void start(Path directory, Path pause) {
        DaemonThreads.start("warm-up", () -> {
            try {
                WarmUp.run(directory, new PauseCheck(pause));
                UntrustedFiles.deleteTree(directory);
            } catch (IOException | TaskException | RuntimeException e) {
                System.err.println("warming up failed, so the first tasks may be slower: " + e);
            }
        });
    }

    /** Asks the warm-up to stop. Does not wait. */
    static void stop() {
        stopped = true;
    }

    /**
     * Tells the warm-up whether to continue, and blocks while the pause file exists. The warm-up ends on a busy host. A
     * worker knows only its own tasks, and the warm-ups of many workers on one host would delay their jobs by minutes.
     */
    private static final class PauseCheck implements BooleanSupplier {
        private final Path pause;
        private final CpuShare share =
                new CpuShare(System::nanoTime, ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime);
        private long checkedAtNanos = System.nanoTime() - CHECK_INTERVAL_NANOS;

        private PauseCheck(Path pause) {
            this.pause = pause;
        }

        @Override
        public boolean getAsBoolean() {
            if (!stopped && System.nanoTime() - checkedAtNanos >= CHECK_INTERVAL_NANOS) {
                if (share.isStarved()) {
                    stop();
                }
                while (!stopped && Files.exists(pause)) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS));
                    share.restart();
                }
                checkedAtNanos = System.nanoTime();
            }
            return !stopped;
        }
    }
}
