package dev.jangada.chaos.check;

import dev.jangada.client.JangadaException;
import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.client.StageProgress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Check J: jobs make progress. A job does so when it finishes a task, begins another step or ends. An attempt that only
 * starts or fails is no progress. Used by one thread.
 */
public final class ProgressCheck {
    private static final long POLL_MILLIS = 200;

    /** Cleaning up is left out, because it may have to wait for one particular worker. */
    private static final Set<JobState> WORKING =
            Set.of(JobState.SUBMITTED, JobState.PLANNING, JobState.RUNNING, JobState.PUBLISHING);

    /** The jobs that have not made progress since the first look, as they were last seen. */
    private final Map<String, JobProgress> waiting = new TreeMap<>();

    private boolean hasLooked;

    /** How far a job is. */
    record JobProgress(String step, int finishedTasks) {
        boolean isBeyond(JobProgress earlier) {
            return !step.equals(earlier.step) || finishedTasks > earlier.finishedTasks;
        }
    }

    ProgressCheck() {}

    /**
     * Waits until each job that is working now has made progress.
     *
     * @param jobs asks the leader for the jobs; may throw {@link JangadaException}
     * @return what has not made progress within the timeout, a sentence each; empty if all have
     */
    public static List<String> await(Supplier<List<JobStatus>> jobs, Duration timeout) throws InterruptedException {
        ProgressCheck progress = new ProgressCheck();
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            List<String> stalled;
            try {
                stalled = progress.update(marks(jobs.get()));
            } catch (JangadaException e) {
                stalled = List.of(String.valueOf(e.getMessage()));
            }
            if (stalled.isEmpty() || System.nanoTime() > deadline) {
                return stalled;
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    private static Map<String, JobProgress> marks(List<JobStatus> jobs) {
        Map<String, JobProgress> marks = new TreeMap<>();
        for (JobStatus job : jobs) {
            if (WORKING.contains(job.state())) {
                String step = job.steps().map(JobStatus.Steps::id).orElse(job.id());
                int finished =
                        job.stages().stream().mapToInt(StageProgress::committed).sum();
                marks.put(job.id(), new JobProgress(step, finished));
            }
        }
        return marks;
    }

    /** Takes the marks of the working jobs by id, and describes the jobs that have not advanced since the first look. */
    List<String> update(Map<String, JobProgress> marks) {
        if (!hasLooked) {
            waiting.putAll(marks);
            hasLooked = true;
        }
        waiting.keySet().retainAll(marks.keySet());
        marks.forEach((job, now) -> waiting.computeIfPresent(job, (id, before) -> now.isBeyond(before) ? null : now));
        return waiting.entrySet().stream()
                .map(job -> job.getKey() + " stays at " + job.getValue().finishedTasks() + " finished tasks of step "
                        + job.getValue().step())
                .toList();
    }
}
