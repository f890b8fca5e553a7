package dev.jangada.core.plan;

import dev.jangada.core.Blob;
import dev.jangada.core.JobId;
import dev.jangada.core.StepId;
import java.util.List;

/**
 * Describes where a step starts and what it may read.
 *
 * <p>Only the masters create it. If it were part of the spec of a job, a client could submit a job that reads the
 * results of another job.
 *
 * @param from the position in the job definition at which the step starts; empty for the beginning
 * @param reads the steps whose results it may read from workers, oldest first
 * @param stored the steps whose results it may read from the checkpoint, oldest first; all are older than {@code reads}
 */
public record StepSpec(StepId id, Blob from, List<StepId> reads, List<StepId> stored) {
    public StepSpec {
        reads = List.copyOf(reads);
        stored = List.copyOf(stored);
    }

    /** Returns the first step of {@code job}, which starts at the beginning and reads no results. */
    public static StepSpec first(JobId job) {
        return new StepSpec(StepId.first(job), Blob.EMPTY, List.of(), List.of());
    }
}
