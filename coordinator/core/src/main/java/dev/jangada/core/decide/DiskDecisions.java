package dev.jangada.core.decide;

import dev.jangada.core.LogFormat;
import dev.jangada.core.cause.FailureCause;
import dev.jangada.core.cause.StopReason;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Refusal;
import dev.jangada.core.command.Reply;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.report.Failure;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.Job;
import java.util.Optional;

/** Decides what happens to a job that fills the disks of the workers, or that finds its storage full. */
final class DiskDecisions {
    private DiskDecisions() {}

    /** A held job keeps its files, so a job that blocks others fails, even if it is paused or held already. */
    static Reply reclaim(CommandContext context, Command.ReclaimDisk command) {
        if (context.format() < LogFormat.SECOND) {
            return CommandContext.refused(Refusal.INVALID, "log format " + context.format() + " cannot reclaim a disk");
        }
        return JobDecisions.withJob(context, command.job(), job -> {
            if (!job.state().isWorking() || (job.isSuspended() && !command.blocksOthers())) {
                return CommandContext.refused(Refusal.WRONG_STATE, job + " does not have to give up its disk space");
            }
            FailureCause cause = FailureCause.of(new StopReason.FilledDisks(command.worker(), command.heldBytes()));
            if (!command.blocksOthers() && SuspensionDecisions.holdsAfterFailure(context, job)) {
                SuspensionDecisions.suspend(context, job, Optional.of(cause));
            } else {
                JobTermination.stop(context, job, JobState.FAILING, cause);
            }
            return CommandContext.accepted();
        });
    }

    /**
     * Returns whether a failure holds its job at once, however young the job is. All tasks write to the same storage,
     * so no retry succeeds before a person has freed some space.
     */
    static boolean holdsForStorage(CommandContext context, Attempt attempt, Failure failure) {
        Job job = context.job(attempt.id().task());
        return context.format() >= LogFormat.SECOND
                && failure.isStorageFull()
                && !job.isSuspended()
                && SuspensionDecisions.canBeHeld(job);
    }
}
