package dev.jangada.core.cause;

import dev.jangada.core.AttemptId;
import dev.jangada.core.Blob;
import java.util.Optional;

/**
 * The reason why a job failed, was cancelled or is held, with the evidence.
 *
 * @param isOutcomeUnknown whether the job was stopped while publishing, and no cleanup has checked its output
 * @param evidence what the attempt that failed has left; histories and the journal do not keep it
 */
public record FailureCause(StopReason reason, boolean isOutcomeUnknown, Optional<Evidence> evidence) {

    /**
     * What a failed attempt has left.
     *
     * @param logTail its last output
     * @param exception what it threw, in a form that the core does not read; empty if it threw nothing
     */
    public record Evidence(String logTail, Blob exception) {}

    /** Returns a cause without evidence. */
    public static FailureCause of(StopReason reason) {
        return new FailureCause(reason, false, Optional.empty());
    }

    /** Returns this cause for a job whose output may be published. */
    public FailureCause withUnknownOutcome() {
        return new FailureCause(reason, true, evidence);
    }

    /** Returns this cause without its evidence. */
    public FailureCause withoutEvidence() {
        return new FailureCause(reason, isOutcomeUnknown, Optional.empty());
    }

    /** Returns the last output of the attempt that failed, or an empty string. */
    public String logTail() {
        return evidence.map(Evidence::logTail).orElse("");
    }

    /** Returns what the attempt that failed has thrown, or an empty blob. */
    public Blob exception() {
        return evidence.map(Evidence::exception).orElse(Blob.EMPTY);
    }

    /** Returns this cause without its evidence and with a shorter error, as histories and the journal keep it. */
    public FailureCause brief() {
        StopReason brief = reason instanceof StopReason.TaskFailed task
                ? new StopReason.TaskFailed(
                        task.limit(),
                        task.attempt(),
                        task.worker(),
                        task.count(),
                        task.cause().brief())
                : reason;
        return new FailureCause(brief, isOutcomeUnknown, Optional.empty());
    }

    /** Returns whether the job was cancelled, and is known to have published nothing. */
    public boolean isCancellation() {
        return reason instanceof StopReason.Cancelled && !isOutcomeUnknown;
    }

    /** Returns the task that failed the job; empty after a cancellation or a missed deadline. */
    public Optional<StopReason.TaskFailed> task() {
        return reason instanceof StopReason.TaskFailed task ? Optional.of(task) : Optional.empty();
    }

    /** Returns the last attempt of the task that failed the job, if one did. */
    public Optional<AttemptId> attempt() {
        return task().map(StopReason.TaskFailed::attempt);
    }
}
