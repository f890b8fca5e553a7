package dev.jangada.examples;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;

/**
 * Runs map tasks that do nothing, to measure scheduling throughput.
 *
 * <p>Argument: {@code tasks}, the number of tasks (default 10,000).
 */
public final class Noop implements JobDefinition {

    private static final int DEFAULT_TASKS = 10_000;

    @Override
    public void define(JobBuilder job) {
        job.generate(job.arguments().intValue("tasks", DEFAULT_TASKS)).discard();
    }
}
