package dev.jangada.worker.executor.child;

import dev.jangada.worker.executor.DaemonThreads;
import dev.jangada.worker.executor.InProcessExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Gives memory back to the machine when this JVM has had no job for a while. A heap grows to its limit before all of it is
 * collected, and would stay so while the JVM waits for another job and its worker starts a new one beside it. For one thread.
 */
final class IdleHeapShrinker {
    /** Sooner than a worker starts new executors after a job; and when the slots have let go of their buffers. */
    private static final long[] IDLE_MILLIS = {1_500, InProcessExecutor.SLOT_REST_MILLIS + 1_500};

    private final ScheduledExecutorService timer =
            new ScheduledThreadPoolExecutor(1, DaemonThreads.named("executor-memory"));
    private final List<Future<?>> planned = new ArrayList<>();

    /** A job has ended. */
    void idle() {
        busy();
        for (long millis : IDLE_MILLIS) {
            planned.add(timer.schedule(System::gc, millis, TimeUnit.MILLISECONDS));
        }
    }

    /** There is something to do. */
    void busy() {
        planned.forEach(collection -> collection.cancel(false));
        planned.clear();
    }
}
