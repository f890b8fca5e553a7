package dev.jangada.cli.render;

import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.client.Stage;
import dev.jangada.client.StageProgress;
import java.time.Duration;
import java.util.Optional;

/**
 * Estimates the remaining time of a job from the progress that this process has observed. Not thread-safe.
 *
 * <p>There is no estimate until the job has advanced by 10% and five seconds have passed. There is also none once all
 * tasks of the last stage have started, because the earlier rate does not predict how long stragglers take.
 */
final class RemainingTimeEstimator {
    private static final double MIN_PROGRESS = 0.1;
    private static final long MIN_NANOS = 5_000_000_000L;

    private boolean started;
    private double firstProgress;
    private long firstNanos;

    Optional<Duration> left(JobStatus job, long nowNanos) {
        if (job.state() != JobState.RUNNING
                || job.steps().isPresent()) { // The progress of one step does not predict later steps.
            started = false;
            return Optional.empty();
        }
        if (!started) {
            started = true;
            firstProgress = job.progress();
            firstNanos = nowNanos;
        }
        double seen = job.progress() - firstProgress;
        long nanos = nowNanos - firstNanos;
        if (seen < MIN_PROGRESS || nanos < MIN_NANOS || isInLastWave(job)) {
            return Optional.empty();
        }
        return Optional.of(Duration.ofNanos((long) (nanos * (1 - job.progress()) / seen)));
    }

    private static boolean isInLastWave(JobStatus job) {
        StageProgress last = null;
        for (StageProgress stage : job.stages()) {
            if (stage.tasks() > 0 && (stage.stage() == Stage.MAP || stage.stage() == Stage.REDUCE)) {
                last = stage;
            }
        }
        return last != null && last.blocked() + last.ready() == 0;
    }
}
