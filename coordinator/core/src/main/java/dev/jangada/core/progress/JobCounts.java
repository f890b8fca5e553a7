package dev.jangada.core.progress;

import dev.jangada.core.lifecycle.AttemptState;

/**
 * Counts the attempts of a job or a step.
 *
 * @param started all attempts ever assigned
 * @param failed the attempts that failed
 * @param lost the attempts that were lost with their worker or executor
 * @param live the attempts that are assigned or running
 */
public record JobCounts(int started, int failed, int lost, int live) {
    public static final JobCounts NONE = new JobCounts(0, 0, 0, 0);

    public JobCounts assigned() {
        return new JobCounts(started + 1, failed, lost, live + 1);
    }

    /** Returns the sum of these counts and {@code other}. */
    public JobCounts plus(JobCounts other) {
        return new JobCounts(started + other.started, failed + other.failed, lost + other.lost, live + other.live);
    }

    public JobCounts ended(AttemptState state) {
        return new JobCounts(
                started,
                failed + (state == AttemptState.FAILED ? 1 : 0),
                lost + (state == AttemptState.LOST ? 1 : 0),
                live - 1);
    }
}
