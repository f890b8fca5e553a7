package dev.jangada.core.decide;

import dev.jangada.core.EntryPosition;
import dev.jangada.core.InvariantViolation;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Reply;
import dev.jangada.core.state.ClusterState;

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
        Reply reply = switch (command) {
            case Command.AssignAttempt it -> AttemptDecisions.assign(context, it);
            case Command.StartAttempt it -> AttemptDecisions.start(context, it);
            case Command.FailAttempt it -> AttemptDecisions.fail(context, it);
            case Command.TimeOutAttempt it -> AttemptDecisions.timeOut(context, it);
            case Command.ReleaseAttempt it -> AttemptDecisions.release(context, it);
            case Command.RecordTime it -> ClusterDecisions.recordTime(context, it);
            case Command.RecordEvent it -> ClusterDecisions.record(context, it);
            case Command.Revoke it -> ClusterDecisions.revoke(context, it);
            case Command.ChangeAccess it -> AccessDecisions.change(context, it);
            case Command.BeginTerm it -> ClusterDecisions.beginTerm(context, it);
            case Command.RaiseFormat it -> ClusterDecisions.raiseFormat(context, it);
            case Command.BeginIncarnation it -> ClusterDecisions.beginIncarnation(context, it);
            case Command.RequestCommit it -> CommitDecisions.requestCommit(context, it);
            case Command.AddSplits it -> CommitDecisions.addSplits(context, it);
            case Command.CommitAttempt it -> CommitDecisions.commit(context, it);
            case Command.ReportOutputLost it -> FetchFailureDecisions.report(context, it);
            case Command.SubmitJob it -> JobDecisions.submit(context, it);
            case Command.CancelJob it -> JobDecisions.cancel(context, it);
            case Command.SummarizeJob it -> JobDecisions.summarize(context, it);
            case Command.ForgetJob it -> JobDecisions.forget(context, it);
            case Command.ExpireJob it -> JobDecisions.expire(context, it);
            case Command.SetQuota it -> StateQuota.set(context, it);
            case Command.EvictJob it -> StateQuota.evict(context, it);
            case Command.ReclaimDisk it -> DiskDecisions.reclaim(context, it);
            case Command.SetPriority it -> PreemptionDecisions.setPriority(context, it);
            case Command.GiveUpOutputs it -> RecoveryDecisions.giveUp(context, it);
            case Command.ResumeJob it -> ResumeDecisions.resume(context, it);
            case Command.PauseJob it -> SuspensionDecisions.pause(context, it);
            case Command.ReportUpload it -> UploadDecisions.report(context, it);
            case Command.RegisterWorker it -> WorkerDecisions.register(context, it);
            case Command.DrainWorker it -> WorkerDecisions.drain(context, it);
            case Command.ResumeWorker it -> WorkerDecisions.resume(context, it);
            case Command.SuspectWorker it -> WorkerDecisions.suspect(context, it);
            case Command.FenceWorker it -> WorkerDecisions.fence(context, it);
            case Command.RetireWorker it -> WorkerDecisions.retire(context, it);
            case Command.ForgetWorker it -> WorkerDecisions.forget(context, it);
        };
        if (reply instanceof Reply.Refused && !context.events().isEmpty()) {
            throw new InvariantViolation("a refused command emitted events: " + command);
        }
        return new Decision(context.events(), reply);
    }
}
