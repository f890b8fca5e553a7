package dev.jangada.pipe;

import dev.jangada.common.DaemonThreads;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Kills a command that uses more memory than its task has reserved, and recognizes one that the kernel has killed for
 * memory. It polls {@code /proc}, because a limit on the address space would break CUDA. Thread-safe.
 *
 * <p>It also kills a command before its {@linkplain ContainerMemory container} is full, because the kernel would kill
 * the worker with it. The margin grows with the command, so the largest one is killed first, whichever JVM runs it.
 */
final class MemoryWatch {
    private static final long POLL_NANOS = 500_000_000;
    private static final long MIN_POLL_NANOS = 10_000_000;

    /** Several times the rate at which a process can fill new pages. The container is not full before the next poll. */
    private static final long BYTES_PER_NANO = 8;

    /** A command must leave one byte of its container free for this many that it uses, up to the maximum margin. */
    private static final long USED_PER_FREE = 10;

    private static final long MAX_MARGIN = 512L << 20;

    private final long killsBefore = number("vmstat", "oom_kill ").orElse(0L);
    private volatile String excess = "";

    /** Watches the processes below {@code supervisor}, with the reservation of the calling thread's scope. */
    MemoryWatch(Process supervisor, Optional<ContainerMemory> container) {
        long reserved =
                Long.parseLong(CommandScope.current().variables().getOrDefault(CommandScope.MEMORY_VARIABLE, "0"));
        if (reserved > 0 || container.isPresent()) {
            DaemonThreads.start(
                    "command-memory", () -> watch(supervisor, reserved > 0 ? reserved : Long.MAX_VALUE, container));
        }
    }

    private void watch(Process supervisor, long reserved, Optional<ContainerMemory> container) {
        long measuredAt = System.nanoTime() - POLL_NANOS;
        long freeThen = 0;
        while (supervisor.isAlive()) {
            long free = container.map(ContainerMemory::freeBytes).orElse(Long.MAX_VALUE);
            long ofContainer = free < MAX_MARGIN ? free * USED_PER_FREE : Long.MAX_VALUE;
            long limit = Math.min(reserved, ofContainer);
            // Finding a command's processes is costly, so it is repeated early only while the container is filling up.
            if (limit < Long.MAX_VALUE
                    && (System.nanoTime() - measuredAt >= POLL_NANOS || free < freeThen - freeThen / 8)) {
                measuredAt = System.nanoTime();
                freeThen = free;
                long used = usedBytes(supervisor, limit);
                if (used > limit) {
                    excess = "it used " + (used >> 20) + " MiB, but its "
                            + (used > reserved
                                    ? "task reserved " + (reserved >> 20) + " MiB"
                                    : "container has only " + (free >> 20) + " MiB left");
                    StartedProcesses.killTree(supervisor.toHandle());
                }
            }
            LockSupport.parkNanos(Math.max(MIN_POLL_NANOS, Math.min(POLL_NANOS, free / BYTES_PER_NANO)));
        }
    }

    /** Returns the memory of a command. A result that is not above {@code limit} may be too high. */
    private static long usedBytes(Process supervisor, long limit) {
        List<Long> all = supervisor.descendants().map(ProcessHandle::pid).toList();
        long used = all.stream().mapToLong(MemoryWatch::resident).sum() << 10;
        return used > limit ? all.stream().mapToLong(MemoryWatch::own).sum() << 10 : used;
    }

    private static long resident(long process) {
        return number(process + "/status", "VmRSS:").orElse(0L);
    }

    /** Leaves out mapped files and divides the pages that forked processes share. This is slower to read. */
    private static long own(long process) {
        return number(process + "/smaps_rollup", "Pss_Anon:").orElseGet(() -> resident(process));
    }

    private static Optional<Long> number(String file, String label) {
        String text = "\n" + StartedProcesses.read(Path.of("/proc", file));
        int start = text.indexOf("\n" + label);
        return (start < 0 ? "" : text.substring(start + 1))
                .lines()
                .findFirst()
                .map(line -> Long.valueOf(line.replaceAll("\\D", "")));
    }

    /** Throws a {@link CommandException} about {@code subject} if the command has ended for lack of memory. */
    void check(String subject, int exitCode) {
        if (!excess.isEmpty()
                || (exitCode == ExitCodes.SIGKILL
                        && number("vmstat", "oom_kill ").orElse(0L) > killsBefore)) {
            String how = excess.isEmpty() ? "the kernel killed it, because its machine or container is full" : excess;
            throw CommandException.retryable(subject + " ran out of memory: " + how
                    + "; reserve more with Resources.memory, or memory= in Python, so that fewer tasks share a worker");
        }
    }
}
