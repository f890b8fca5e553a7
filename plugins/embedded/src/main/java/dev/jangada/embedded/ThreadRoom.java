package dev.jangada.embedded;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tries whether the system lets this process have the threads that a cluster takes. Found out later, it would show as a
 * master that does not answer.
 */
final class ThreadRoom {
    /** What a small job takes with two processors. */
    private static final int NEEDED = 38;

    private static final long STACK_BYTES = 64 << 10;
    private static final int DIGITS_OF_LOW = 3;
    private static final Pattern LIMIT = Pattern.compile("^(?:Max processes +)?(\\d+)(?: |$)");
    /** Of the user, and of the container by either version of control groups. */
    private static final List<Path> LIMITS = List.of(
            Path.of("/proc/self/limits"), Path.of("/sys/fs/cgroup/pids.max"), Path.of("/sys/fs/cgroup/pids/pids.max"));

    private ThreadRoom() {}

    /**
     * Starts so many threads where a limit is low, and ends them again; elsewhere that would only take time.
     *
     * @throws OutOfMemoryError when there is no room
     */
    static void check() {
        if (LIMITS.stream().anyMatch(ThreadRoom::isLow)) {
            tryThreads();
        }
    }

    /** Whether a file of the system has a line on processes, or just a number, that is low; not so without the file. */
    private static boolean isLow(Path file) {
        try (Stream<String> lines = Files.lines(file)) {
            return lines.map(LIMIT::matcher)
                    .filter(Matcher::find)
                    .anyMatch(limit -> limit.group(1).length() <= DIGITS_OF_LOW);
        } catch (IOException | UncheckedIOException e) {
            return false;
        }
    }

    private static void tryThreads() {
        CountDownLatch end = new CountDownLatch(1);
        List<Thread> threads = new ArrayList<>();
        try {
            for (int i = 0; i < NEEDED; i++) {
                Thread thread = new Thread(null, () -> await(end), "thread-room", STACK_BYTES);
                thread.setDaemon(true);
                thread.start();
                threads.add(thread);
            }
        } finally {
            end.countDown();
            threads.forEach(ThreadRoom::join);
        }
    }

    private static void await(CountDownLatch end) {
        try {
            end.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
