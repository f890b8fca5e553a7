package dev.jangada.core.cause;

import dev.jangada.core.AttemptId;
import dev.jangada.core.Blob;
import java.util.Optional;

/**
 * The reason why a job failed, was cancelled or is held, with the evidence.
 *
 * @param isOutcomeUnknown whether the job was stopped while publishing, and no cleanup has checked its output
 * @param logTail the last output of the attempt that failed; otherwise empty
 * @param exception what that attempt threw, in a form that the core does not read; empty if it threw nothing
 */
public record FailureCause(StopReason reason, boolean isOutcomeUnknown, String logTail, Blob exception) {

    /** Returns a cause without evidence. */
    public static FailureCause of(StopReason reason) {
        return new FailureCause(reason, false, "", Blob.EMPTY);
    }

    /** Returns this cause for a job whose output may be published. */
    public FailureCause withUnknownOutcome() {
        return new FailureCause(reason, true, logTail, exception);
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
        return new FailureCause(brief, isOutcomeUnknown, "", Blob.EMPTY);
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
