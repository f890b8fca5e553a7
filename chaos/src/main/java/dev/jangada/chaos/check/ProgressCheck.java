package dev.jangada.chaos.check;

import dev.jangada.chaos.check.MachineLoad.Deadline;
import dev.jangada.client.JangadaException;
import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.client.StageProgress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Check J: jobs make progress. Finishing a task, starting a step and ending all count as progress. Starting or failing
 * an attempt does not. Used by one thread.
 */
public final class ProgressCheck {
    private static final long POLL_MILLIS = 200;

    /** Cleanup is excluded, because it may have to wait for one particular worker. */
    private static final Set<JobState> WORKING =
            Set.of(JobState.SUBMITTED, JobState.PLANNING, JobState.RUNNING, JobState.PUBLISHING);

    /** The latest progress of each job that has not advanced since the first poll. */
    private final Map<String, JobProgress> waiting = new TreeMap<>();

    private boolean hasLooked;

    /** A job's current step and its number of finished tasks. */
    public record JobProgress(String step, int finishedTasks) {
        /** Returns the progress of a job. */
        public static JobProgress of(JobStatus job) {
            return new JobProgress(
                    job.steps().map(JobStatus.Steps::id).orElse(job.id()),
                    job.stages().stream().mapToInt(StageProgress::committed).sum());
        }

        /** Returns whether the job has advanced. */
        public boolean isBeyond(JobProgress earlier) {
            return !step.equals(earlier.step) || finishedTasks > earlier.finishedTasks;
        }
    }

    ProgressCheck() {}

    /**
     * Waits until each currently working job has made progress.
     *
     * @param jobs queries the leader for the jobs; may throw {@link JangadaException}
     * @return a message for each job that made no progress before the deadline
     */
    public static List<String> await(Supplier<List<JobStatus>> jobs, Deadline deadline) throws InterruptedException {
        ProgressCheck progress = new ProgressCheck();
        while (true) {
            List<String> stalled;
            try {
                stalled = progress.update(marks(jobs.get()));
            } catch (JangadaException e) {
                stalled = List.of(String.valueOf(e.getMessage()));
            }
            if (stalled.isEmpty() || deadline.isOver()) {
                return stalled;
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    private static Map<String, JobProgress> marks(List<JobStatus> jobs) {
        Map<String, JobProgress> marks = new TreeMap<>();
        for (JobStatus job : jobs) {
            if (WORKING.contains(job.state())) {
                marks.put(job.id(), JobProgress.of(job));
            }
        }
        return marks;
    }

    /**
     * Takes the progress of the working jobs by id, and describes the jobs that have not advanced since the first call.
     */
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
