package dev.jangada.benchmarks.jobs;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import java.util.stream.LongStream;

/** Runs a loop of short iterations with a shuffle. Its state is small, and its functions only sleep. */
public final class TimedLoop implements JobDefinition {
    /** The number of tasks of each stage. */
    public static final int TASKS = 12;

    private static final int RECORDS_PER_TASK = 10;
    private static final int ITERATIONS = 16;
    private static final long RECORD_MILLIS = 10;

    @Override
    public void define(JobBuilder job) {
        job.generate(TASKS)
                .flatMap(task -> LongStream.range(task * RECORDS_PER_TASK, (task + 1) * RECORDS_PER_TASK)
                        .boxed()
                        .toList())
                .iterate(
                        ITERATIONS,
                        (numbers, _) -> numbers.map(number -> {
                                    Thread.sleep(RECORD_MILLIS);
                                    return number + 1;
                                })
                                .distinct())
                .writeText();
    }
}
