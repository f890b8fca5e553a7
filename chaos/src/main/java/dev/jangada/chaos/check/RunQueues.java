package dev.jangada.chaos.check;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Measures how long the threads of processes wait for a core. It reads {@code /proc/PID/task/TID/schedstat}, which the
 * Linux documentation describes in {@code scheduler/sched-stats}. Other systems show no waiting. Used by one thread.
 */
final class RunQueues {
    /** A process is starved if it waits for this multiple of its CPU time, and for as long as the period lasts. */
    private static final int WAIT_RATIO = 20;

    private final Path proc;
    private Map<Path, Times> previous = Map.of();

    private record Times(long ranNanos, long waitedNanos) {
        static final Times NONE = new Times(0, 0);
    }

    RunQueues(Path proc) {
        this.proc = proc;
    }

    /** Returns how many of the processes were starved in the period since the previous call. */
    int starved(List<Long> pids, Duration period) {
        Map<Path, Times> current = new HashMap<>();
        int starved = 0;
        for (long pid : pids) {
            long ran = 0;
            long waited = 0;
            for (Path thread : threads(pid)) {
                Times now = read(thread);
                Times before = previous.getOrDefault(thread, now);
                current.put(thread, now);
                ran += Math.max(0, now.ranNanos - before.ranNanos);
                waited += Math.max(0, now.waitedNanos - before.waitedNanos);
            }
            if (waited >= Math.max(period.toNanos(), WAIT_RATIO * ran)) {
                starved++;
            }
        }
        previous = current;
        return starved;
    }

    private List<Path> threads(long pid) {
        try (Stream<Path> threads = Files.list(proc.resolve(pid + "/task"))) {
            return threads.toList();
        } catch (IOException | UncheckedIOException ended) {
            return List.of();
        }
    }

    private static Times read(Path thread) {
        try {
            String[] fields = Files.readString(thread.resolve("schedstat")).split(" ", -1);
            return new Times(Long.parseLong(fields[0]), Long.parseLong(fields[1]));
        } catch (IOException ended) {
            return Times.NONE;
        }
    }
}
