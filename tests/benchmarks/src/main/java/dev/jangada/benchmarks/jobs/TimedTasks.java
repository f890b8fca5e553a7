package dev.jangada.benchmarks.jobs;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.type.Type;
import java.util.StringJoiner;

/**
 * Runs map and reduce tasks that only sleep. The output has the times at which they began, in milliseconds since the
 * epoch and separated by spaces. Each reduce task repeats those of all map tasks, so a map task that ran again has two.
 */
public final class TimedTasks implements JobDefinition {
    /** The number of map tasks, and of keys. */
    public static final int TASKS = 120;

    /** The time that each map task and each key takes. */
    public static final long TASK_MILLIS = 100;

    @Override
    public void define(JobBuilder job) {
        job.generate(TASKS)
                .flatMapToPairs(Type.LONG, Type.LONG, (task, out) -> {
                    long start = work();
                    for (long key = 0; key < TASKS; key++) {
                        out.emit(key, start);
                    }
                })
                .mapGroups((key, mapStarts) -> {
                    StringJoiner starts = new StringJoiner(" ").add(Long.toString(work()));
                    mapStarts.forEach(start -> starts.add(start.toString()));
                    return starts.toString();
                })
                .values()
                .writeText();
    }

    private static long work() throws InterruptedException {
        long start = System.currentTimeMillis();
        Thread.sleep(TASK_MILLIS);
        return start;
    }
}
