package dev.jangada.core.value;

import dev.jangada.core.AttemptId;
import dev.jangada.core.Blob;
import dev.jangada.core.WorkerRef;
import java.util.Optional;

/**
 * The reason why a job failed or was cancelled.
 *
 * @param kind the category
 * @param attempt the attempt that caused it; empty for a cancellation or a missed deadline
 * @param worker the worker of that attempt
 * @param count the number of failures, losses or rollbacks; 0 for a cancellation or a missed deadline
 * @param message the attempt's error or the reason for the cancellation
 * @param logTail the last output of the attempt
 * @param exception what the attempt threw, in a form that the core does not read; empty if it threw nothing
 */
public record FailureCause(
        Kind kind,
        Optional<AttemptId> attempt,
        Optional<WorkerRef> worker,
        int count,
        String message,
        String logTail,
        Blob exception) {
    /** The category of a failure cause. */
    public enum Kind {
        /** The job was cancelled. */
        CANCELLED,
        /** A task failed in a way that a retry cannot fix. */
        PERMANENT_FAILURE,
        /** A task failed too often. */
        FAILURE_BUDGET_SPENT,
        /** A task's attempts or outputs were lost or released too often. */
        LOSS_BUDGET_SPENT,
        /** The job was rolled back too often, because results of its steps were lost. */
        RESULTS_LOST,
        /** The job exceeded its deadline. */
        DEADLINE_PASSED,
        /** The job was stopped while publishing, and no cleanup determined whether the output is published. */
        OUTCOME_UNKNOWN
    }

    /** Returns the cause of a cancelled job. */
    public static FailureCause cancelled(String reason) {
        return new FailureCause(Kind.CANCELLED, Optional.empty(), Optional.empty(), 0, reason, "", Blob.EMPTY);
    }

    /** Returns the cause of a job that took longer than {@code deadlineMillis}. */
    public static FailureCause deadlinePassed(long deadlineMillis) {
        return new FailureCause(
                Kind.DEADLINE_PASSED,
                Optional.empty(),
                Optional.empty(),
                0,
                "it took longer than its deadline of " + deadlineMillis + " ms",
                "",
                Blob.EMPTY);
    }

    /**
     * Returns this cause with a warning that the output may be published. The warning comes first, because long
     * messages are truncated.
     */
    public FailureCause withUnknownOutcome() {
        String warning = "its output may have been published, or may still be: check it before you use it or run the"
                + " job again. The job was stopped while publishing: ";
        return new FailureCause(Kind.OUTCOME_UNKNOWN, attempt, worker, count, warning + describe(), logTail, exception);
    }

    /**
     * Returns a message that names the attempt, its worker and its error. The text is part of the replicated state and
     * its hash, so changing it requires a new log format.
     */
    public String describe() {
        if (kind == Kind.CANCELLED) {
            return message.isEmpty() ? "cancelled" : "cancelled: " + message;
        }
        if (kind == Kind.DEADLINE_PASSED || kind == Kind.OUTCOME_UNKNOWN) {
            return message;
        }
        String who = attempt.map(AttemptId::toString).orElse("?")
                + worker.map(ref -> " on " + ref).orElse("");
        return switch (kind) {
            case PERMANENT_FAILURE -> who + " failed, and trying again can't help: " + message;
            case FAILURE_BUDGET_SPENT -> "task failed " + count + " times, last as " + who + ": " + message;
            case LOSS_BUDGET_SPENT ->
                "task was lost or given back " + count + " times, last as " + who + ": " + message;
            case RESULTS_LOST ->
                "results of its steps were lost " + count + " times, last that of " + who + ": " + message;
            case CANCELLED, DEADLINE_PASSED, OUTCOME_UNKNOWN -> message;
        };
    }
}
