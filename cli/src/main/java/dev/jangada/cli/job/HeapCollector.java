package dev.jangada.cli.job;

import dev.jangada.cli.terminal.Terminal;
import dev.jangada.common.DaemonThreads;
import dev.jangada.worker.ExecutorSettings;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Collects the old generation of an embedded run when it outgrows a quarter of the memory of the slots. Java 25 would
 * wait until the heap is at its limit, which is far higher so that user code can hold large data. After a collection,
 * the heap may grow by 2 MiB for each CPU millisecond that it took, but at most by twice the live data, and at least by
 * an eighth of the budget. Large live data is therefore collected rarely.
 */
final class HeapCollector {
    private HeapCollector() {}

    /** Watches the heap until the process exits, unless the command runs inside another program. */
    static void start(Terminal terminal) {
        if (terminal.ofOwnProcess()) {
            DaemonThreads.start("heap", () -> watch(Runtime.getRuntime()));
        }
    }

    private static void watch(Runtime jvm) {
        long budget = ExecutorSettings.ownProcess(jvm.availableProcessors()).memoryBytes();
        for (long limit = budget / 4;
                ;
                LockSupport.parkNanos(Duration.ofMillis(50).toNanos())) {
            if (jvm.totalMemory() - jvm.freeMemory() > limit && oldBytes() > limit) { // The first test is cheaper.
                long before = cpuTime().toMillis();
                System.gc();
                long live = oldBytes();
                long earned = Math.min(2 * live, (cpuTime().toMillis() - before) * (2 << 20));
                limit = Math.max(budget / 4, live + Math.max(budget / 8, earned));
            }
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
