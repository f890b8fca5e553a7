package dev.jangada.engine.source;

import dev.jangada.engine.task.Segment;
import dev.jangada.engine.task.StepResultParts;
import dev.jangada.engine.task.TaskCancelledException;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import java.io.IOException;
import java.util.List;

/** Measures the stored parts of earlier results. Each part costs a request. Owned by one thread. */
public final class PartSizes {
    private final TaskEnvironment environment;

    public PartSizes(TaskEnvironment environment) {
        this.environment = environment;
    }

    /** Returns the sizes of all parts of a step, or of {@code limit} evenly spaced ones if it has more. */
    public long[] of(String step, int partitions, int limit) throws IOException, TaskException {
        int parts = environment.steps().count(step);
        long[] sizes = new long[Math.min(parts, limit)];
        for (int i = 0; i < sizes.length; i++) {
            environment.cancellation().check();
            sizes[i] = length(new StepResultParts.Part(step, (int) ((long) i * parts / sizes.length), partitions));
        }
        return sizes;
    }

    private long length(StepResultParts.Part part) throws IOException, TaskException {
        try (StepResultParts.Opened source = environment.steps().open(List.of(part))) {
            Segment segment = source.next();
            if (segment instanceof Segment.Streamed streamed) {
                streamed.stream().close();
            }
            return segment.length();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TaskCancelledException("the attempt was interrupted");
        }
    }
}
