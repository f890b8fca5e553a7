package dev.jangada.benchmarks.jobs;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Runs map and reduce tasks that only sleep. Each appends the time at which it began, in milliseconds since the epoch,
 * to the file that the argument {@code starts} names. A time in a map's output would make all reduce tasks run again
 * with that map.
 */
public final class TimedTasks implements JobDefinition {
    /** The number of map tasks, and of keys. */
    public static final int TASKS = 60;

    /** The time that each map task and each key takes. */
    public static final long TASK_MILLIS = 100;

    @Override
    public void define(JobBuilder job) {
        String starts = job.arguments().string("starts");
        job.generate(TASKS)
                .map(number -> work(number, starts))
                .keyBy(number -> number)
                .mapGroups((key, _) -> work(key, starts))
                .values()
                .writeText();
    }

    private static long work(long number, String starts) throws IOException, InterruptedException {
        Files.writeString(Path.of(starts), System.currentTimeMillis() + "\n", StandardOpenOption.APPEND);
        Thread.sleep(TASK_MILLIS);
        return number;
    }
}
