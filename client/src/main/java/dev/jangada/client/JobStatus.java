package dev.jangada.client;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A job as the leader knew it at one index of the log.
 *
 * @param id the job's id, such as {@code job-17}
 * @param name its name, for people
 * @param definition the class that defines it, or {@code builtin:NAME}
 * @param state where it is
 * @param reason why it failed or was cancelled; otherwise empty
 * @param progress 0 to 1; of a job of several steps, that of the step
 * @param steps where it is among its steps, if it is known to have several
 * @param stages the stages of the step that runs, or was the last
 * @param counters the counters of the committed attempts, each task counted once
 * @param parts the published files, once it has succeeded
 * @param output the output directory, if it writes one
 * @param inputs the inputs as the user wrote them
 * @param arguments its arguments
 * @param times when what happened
 * @param attempts attempts by fate
 * @param failovers changes of leader while it was live
 * @param inputFiles files that it reads; 0 until planned
 * @param inputBytes bytes that it reads; 0 until planned
 * @param failureLogTail the last lines that the failed attempt wrote; otherwise empty
 */
public record JobStatus(
        String id,
        String name,
        String definition,
        JobState state,
        String reason,
        double progress,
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
        String failureLogTail) {

    /** Copies the collections. */
    public JobStatus {
        stages = List.copyOf(stages);
        counters = java.util.Collections.unmodifiableSortedMap(new TreeMap<>(counters));
        parts = List.copyOf(parts);
        inputs = List.copyOf(inputs);
        arguments = Map.copyOf(arguments);
    }

    /**
     * Holds the times of a job's events, by the clock of the leader of that time.
     *
     * @param submitted when it was accepted
     * @param started when its first attempt was assigned
     * @param finished when it ended
     */
    public record Times(Instant submitted, Optional<Instant> started, Optional<Instant> finished) {}

    /**
     * Places a job among its steps.
     *
     * @param number the step that runs, or was the last: from 1; it goes back when the job does
     * @param all how many there are; empty if that depends on what they find, as in a loop, and 1 if one task takes them all, for the input is small
     * @param id by which the attempts of this step are known, such as {@code job-17-2}
     * @param call the call of the program that it computes, such as {@code join (Visits.java:17)}; empty until it is planned
     * @param round the round of a loop that it belongs to, if it does
     * @param restarts how often the job went back, to a checkpoint or to its beginning, since a result that it needed was lost
     * @param restartCause why that was lost the last time; otherwise empty
     * @param restartSteps how many steps stayed done then, by a checkpoint; 0 if it went back to its beginning
     * @param restartRound the round of a loop that the last of those belongs to; 0 if to none
     * @param checkpoints how many checkpoints it has written
     */
    public record Steps(
            int number,
            OptionalInt all,
            String id,
            String call,
            Optional<Round> round,
            int restarts,
            String restartCause,
            int restartSteps,
            int restartRound,
            int checkpoints) {

        /** Whether one task takes all steps. */
        public boolean areInOneTask() {
            return all.orElse(0) == 1;
        }
    }

    /**
     * A round of a loop.
     *
     * @param number from 1
     * @param most how many there are at most
     */
    public record Round(int number, int most) {}

    /** Whether the job has ended for good. */
    public boolean isTerminal() {
        return state.isTerminal();
    }

    /** From its acceptance to its end; empty while it has not ended. */
    public Optional<Duration> duration() {
        return times.finished().map(end -> Duration.between(times.submitted(), end));
    }

    /** The records in all published parts. */
    public long outputRecords() {
        return parts.stream().mapToLong(OutputPart::records).sum();
    }

    /** The bytes in all published parts. */
    public long outputBytes() {
        return parts.stream().mapToLong(OutputPart::bytes).sum();
    }

    /** The tasks of these stages. */
    public int tasks() {
        return stages.stream().mapToInt(StageProgress::tasks).sum();
    }
}
