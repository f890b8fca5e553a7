package dev.jangada.pipe;

import dev.jangada.api.internal.DaemonThreads;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Kills a command that uses more memory than its task has reserved, and recognizes one that the kernel has killed for
 * memory. It polls {@code /proc}, because a limit on the address space would break CUDA. Thread-safe.
 */
final class MemoryWatch {
    private static final long POLL_NANOS = 500_000_000;

    private final long killsBefore = number("vmstat", "oom_kill ").orElse(0L);
    private volatile String excess = "";

    /** Watches the processes below {@code supervisor}, with the limit of the calling thread's scope. */
    MemoryWatch(Process supervisor) {
        String limit = CommandScope.current().variables().getOrDefault(CommandScope.MEMORY_VARIABLE, "0");
        if (!limit.equals("0")) {
            DaemonThreads.start("command-memory", () -> watch(supervisor, Long.parseLong(limit) >> 10));
        }
    }

    private void watch(Process supervisor, long limitKibibytes) {
        while (supervisor.isAlive()) {
            List<Long> all = supervisor.descendants().map(ProcessHandle::pid).toList();
            long used = all.stream().mapToLong(MemoryWatch::resident).sum();
            used = used > limitKibibytes
                    ? all.stream().mapToLong(MemoryWatch::own).sum()
                    : used;
            if (used > limitKibibytes) {
                excess = "it used " + (used >> 10) + " MiB, but its task reserved " + (limitKibibytes >> 10) + " MiB";
                StartedProcesses.killTree(supervisor.toHandle());
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private static long resident(long process) {
        return number(process + "/status", "VmRSS:").orElse(0L);
    }

    /** Leaves out mapped files and divides the pages that forked processes share. This is slower to read. */
    private static long own(long process) {
        return number(process + "/smaps_rollup", "Pss_Anon:").orElseGet(() -> resident(process));
    }

    private static Optional<Long> number(String file, String label) {
        String text = StartedProcesses.read(Path.of("/proc", file));
        return text.lines()
                .filter(line -> line.startsWith(label))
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
