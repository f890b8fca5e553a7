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
 * The entry point of the replicated state machine. It applies commands to the cluster state and returns decisions.
 *
 * <p>The same commands at the same positions give the same decisions and the same state on every replica. Not
 * thread-safe: only the thread that applies the log may use it.
 */
public final class Coordinator {
    private final ClusterState state;

    /** Creates a coordinator that becomes the only writer of {@code state}. */
    public Coordinator(ClusterState state) {
        this.state = state;
    }

    /** Returns the state after the last command. */
    public ClusterState state() {
        return state;
    }

    /**
     * Decides {@code command} and applies the resulting events to the state.
     *
     * <p>Time and log format never decrease. An entry with an older timestamp gets the time of the last event. An entry
     * that was in flight while the format was raised gets the new format.
     *
     * <p>If an entry were decided in its own format:
     *
     * <ol>
     *   <li>The leader proposes the new format, and then a command in the old format, which is still the agreed one.
     *   <li>The command is decided by the old rules, in a state that already has the new format.
     * </ol>
     *
     * @throws InvariantViolation if the state is inconsistent; it must not be used afterwards
     */
    public Decision apply(EntryPosition position, Command command) {
        long time = Math.max(state.timeMillis(), position.timeMillis());
        int format = Math.max(state.format(), position.format());
        CommandContext context =
                new CommandContext(state, new EntryPosition(position.term(), position.index(), time, format));
        Reply reply = command.accept(new Dispatch(context));
        if (reply instanceof Reply.Refused && !context.events().isEmpty()) {
            throw new InvariantViolation("a refused command emitted events: " + command);
        }
        return new Decision(context.events(), reply);
    }

    /**
     * Refuses a batch that was committed in a later term than it was proposed in. Its proposer had lost the leadership
     * and may have acted on stale state.
     *
     * @return one refusal for each command
     */
    public List<Reply> refuseStale(EntryPosition position, long proposedTerm, List<Command> commands) {
        Reply refusal = CommandContext.refused(
                Refusal.STALE_TERM,
                "proposed in term " + proposedTerm + " but committed in term " + position.term()
                        + ": send the request to the current leader");
        List<Reply> replies = new ArrayList<>(commands.size());
        for (int i = 0; i < commands.size(); i++) {
            replies.add(refusal);
        }
        return replies;
    }

    /** Routes each command type to the class that decides it. */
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
        public Reply summarizeJob(Command.SummarizeJob command) {
            return JobDecisions.summarize(context, command);
        }

        @Override
        public Reply recordTime(Command.RecordTime command) {
            return ClusterDecisions.recordTime(context, command);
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
        public Reply suspectWorker(Command.SuspectWorker command) {
            return WorkerDecisions.suspect(context, command);
        }

        @Override
        public Reply giveUpOutputs(Command.GiveUpOutputs command) {
            return RecoveryDecisions.giveUp(context, command);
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
        public Reply requestCommit(Command.RequestCommit command) {
            return CommitDecisions.requestCommit(context, command);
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
        public Reply pauseJob(Command.PauseJob command) {
            return SuspensionDecisions.pause(context, command);
        }

        @Override
        public Reply setPriority(Command.SetPriority command) {
            return PreemptionDecisions.setPriority(context, command);
        }

        @Override
        public Reply resumeJob(Command.ResumeJob command) {
            return ResumeDecisions.resume(context, command);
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
        public Reply reportUpload(Command.ReportUpload command) {
            return UploadDecisions.report(context, command);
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
