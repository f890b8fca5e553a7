package dev.jangada.core.policy;

import dev.jangada.core.JobId;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.progress.JobCounts;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds jobs whose attempts keep failing without any progress, whatever the cause. Progress means getting further than
 * ever before, so repeating lost work does not count.
 *
 * <p>Holds one entry for each live job. Not replicated and not thread-safe.
 */
public final class StallDetector {
    private static final int MIN_FAILURES = 3;

    /** The failures must be spread over this time. A single fault fails many attempts at once. */
    private static final long MIN_SPAN_MILLIS = 20_000;

    /** Failures are forgotten after this time without a further one. */
    private static final long QUIET_MILLIS = 60_000;

    private Map<JobId, JobProgress> progressByJob = new LinkedHashMap<>();

    /**
     * A job that is stalled.
     *
     * @param failures attempts that failed or were lost since it last made progress
     * @param millis the time since the first of them
     */
    public record Stall(JobId job, int failures, long millis) {}

    /** The furthest position of a job, and its failures since it got there. */
    private static final class JobProgress {
        private long position = -1;
        private int total;
        private int failures;
        private long firstFailureMillis;
        private long lastFailureMillis;

        void update(long newPosition, int newTotal, long nowMillis) {
            int more = newTotal - total;
            total = newTotal;
            if (newPosition > position) {
                position = newPosition;
                failures = 0;
            } else if (more > 0) {
                firstFailureMillis = failures == 0 ? nowMillis : firstFailureMillis;
                lastFailureMillis = nowMillis;
                failures += more;
            } else if (nowMillis - lastFailureMillis > QUIET_MILLIS) {
                failures = 0;
            }
        }
    }

    /** Returns the stalled jobs. Call it about once a second, with the time of a monotonic clock. */
    public List<Stall> findStalls(ClusterState state, long nowMillis) {
        Map<JobId, JobProgress> live = new LinkedHashMap<>();
        List<Stall> stalls = new ArrayList<>();
        for (Job job : state.liveJobs()) {
            if (job.isSuspended()) {
                continue;
            }
            JobCounts counts = job.counts();
            long committed = job.stages().stream()
                    .mapToLong(stage -> stage.count(TaskState.COMMITTED))
                    .sum();
            JobProgress mark = progressByJob.getOrDefault(job.id(), new JobProgress());
            mark.update(
                    ((long) job.position() << Integer.SIZE) + committed, counts.failed() + counts.lost(), nowMillis);
            live.put(job.id(), mark);
            if (mark.failures >= MIN_FAILURES && mark.lastFailureMillis - mark.firstFailureMillis >= MIN_SPAN_MILLIS) {
                stalls.add(new Stall(job.id(), mark.failures, nowMillis - mark.firstFailureMillis));
            }
        }
        progressByJob = live;
        return stalls;
    }
}
