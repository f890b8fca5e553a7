package dev.jangada.core.value;

import dev.jangada.core.AttemptId;
import dev.jangada.core.WorkerRef;
import java.util.Optional;

/**
 * Holds the cause for which a job does not succeed.
 *
 * @param kind what decided it
 * @param attempt the attempt that decided it; empty for a job that was cancelled or is late
 * @param worker where that attempt ran
 * @param count how often the task failed, or was lost, or results were; 0 for a job that was cancelled or is late
 * @param message what the canceller or the attempt said
 * @param logTail the last lines that the attempt printed
 */
public record FailureCause(
        Kind kind, Optional<AttemptId> attempt, Optional<WorkerRef> worker, int count, String message, String logTail) {
    /** Names the kind of cause. */
    public enum Kind {
        /** Somebody cancelled it. */
        CANCELLED,
        /** A failure that no other attempt can mend. */
        PERMANENT_FAILURE,
        /** A task failed too often. */
        FAILURE_BUDGET_SPENT,
        /** A task, or the output of one, was lost or given back too often. */
        LOSS_BUDGET_SPENT,
        /** Results of its steps were lost too often, and each time it had to begin anew. */
        RESULTS_LOST,
        /** It took longer than its deadline. */
        DEADLINE_PASSED,
        /** It was stopped while it published, and no cleanup found out whether the output is published. */
        OUTCOME_UNKNOWN
    }

    /** A verdict of somebody who cancels. */
    public static FailureCause cancelled(String reason) {
        return new FailureCause(Kind.CANCELLED, Optional.empty(), Optional.empty(), 0, reason, "");
    }

    /** A verdict about a job that took longer than {@code deadlineMillis}. */
    public static FailureCause deadlinePassed(long deadlineMillis) {
        return new FailureCause(
                Kind.DEADLINE_PASSED,
                Optional.empty(),
                Optional.empty(),
                0,
                "it took longer than its deadline of " + deadlineMillis + " ms",
                "");
    }

    /** This cause, for a job whose output may be published. The warning comes first, because long texts are cut. */
    public FailureCause withUnknownOutcome() {
        String warning = "its output may have been published, or may still be: check it before you use it or run the"
                + " job again. The job was stopped while publishing: ";
        return new FailureCause(Kind.OUTCOME_UNKNOWN, attempt, worker, count, warning + describe(), logTail);
    }

    /** For people; names the attempt, its worker and what it said. */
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
