package dev.jangada.integration.jobs;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Tsv;
import java.util.concurrent.locks.LockSupport;

/**
 * Counts words, and regroups the counts in several iterations. Each word takes {@code millis} in each iteration,
 * without using the processor.
 */
public final class SlowIterations implements JobDefinition {
    record Count(String word, long count) {}

    @Override
    public void define(JobBuilder job) {
        long nanos = Long.parseLong(job.arguments().string("millis")) * 1_000_000;
        job.read(Tsv.of(Count.class))
                .keyBy(Count::word)
                .mapValues(Count::count)
                .sum()
                .iterate(
                        Integer.parseInt(job.arguments().string("iterations")),
                        (counts, iteration) -> counts.map((word, count) -> {
                                    LockSupport.parkNanos(nanos);
                                    return new Count(word + count % 10, count + 1);
                                })
                                .keyBy(Count::word)
                                .mapValues(Count::count)
                                .sum())
                .writeText();
    }
}
