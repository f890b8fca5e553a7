package dev.jangada.core.decide;

import dev.jangada.core.EntryPosition;
import dev.jangada.core.InvariantViolation;
import dev.jangada.core.TypeSwitch;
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
    /** Routes each command type to the class that decides it. */
    private static final TypeSwitch.Expression<CommandContext, Command, Reply> DECISIONS = new TypeSwitch.Expression<
                    CommandContext, Command, Reply>(Command.class)
            .on(Command.AssignAttempt.class, AttemptDecisions::assign)
            .on(Command.StartAttempt.class, AttemptDecisions::start)
            .on(Command.FailAttempt.class, AttemptDecisions::fail)
            .on(Command.TimeOutAttempt.class, AttemptDecisions::timeOut)
            .on(Command.ReleaseAttempt.class, AttemptDecisions::release)
            .on(Command.RecordTime.class, ClusterDecisions::recordTime)
            .on(Command.RecordEvent.class, ClusterDecisions::record)
            .on(Command.Revoke.class, ClusterDecisions::revoke)
            .on(Command.BeginTerm.class, ClusterDecisions::beginTerm)
            .on(Command.RaiseFormat.class, ClusterDecisions::raiseFormat)
            .on(Command.BeginIncarnation.class, ClusterDecisions::beginIncarnation)
            .on(Command.RequestCommit.class, CommitDecisions::requestCommit)
            .on(Command.AddSplits.class, CommitDecisions::addSplits)
            .on(Command.CommitAttempt.class, CommitDecisions::commit)
            .on(Command.ReportOutputLost.class, FetchFailureDecisions::report)
            .on(Command.SubmitJob.class, JobDecisions::submit)
            .on(Command.CancelJob.class, JobDecisions::cancel)
            .on(Command.SummarizeJob.class, JobDecisions::summarize)
            .on(Command.ForgetJob.class, JobDecisions::forget)
            .on(Command.ExpireJob.class, JobDecisions::expire)
            .on(Command.SetQuota.class, StateQuota::set)
            .on(Command.EvictJob.class, StateQuota::evict)
            .on(Command.SetPriority.class, PreemptionDecisions::setPriority)
            .on(Command.GiveUpOutputs.class, RecoveryDecisions::giveUp)
            .on(Command.ResumeJob.class, ResumeDecisions::resume)
            .on(Command.PauseJob.class, SuspensionDecisions::pause)
            .on(Command.ReportUpload.class, UploadDecisions::report)
            .on(Command.RegisterWorker.class, WorkerDecisions::register)
            .on(Command.DrainWorker.class, WorkerDecisions::drain)
            .on(Command.ResumeWorker.class, WorkerDecisions::resume)
            .on(Command.SuspectWorker.class, WorkerDecisions::suspect)
            .on(Command.FenceWorker.class, WorkerDecisions::fence)
            .on(Command.RetireWorker.class, WorkerDecisions::retire)
            .on(Command.ForgetWorker.class, WorkerDecisions::forget)
            .exhaustive();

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
        Reply reply = DECISIONS.apply(context, command);
        if (reply instanceof Reply.Refused && !context.events().isEmpty()) {
            throw new InvariantViolation("a refused command emitted events: " + command);
        }
        return new Decision(context.events(), reply);
    }
}
