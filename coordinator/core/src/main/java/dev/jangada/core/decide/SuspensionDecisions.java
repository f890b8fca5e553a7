package dev.jangada.core.decide;

import dev.jangada.core.JobId;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.cause.FailureCause;
import dev.jangada.core.cause.ResumeAnswer;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Refusal;
import dev.jangada.core.command.Reply;
import dev.jangada.core.event.Event;
import dev.jangada.core.event.RetryReason;
import dev.jangada.core.event.StopCause;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.spec.HoldPolicy;
import dev.jangada.core.spec.JobOrigin;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.StoredOutputs;
import java.util.Optional;
import java.util.function.Function;

/**
 * Decides when a job is paused, and when it is held after a failure.
 *
 * <p>A suspended job has no live attempts and gets no new ones. Its steps stay in their states, so outputs are stored,
 * lost and released by the same rules as in a running job.
 */
final class SuspensionDecisions {
    private SuspensionDecisions() {}

    static Reply pause(CommandContext context, Command.PauseJob command) {
        return withOpenJob(context, command.job(), "paused", job -> {
            pause(context, job);
            return CommandContext.accepted();
        });
    }

    /** Pauses a job, or withdraws its request to resume. Only a recovery pauses a job that is publishing. */
    static void pause(CommandContext context, Job job) {
        if (job.resume().pending().isPresent()) {
            stopAttempts(context, job);
            context.emit(new Event.ResumeRefused(job.id(), new ResumeAnswer.Withdrawn()));
        } else if (!job.isSuspended()) {
            suspend(context, job, Optional.empty());
        }
    }

    /** Applies {@code then} to a job that still has a step to run or is paused. Otherwise returns a refusal. */
    static Reply withOpenJob(CommandContext context, JobId id, String action, Function<Job, Reply> then) {
        return JobDecisions.withJob(
                context,
                id,
                job -> job.state().isWorking() || job.isSuspended() ? then.apply(job) : tooLate(job, action));
    }

    private static Reply tooLate(Job job, String action) {
        String advice = job.failureCause().isEmpty()
                ? ""
                : ": its results are not kept, so run it again; --hold-after and --hold-for determine whether and"
                        + " how long a failed job is held";
        return CommandContext.refused(
                Refusal.WRONG_STATE, job + " is " + job.state() + " and cannot be " + action + advice);
    }

    /** Returns whether the failure of a task holds its job. */
    static boolean holdsAfterFailure(CommandContext context, Job job) {
        HoldPolicy policy = job.spec().options().hold();
        return canBeHeld(job) && context.position().timeMillis() - job.startedMillis() >= policy.afterMillis();
    }

    /** A job without output has no place for its results. */
    static boolean canBeHeld(Job job) {
        return job.state().isWorking()
                && StoredOutputs.isPossible(job.firstStep())
                && job.spec().options().hold().forMillis() > 0;
    }

    /**
     * Holds a job after {@code failure}, or pauses it if there is none.
     *
     * <p>All attempts are stopped. If they could finish, a paused job could still fail or publish, and the pause would
     * take as long as the longest task.
     */
    static void suspend(CommandContext context, Job job, Optional<FailureCause> failure) {
        stopAttempts(context, job);
        RecoveryDecisions.releaseUndone(context, job);
        context.emit(new Event.JobSuspended(job.id(), failure));
    }

    private static void stopAttempts(CommandContext context, Job job) {
        JobTermination.requeueRunning(
                context, job, StopCause.JOB_SUSPENDED, RetryReason.JOB_SUSPENDED, new Cause.JobSuspended());
    }

    /** Returns whether a new job may take the output of {@code other}. That needs the right to cancel it. */
    static boolean isReplaceable(Job other, JobOrigin by) {
        return other.resume().heldFailure().isPresent()
                && other.resume().pending().isEmpty()
                && (by.isOperator()
                        || by.submitter().equals(other.spec().origin().submitter()));
    }

    /** Lets a held job fail with its original cause, which removes its files. */
    static void endHold(CommandContext context, Job job) {
        JobTermination.stop(
                context, job, JobState.FAILING, job.resume().heldFailure().orElseThrow());
    }
}
