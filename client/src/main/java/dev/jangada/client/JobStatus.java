package dev.jangada.client;

import dev.jangada.api.Priority;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An immutable snapshot of a job, as the leader knew it at one index of the Raft log.
 *
 * @param id the job's id, such as {@code job-17}
 * @param name the display name
 * @param program what the job runs
 * @param state the state of the job
 * @param priority its current priority
 * @param reason why the job failed or was cancelled; otherwise empty
 * @param failedTask the task whose error failed the job; empty if the job stopped for another reason, or has not
 * @param isOutcomeUnknown whether the job was stopped while publishing, so that its output may be published
 * @param progress the progress of the whole job from 0 to 1; each expected step has the same share
 * @param remaining the estimated time until the current loop or stage ends; empty if there is no basis for an estimate
 * @param steps the position among the job's steps; empty unless the job is known to have several
 * @param stages the stages of the current or last step; empty once the job is summarized
 * @param counters the counters, summed over one committed attempt per task
 * @param parts the published files; empty until the job has succeeded, and once it is summarized
 * @param output the output location, if the job writes one
 * @param inputs the inputs as the user gave them
 * @param arguments the job's arguments
 * @param times when the job was submitted, started and finished
 * @param attempts the number of attempts by outcome
 * @param failovers the number of leader changes while the job was active
 * @param inputFiles the number of input files; 0 until the job is planned
 * @param inputBytes the size of the input; 0 until the job is planned
 * @param failureLogTail the last log lines of the attempt that failed the job; otherwise empty
 * @param suspension the finished work of a job that is paused, held or resuming; otherwise empty
 * @param summarized the totals of the output, once the masters keep only the summary of the job; otherwise empty
 */
