package dev.jangada.benchmarks.suite;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The most memory that a worker took with all its child JVMs, of the workers that are watched: Linux's proportional set size
 * (proc_pid_smaps_rollup(5)), looked at twice a second. Memory shared with other processes counts by its share.
 */
final class WorkerMemory implements AutoCloseable {
    private static final long LOOK_MILLIS = 500;

    private final List<ProcessHandle> workers;
    private final Thread thread = new Thread(this::watch, "worker-memory");
    private volatile long mostKilobytes;

    /** Begins to look. */
    WorkerMemory(List<ProcessHandle> workers) {
        this.workers = workers;
        thread.setDaemon(true);
        thread.start();
    }

    /** The most so far, since the last call; 0 where there is no {@code /proc}. */
    long takeMegabytes() {
        long most = mostKilobytes >> 10;
        mostKilobytes = 0;
        return most;
    }

    private void watch() {
        try {
            while (true) {
                for (ProcessHandle worker : workers) {

                    mostKilobytes = Math.max(mostKilobytes, withChildren(worker));
                }
                Thread.sleep(LOOK_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // nobody wants to know any more
        }
    }

    /** What a process and those below it take now, in KiB. */
    static long withChildren(ProcessHandle process) {
        return Stream.concat(Stream.of(process), process.descendants())
                .mapToLong(WorkerMemory::kilobytes)
                .sum();
    }

    private static long kilobytes(ProcessHandle process) {
        Path file = Path.of("/proc", String.valueOf(process.pid()), "smaps_rollup");
        try (Stream<String> lines = Files.lines(file)) {
            return lines.filter(line -> line.startsWith("Pss:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .sum();
        } catch (IOException | UncheckedIOException e) {
            return 0; // it has just ended
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
