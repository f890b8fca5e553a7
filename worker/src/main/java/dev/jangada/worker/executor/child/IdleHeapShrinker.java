package dev.jangada.worker.executor.child;

import dev.jangada.common.DaemonThreads;
import dev.jangada.worker.executor.InProcessExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Triggers a full garbage collection when an executor JVM has been without a job for a while, which returns memory to
 * the operating system. Otherwise the heap would keep its peak size while the JVM waits in the pool. Owned by one
 * thread.
 */
final class IdleHeapShrinker {
    /**
     * The collection times: before the worker starts new spares, and again after the slots have freed their buffers.
     */
    private static final long[] IDLE_MILLIS = {1_500, InProcessExecutor.SLOT_REST_MILLIS + 1_500};

    private final ScheduledExecutorService timer =
            new ScheduledThreadPoolExecutor(1, DaemonThreads.named("executor-memory"));
    private final List<Future<?>> planned = new ArrayList<>();

    /** Schedules the collections, because a job has ended. */
    void idle() {
        busy();
        for (long millis : IDLE_MILLIS) {
            planned.add(timer.schedule(System::gc, millis, TimeUnit.MILLISECONDS));
        }
    }

    /** Cancels the collections, because there is new work. */
    void busy() {
        planned.forEach(collection -> collection.cancel(false));
        planned.clear();
    }
}
