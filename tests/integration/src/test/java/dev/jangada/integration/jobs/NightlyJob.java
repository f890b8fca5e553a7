package dev.jangada.integration.jobs;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.annotation.Check;
import dev.jangada.api.annotation.SuppressCheck;
import dev.jangada.pipe.CommandScope;
import java.io.IOException;
import java.util.concurrent.locks.LockSupport;

/** Waits for each line and for each value of a key. The argument {@code plant} gives it a reason to be slower. */
@SuppressCheck(Check.HOST)
public final class NightlyJob implements JobDefinition {
    @Override
    public void define(JobBuilder job) {
        String plant = job.arg("plant", "");
        DataSet<Long> numbers = job.expensiveFunctions()
                .readText()
                .map(line -> Long.parseLong(line.toString()))
                .map(number -> lookUp(number, plant));
        (job.arg("cached", false) ? numbers.map(NightlyJob::score).cache("1") : numbers)
                .keyBy(number -> plant.equals("HOT_KEY") && number % 10 > 0 ? 0 : number)
                .mapGroups((key, values) -> {
                    long count = 0;
                    for (long value : values) {
                        count += pause(plant.equals("HOT_KEY") && key == 0 ? 3 : 0, value);
                    }
                    return count;
                })
                .writeText();
    }

    private static long lookUp(long number, String plant) throws IOException {
        CommandScope task = CommandScope.current();
        if (plant.equals("REPEATED_WORK")
                && task.task().index() == 0
                && task.task().attempt() == 0) {
            pause(10_000, number);
            throw new IOException("the service has not answered");
        } else if (plant.equals("CODE")) {
            LockSupport.parkNanos(10_000_000); // A locked table.
        }
        boolean isSlow = plant.equals("SLOW_WORKER")
                && task.scratchDirectory().toString().contains("/w1/");
        return pause(isSlow ? 20 : plant.equals("BLOCKER") ? 12 : 1, number);
    }

    private static long score(long number) {
        return pause(10, number);
    }

    private static long pause(long millis, long result) {
        LockSupport.parkNanos(millis * 1_000_000);
        return result;
    }
}
