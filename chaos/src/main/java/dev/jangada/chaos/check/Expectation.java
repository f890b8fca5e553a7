package dev.jangada.chaos.check;

import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/**
 * The expected outcome of a job.
 *
 * @param ends the acceptable final states
 * @param output the check for the output of a successful job; empty if the output is not checked
 */
public record Expectation(Set<JobState> ends, Optional<OutputCheck> output) {
    /** Verifies a job's output. */
    @FunctionalInterface
    public interface OutputCheck {
        /** Returns a description of the error in the output directory, or empty if the output is correct. */
        Optional<String> problem(Path output);
    }

    /** Copies the set. */
    public Expectation {
        ends = Set.copyOf(ends);
    }

    /** Expects the job to succeed with an output that passes the check. */
    public static Expectation success(OutputCheck output) {
        return new Expectation(Set.of(JobState.SUCCEEDED), Optional.of(output));
    }

    /** Expects the job to fail. */
    public static Expectation failure() {
        return new Expectation(Set.of(JobState.FAILED), Optional.empty());
    }

    /** Expects the job to be cancelled, or to succeed if the cancellation comes too late. */
    public static Expectation cancelled() {
        return new Expectation(Set.of(JobState.CANCELLED, JobState.SUCCEEDED), Optional.empty());
    }

    /** Accepts any final state. */
    public static Expectation anyEnd() {
        return new Expectation(Set.of(JobState.SUCCEEDED, JobState.FAILED, JobState.CANCELLED), Optional.empty());
    }

    /** Returns a message if the job's final state is not an expected one. */
    Optional<String> problemWithEnd(JobStatus end) {
        return ends.contains(end.state())
                ? Optional.empty()
                : Optional.of("it is " + end.state() + ", but was expected to be one of " + ends + ": " + end.reason());
    }
}
