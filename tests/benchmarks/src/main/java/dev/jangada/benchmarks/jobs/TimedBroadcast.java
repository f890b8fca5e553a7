package dev.jangada.benchmarks.jobs;

import dev.jangada.api.Broadcast;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import java.util.List;

/** Broadcasts a small result, of which each worker holds a part, to a long step whose tasks only sleep. */
public final class TimedBroadcast implements JobDefinition {
    private static final int SMALL_TASKS = 12;
    private static final int LARGE_TASKS = 360;
    private static final long TASK_MILLIS = 100;

    @Override
    public void define(JobBuilder job) {
        Broadcast<List<Long>> small =
                job.generate(SMALL_TASKS).map(TimedBroadcast::work).broadcastList();
        job.generate(LARGE_TASKS)
                .map(number -> work(number) + small.get().size())
                .writeText();
    }

    private static long work(long number) throws InterruptedException {
        Thread.sleep(TASK_MILLIS);
        return number;
    }
}