public record JobStatus(
        String id,
        String name,
        Program program,
        JobState state,
        Priority priority,
        String reason,
        Optional<FailedTask> failedTask,
        boolean isOutcomeUnknown,
        double progress,
        Optional<Remaining> remaining,
        Optional<Steps> steps,
        List<StageProgress> stages,
        SortedMap<String, Long> counters,
        List<OutputPart> parts,
        Optional<String> output,
        List<String> inputs,
        Map<String, String> arguments,
        Times times,
        AttemptCounts attempts,
        int failovers,
        int inputFiles,
        long inputBytes,
        String failureLogTail,
        Optional<Suspension> suspension,
        Optional<OutputTotals> summarized) {

    /** Copies the collections. */
    public JobStatus {
        stages = List.copyOf(stages);
        counters = java.util.Collections.unmodifiableSortedMap(new TreeMap<>(counters));
        parts = List.copyOf(parts);
        inputs = List.copyOf(inputs);
        arguments = Map.copyOf(arguments);
    }

    /**
     * What a job runs.
     *
     * @param kind the kind of program
     * @param name the name of the class, built-in job or plugin; empty for a removal
     */
    public record Program(Kind kind, String name) {
        /** The kinds of program. */
        public enum Kind {
            /** A class that defines the job. */
            CLASS,
            /** A built-in job, such as {@code wordcount}. */
            BUILT_IN,
            /** The job removes an output or a data set. */
            REMOVAL,
            /** A plugin, such as {@code hadoop}, runs the job's tasks. */
            RUNTIME
        }
    }

    /**
     * A task that has failed for good.
     *
     * @param attempt the id of its last attempt, such as {@code job-17/map/3/1}
     * @param worker the id of that attempt's worker
     * @param failures how often it failed in a way that was retried, or 1 if a retry could not have helped
     * @param error the error of that attempt
     */
    public record FailedTask(String attempt, String worker, int failures, String error) {}

    /**
     * The milestones of a job, by the clocks of a majority of the masters.
     *
     * @param submitted when the job was accepted
     * @param started when its first attempt was assigned, if that has happened
     * @param finished when it ended, if it has
     * @param duration the time from its submission to its end, if it has ended. Outages of the whole cluster and
     *     changes of clocks do not count
     */
    public record Times(
            Instant submitted, Optional<Instant> started, Optional<Instant> finished, Optional<Duration> duration) {}

    /**
     * The sums over the published parts of a job.
     *
     * @param parts the number of parts
     * @param records the number of records
     * @param bytes the size in bytes
     */
    public record OutputTotals(int parts, long records, long bytes) {}

    /**
     * The estimated time until a part of a job ends. Later parts are not estimated, because nothing tells how long they
     * take.
     *
     * @param time the estimate
     * @param part {@code map stage}, {@code reduce stage} or {@code loop}
     */
    public record Remaining(Duration time, String part) {}

    /**
     * The finished work of a job that is paused or held.
     *
     * @param since when the job was paused or failed
     * @param heldUntil when a held job will be cleaned up; empty for a paused job
     * @param kept a description of the finished work, such as {@code the results of steps 1 to 3}
     * @param unstoredOutputs the number of needed task outputs that exist only on workers
     * @param hasJar whether the job has a jar that the caller may see; a resume can replace it unless the job runs
     *     scripts
     */
    public record Suspension(
            Instant since, Optional<Instant> heldUntil, String kept, int unstoredOutputs, boolean hasJar) {
        /**
         * Tells whether removing workers would lose finished work of the job.
         *
         * @return false once all needed outputs are in the job's storage
         */
        public boolean needsWorkers() {
            return unstoredOutputs > 0;
        }
    }

    /**
     * The position of a multi-step job among its steps.
     *
     * @param number the current or last step, starting at 1; it decreases when the job restarts
     * @param total the number of steps; empty if it depends on the data, as in a loop, and 1 if the input is so small
     *     that one task runs all steps
     * @param id the id that the attempts of this step use, such as {@code job-17-2}
     * @param call the name of the step, such as {@code filter users (Visits.java:17)}; empty until the step is
     *     planned
     * @param iteration the loop iteration that the step belongs to, if any
     * @param restarts how often the job restarted from a checkpoint or from its inputs because an intermediate result
     *     was lost
     * @param restartCause the cause of the last restart; otherwise empty
     * @param restartSteps the number of steps that a checkpoint preserved at the last restart; 0 if the job restarted
     *     from its inputs
     * @param restartIteration the loop iteration of the last preserved step; 0 if it is not in a loop
     * @param checkpoints the number of checkpoints that the job has written
     * @param mayEndEarly whether a loop with a stop condition has not ended, so that the progress is only a lower bound
     */
    public record Steps(
            int number,
            OptionalInt total,
            String id,
            String call,
            Optional<Iteration> iteration,
            int restarts,
            String restartCause,
            int restartSteps,
            int restartIteration,
            int checkpoints,
            boolean mayEndEarly) {

        /**
         * Tells whether the job runs as a single task.
         *
         * @return true if one task runs all steps
         */
        public boolean areInOneTask() {
            return total.orElse(0) == 1;
        }
    }

    /**
     * An iteration of a loop.
     *
     * @param number the number of the iteration, starting at 1
     * @param limit the maximum number of iterations
     */
    public record Iteration(int number, int limit) {}

    /**
     * Tells whether the job has ended.
     *
     * @return true if the job has succeeded, failed or been cancelled
     */
    public boolean isTerminal() {
        return state.isTerminal();
    }

    /**
     * Returns the time from submission to the end of the job.
     *
     * @return the duration, or empty if the job has not ended
     */
    public Optional<Duration> duration() {
        return times.duration();
    }

    /**
     * Returns the number of output records.
     *
     * @return the total over all published parts
     */
    public long outputRecords() {
        return summarized
                .map(OutputTotals::records)
                .orElseGet(() -> parts.stream().mapToLong(OutputPart::records).sum());
    }

    /**
     * Returns the size of the output.
     *
     * @return the total number of bytes in all published parts
     */
    public long outputBytes() {
        return summarized
                .map(OutputTotals::bytes)
                .orElseGet(() -> parts.stream().mapToLong(OutputPart::bytes).sum());
    }

    /**
     * Returns the number of tasks in the current or last step.
     *
     * @return the total over all {@link #stages()}
     */
    public int tasks() {
        return stages.stream().mapToInt(StageProgress::tasks).sum();
    }
}
