package dev.jangada.cli.job;

import dev.jangada.api.internal.DaemonThreads;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.worker.ExecutorSettings;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Collects the old generation of an embedded run when it outgrows the memory of the slots. Java 25 would otherwise wait until
 * the heap is at its limit, which is far higher so that user code can hold large data. Owned by the timer's thread.
 */
final class HeapCollector implements Runnable {
    private static final long CHECK_MILLIS = 50;

    /** The heap may grow by this much for each CPU millisecond of the last collection, so large live data is collected rarely. */
    private static final long BYTES_PER_MILLI = 2L << 20;

    private final Runtime jvm = Runtime.getRuntime();
    private final long budget =
            ExecutorSettings.ownProcess(jvm.availableProcessors()).memoryBytes();
    private long limit = budget;

    private HeapCollector() {}

    /** Watches the heap until the process exits, unless the command runs inside another program. */
    static void start(Terminal terminal) {
        if (terminal.ofOwnProcess()) {
            Future<?> unused = Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("heap"))
                    .scheduleWithFixedDelay(new HeapCollector(), CHECK_MILLIS, CHECK_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public void run() {
        // The first test spares a small job the management classes.
        if (jvm.totalMemory() - jvm.freeMemory() > limit && oldBytes() > limit) {
            Duration before = cpuTime();
            System.gc();
            long millis = cpuTime().minus(before).toMillis();
            limit = Math.max(budget, oldBytes() + Math.max(budget / 8, millis * BYTES_PER_MILLI));
        }
    }

    /** Of the pools in the heap, only the old generation supports a threshold. */
    private static long oldBytes() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
                .mapToLong(pool -> pool.getUsage().getUsed())
                .sum();
    }

    private static Duration cpuTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }
}
