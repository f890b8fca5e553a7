package dev.jangada.client;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The history of a job and an analysis of its retries and delays. Immutable.
 *
 * @param job the status of the job
 * @param findings what needs attention now, and then what has cost the job time, the most costly first. The console
 *     and {@code jangada jobs explain} show the first three
 * @param history the job's events, oldest first
 * @param tasks the tasks that are unfinished or had more than one attempt
 */
public record JobExplanation(JobStatus job, List<String> findings, List<Event> history, List<Task> tasks) {

    /** Copies the lists. */
    public JobExplanation {
        findings = List.copyOf(findings);
        history = List.copyOf(history);
        tasks = List.copyOf(tasks);
    }

    /**
     * An event in the history of a job.
     *
     * @param at the time, by the leader's clock
     * @param term the Raft term
     * @param index the index in the Raft log
     * @param kind the kind of event, such as {@code FAILOVER} or {@code WORKER_LOST}
     * @param text a description for the user
     */
    public record Event(Instant at, long term, long index, String kind, String text) {}

    /**
     * A task that is unfinished or had more than one attempt.
     *
     * @param step the id of the task's step; the first step has the job's id
     * @param stage the task's stage
     * @param index the task's number within the stage
     * @param state the task's state
     * @param attempts the task's attempts, oldest first
     */
    public record Task(String step, Stage stage, int index, String state, List<Attempt> attempts) {

        /** Copies the list. */
        public Task {
            attempts = List.copyOf(attempts);
        }
    }

    /**
     * One attempt to run a task.
     *
     * @param number the attempt's number within the task, starting at 0
     * @param state the attempt's state
     * @param worker the id of the worker that it was assigned to
     * @param epoch the epoch of that worker
     * @param term the Raft term in which it was assigned
     * @param assigned the time of assignment
     * @param ended the end time, or empty while it is running
     * @param reason why the attempt was started
     * @param endReason why the attempt ended, if it did not succeed
     */
    public record Attempt(
            int number,
            String state,
            String worker,
            long epoch,
            long term,
            Instant assigned,
            Optional<Instant> ended,
            String reason,
            String endReason) {}
}
