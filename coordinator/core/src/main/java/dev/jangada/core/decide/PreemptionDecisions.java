package dev.jangada.core.decide;

import dev.jangada.core.AttemptId;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Refusal;
import dev.jangada.core.command.Reply;
import dev.jangada.core.event.Event;
import dev.jangada.core.event.RetryReason;
import dev.jangada.core.event.StopCause;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.Job;
import java.util.List;
import java.util.Optional;

/**
 * Decides changes of priority, and the assignments that stop other attempts.
 *
 * <p>One decision stops the old attempt and assigns the new one. With two commands:
 *
 * <ol>
 *   <li>An attempt is stopped for a waiting job.
 *   <li>The leader changes, or the job is paused, before the slot is assigned.
 *   <li>The stopped task gets the slot back, and its work was lost for nothing.
 * </ol>
 */
final class PreemptionDecisions {
    private PreemptionDecisions() {}

    static Reply setPriority(CommandContext context, Command.SetPriority command) {
        return JobDecisions.withJob(context, command.job(), job -> {
            if (job.spec().origin().priority() == command.priority()) {
                return CommandContext.accepted();
            }
            if (job.isEnded()) {
                return CommandContext.refused(
                        Refusal.WRONG_STATE, job + " is " + job.state() + ", so its priority no longer matters");
            }
            context.emit(new Event.PriorityChanged(job.id(), command.priority()));
            return CommandContext.accepted();
        });
    }

    /**
     * Returns a refusal unless {@code waiting} may stop all attempts that the command names. The leader's view may be
     * out of date: an attempt can get the right to commit, and a priority can change, while the command is in flight.
     */
    static Optional<Reply> check(CommandContext context, Job waiting, Command.AssignAttempt command) {
        List<AttemptId> preempted = command.preempted();
        if (preempted.isEmpty()) {
            return Optional.empty();
        }
        if (command.isSpeculative() || preempted.stream().distinct().count() < preempted.size()) {
            return Optional.of(CommandContext.refused(
                    Refusal.INVALID, "only a regular assignment can preempt attempts, and each of them only once"));
        }
        FairShares shares = shares(context);
        for (AttemptId id : preempted) {
            Optional<Attempt> attempt = context.state()
                    .attempt(id)
                    .filter(known -> known.isLive() && known.worker().equals(command.worker()));
            if (attempt.isEmpty()) {
                return Optional.of(
                        CommandContext.refused(Refusal.NOT_LIVE, id + " is not live on " + command.worker()));
            }
            Job holder = context.job(id.task());
            Optional<String> obstacle = shares.mayTake(waiting, holder)
                    ? FairShares.protection(attempt.get(), holder, waiting)
                    : Optional.of(waiting + " has no higher priority, and its user is not below the fair share");
            if (obstacle.isPresent()) {
                return Optional.of(
                        CommandContext.refused(Refusal.WRONG_STATE, id + " cannot be preempted: " + obstacle.get()));
            }
            shares.add(holder, -1);
        }
        return Optional.empty();
    }

    /** Stops the attempts that a checked command names. This spends no budget, so it never fails a job. */
    static void preempt(CommandContext context, Job waiting, Command.AssignAttempt command) {
        for (AttemptId id : command.preempted()) {
            Job holder = context.job(id.task());
            context.emit(new Event.AttemptStopped(
                    id, StopCause.PREEMPTED, shares(context).reason(waiting, holder)));
            if (!holder.task(id.task()).orElseThrow().hasLiveAttempt()) {
                context.emit(new Event.TaskRequeued(
                        id.task(),
                        JobTermination.stateToWaitIn(holder, id.task().kind()),
                        RetryReason.PREEMPTED));
            }
        }
    }

    private static FairShares shares(CommandContext context) {
        return new FairShares(context.state(), job -> job.counts().live());
    }
}
