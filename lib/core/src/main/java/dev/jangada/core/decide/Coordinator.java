package dev.jangada.core.decide;

import dev.jangada.core.EntryPosition;
import dev.jangada.core.InvariantViolation;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Refusal;
import dev.jangada.core.command.Reply;
import dev.jangada.core.state.ClusterState;
import java.util.ArrayList;
import java.util.List;

/**
 * The core of a master: commands in, decisions out. The same commands with the same stamps give the same decisions and
 * the same state everywhere. Not safe for use by several threads: its owner is the thread that applies the log.
 */
public final class Coordinator {
    private final ClusterState state;

    /** Works on {@code state}, and is its only writer from now on. */
    public Coordinator(ClusterState state) {
        this.state = state;
    }

    /** The state after the last command. */
    public ClusterState state() {
        return state;
    }

    /**
     * Decides {@code command} and makes its events part of the state. Time never goes back: a stamp older than the last
     * event counts as the time of that event. Nor does the format: entries that were on their way when it was raised count
     * as later ones.
     *
     * @throws InvariantViolation if the core is broken; the state is not to be used any more
     */
    public Decision apply(EntryPosition position, Command command) {
        long time = Math.max(state.timeMillis(), position.timeMillis());
        int format = Math.max(state.format(), position.format());
        CommandContext context =
                new CommandContext(state, new EntryPosition(position.term(), position.index(), time, format));
        Reply reply = command.accept(new Dispatch(context));
        if (reply instanceof Reply.Refused && !context.events().isEmpty()) {
            throw new InvariantViolation("refused, but not without traces: " + command);
        }
        return new Decision(context.events(), reply);
    }

    /**
     * Refuses a batch that was proposed in another term than the one in which it was committed: its proposer did not lead
     * any more, and decided on what it did not know to be old.
     *
     * @return a refusal for each command
     */
    public List<Reply> refuseStale(EntryPosition position, long proposedTerm, List<Command> commands) {
        Reply refusal = CommandContext.refused(
                Refusal.STALE_TERM,
                "proposed in term " + proposedTerm + " and committed in term " + position.term()
                        + ": ask the leader of now again");
        List<Reply> replies = new ArrayList<>(commands.size());
        for (int i = 0; i < commands.size(); i++) {
            replies.add(refusal);
        }
        return replies;
    }

    /** One place where each kind of command finds who decides it. */
    private record Dispatch(CommandContext context) implements Command.Visitor<Reply> {
        @Override
        public Reply submitJob(Command.SubmitJob command) {
            return JobDecisions.submit(context, command);
        }

        @Override
        public Reply cancelJob(Command.CancelJob command) {
            return JobDecisions.cancel(context, command);
        }

        @Override
        public Reply forgetJob(Command.ForgetJob command) {
            return JobDecisions.forget(context, command);
        }

        @Override
        public Reply registerWorker(Command.RegisterWorker command) {
            return WorkerDecisions.register(context, command);
        }

        @Override
        public Reply drainWorker(Command.DrainWorker command) {
            return WorkerDecisions.drain(context, command);
        }

        @Override
        public Reply resumeWorker(Command.ResumeWorker command) {
            return WorkerDecisions.resume(context, command);
        }

        @Override
        public Reply recordEvent(Command.RecordEvent command) {
            return ClusterDecisions.record(context, command);
        }

        @Override
        public Reply revoke(Command.Revoke command) {
            return ClusterDecisions.revoke(context, command);
        }

        @Override
        public Reply fenceWorker(Command.FenceWorker command) {
            return WorkerDecisions.fence(context, command);
        }

        @Override
        public Reply retireWorker(Command.RetireWorker command) {
            return WorkerDecisions.retire(context, command);
        }

        @Override
        public Reply forgetWorker(Command.ForgetWorker command) {
            return WorkerDecisions.forget(context, command);
        }

        @Override
        public Reply assignAttempt(Command.AssignAttempt command) {
            return AttemptDecisions.assign(context, command);
        }

        @Override
        public Reply startAttempt(Command.StartAttempt command) {
            return AttemptDecisions.start(context, command);
        }

        @Override
        public Reply addSplits(Command.AddSplits command) {
            return CommitDecisions.addSplits(context, command);
        }

        @Override
        public Reply commitAttempt(Command.CommitAttempt command) {
            return CommitDecisions.commit(context, command);
        }

        @Override
        public Reply failAttempt(Command.FailAttempt command) {
            return AttemptDecisions.fail(context, command);
        }

        @Override
        public Reply timeOutAttempt(Command.TimeOutAttempt command) {
            return AttemptDecisions.timeOut(context, command);
        }

        @Override
        public Reply expireJob(Command.ExpireJob command) {
            return JobDecisions.expire(context, command);
        }

        @Override
        public Reply releaseAttempt(Command.ReleaseAttempt command) {
            return AttemptDecisions.release(context, command);
        }

        @Override
        public Reply reportOutputLost(Command.ReportOutputLost command) {
            return FetchFailureDecisions.report(context, command);
        }

        @Override
        public Reply beginTerm(Command.BeginTerm command) {
            return ClusterDecisions.beginTerm(context, command);
        }

        @Override
        public Reply raiseFormat(Command.RaiseFormat command) {
            return ClusterDecisions.raiseFormat(context, command);
        }

        @Override
        public Reply beginIncarnation(Command.BeginIncarnation command) {
            return ClusterDecisions.beginIncarnation(context, command);
        }
    }
}
