package dev.jangada.worker;

import com.sun.management.OperatingSystemMXBean;
import dev.jangada.worker.executor.process.Sandbox;
import dev.jangada.worker.local.SecretDirectory;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The settings of a worker's executor.
 *
 * @param kind whether attempts run in child JVMs or in the worker's process
 * @param memoryBytes the maximum heap of each child JVM, or the heap that in-process attempts may use
 * @param options additional JVM options for child JVMs
 * @param spares the number of child JVMs to start in advance
 * @param environment the names of additional environment variables to pass to child JVMs
 * @param sandbox the sandbox in which child JVMs run
 * @param disks one directory per local disk for the files of attempts; empty to use the worker's directory
 * @param secrets the directory from which jobs get the secrets that they name
 */
public record ExecutorSettings(
        ExecutorKind kind,
        long memoryBytes,
        List<String> options,
        int spares,
        Set<String> environment,
        Sandbox sandbox,
        List<Path> disks,
        SecretDirectory secrets) {

    private static final long MIN_MEMORY = 64L << 20;
    private static final long MIN_DEFAULT_MEBIBYTES = 384;

    /** The engine's buffers get half of a slot's heap, and cannot use more than 1 GiB. */
    private static final long MAX_DEFAULT_MEBIBYTES = 2048;

    /** The memory that does not raise the default. Small hosts often run masters and other programs too. */
    private static final long RESERVED_HOST_BYTES = 32L << 30;

    /** Each running job has its own heap. Two full heaps leave room for the page cache. */
    private static final int HEAP_PERCENT = 40;

    private static final int MAX_DISKS = 64;
    private static final int MAX_SPARES = 100;

    /** Copies the collections. */
    public ExecutorSettings {
        options = List.copyOf(options);
        disks = List.copyOf(disks);
        environment = Set.copyOf(environment);
    }

    /** Returns the default settings for one child JVM per job, sized for {@code slots} attempts, with one spare. */
    public static ExecutorSettings childJvms(int slots) {
        return new ExecutorSettings(
                ExecutorKind.CHILD_JVM,
                (defaultMebibytesPerSlot(slots) << 20) * slots,
                List.of(),
                1,
                Set.of(),
                Sandbox.NONE,
                List.of(),
                SecretDirectory.NONE);
    }

    /** Returns the default heap of one slot on this host, or in this container if it has a memory limit. */
    public static long defaultMebibytesPerSlot(int slots) {
        return defaultMebibytesPerSlot(slots, Runtime.getRuntime().availableProcessors(), hostBytes());
    }

    /** Returns the memory of this host or the limit of this container, or 0 if it is unknown. */
    static long hostBytes() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean host
                ? host.getTotalMemorySize()
                : 0;
    }

    /** A worker with fewer slots than cores may share its host, so it takes only the memory of its cores. */
    static long defaultMebibytesPerSlot(int slots, int cores, long hostBytes) {
        long share = ((hostBytes - RESERVED_HOST_BYTES) >> 20) * HEAP_PERCENT / 100 / Math.max(slots, cores);
        return Math.max(MIN_DEFAULT_MEBIBYTES, Math.min(MAX_DEFAULT_MEBIBYTES, share));
    }

    /**
     * Returns settings for running attempts in this process, with the smallest default heap for each slot if it has
     * that much, and with the secrets of the local user.
     */
    public static ExecutorSettings ownProcess(int slots) {
        return new ExecutorSettings(
                ExecutorKind.IN_PROCESS,
                Math.min(Runtime.getRuntime().maxMemory(), (MIN_DEFAULT_MEBIBYTES << 20) * slots),
                List.of(),
                0,
                Set.of(),
                Sandbox.NONE,
                List.of(),
                SecretDirectory.ofUser(System.getenv()));
    }

    /** Returns one message per invalid setting. */
    List<String> problems() {
        List<String> problems = new ArrayList<>();
        if (memoryBytes < MIN_MEMORY) {
            problems.add("A worker needs at least " + (MIN_MEMORY >> 20) + " MiB of memory, not " + (memoryBytes >> 20)
                    + " MiB.");
        }
        if (spares < 0 || spares > MAX_SPARES) {
            problems.add("A worker has 0 to " + MAX_SPARES + " spare executors, not " + spares + ".");
        }
        if (disks.size() > MAX_DISKS) {
            problems.add("A worker has at most " + MAX_DISKS + " disks, not " + disks.size() + ".");
        }
        return problems;
    }
}
