package dev.jangada.core.decide;

import dev.jangada.core.Generations;
import dev.jangada.core.Limits;
import dev.jangada.core.LogFormat;
import dev.jangada.core.cluster.DateOffsets;
import dev.jangada.core.cluster.Incarnation;
import dev.jangada.core.cluster.TermRecord;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Refusal;
import dev.jangada.core.command.Reply;
import dev.jangada.core.event.Event;
import dev.jangada.core.journal.EventKind;
import java.util.List;

/**
 * Validates the commands that concern the whole cluster, and emits their events. These commands begin a Raft term,
 * raise the log format, name a new incarnation of the cluster, record the time, add an entry to the event journal, or
 * revoke certificates.
 */
final class ClusterDecisions {
    private static final int LEADER_LENGTH = 100;

    private ClusterDecisions() {}

    static Reply beginTerm(CommandContext context, Command.BeginTerm command) {
        long last = 0;
        for (TermRecord term : context.state().terms()) {
            last = term.term();
        }
        if (context.position().term() <= last) {
            return context.position().term() == last
                    ? CommandContext.accepted()
                    : CommandContext.refused(Refusal.STALE_TERM, "term " + last + " has already begun");
        }
        context.emit(new Event.TermBegan(
                Limits.truncate(command.leader(), LEADER_LENGTH), Math.max(0, command.outageMillis())));
        return CommandContext.accepted();
    }

    /**
     * The entry itself must be written in the new format, so that a master without support for it stops at this entry.
     *
     * <p>Otherwise such a master would apply the entry, and record in its state a format whose rules it does not have.
     */
    static Reply raiseFormat(CommandContext context, Command.RaiseFormat command) {
        if (command.format() > context.format()) {
            return CommandContext.refused(
                    Refusal.INVALID,
                    "an entry of format " + context.format() + " cannot raise the format to " + command.format());
        }
        if (command.format() > context.state().format()) {
            context.emit(new Event.FormatRaised(command.format()));
        }
        return CommandContext.accepted();
    }

    /**
     * Names the incarnation of the cluster, unless it has a current one. Without incarnations:
     *
     * <ol>
     *   <li>A cluster is bootstrapped again, so job ids are used again.
     *   <li>The new job-1 finds the manifest of the old job-1 at its output path.
     *   <li>It takes the manifest for its own, and reports success without publishing.
     * </ol>
     *
     * <p>Any job that is unfinished by then has survived a recovery, and is paused. It may have finished or been
     * cancelled in the entries that were lost, so only the operator can tell whether it should run.
     */
    static Reply beginIncarnation(CommandContext context, Command.BeginIncarnation command) {
        if (!Incarnation.isValidName(command.name())) {
            return CommandContext.refused(
                    Refusal.INVALID, "an incarnation name must have 1 to 32 lower-case letters or digits");
        }
        if (!context.state().incarnation().isCurrentIn(context.position().term())) {
            boolean isRecovery = Generations.of(context.position().term()) > 0;
            context.emit(
                    new Event.IncarnationBegan(context.state().incarnation().successor(command.name())));
            if (isRecovery) {
                List.copyOf(context.state().liveJobs()).stream()
                        .filter(job -> job.state().canBeStopped())
                        .forEach(job -> SuspensionDecisions.pause(context, job));
            }
        }
        return CommandContext.accepted();
    }

    static Reply recordTime(CommandContext context, Command.RecordTime command) {
        List<DateOffsets.Change> changes = context.state().dates().changes();
        long earliest = changes.get(changes.size() - 1).sinceMillis();
        long since = Math.max(
                earliest, Math.min(command.sinceMillis(), context.position().timeMillis()));
        context.emit(new Event.TimeRecorded(command.dateOffsetMillis(), since));
        return CommandContext.accepted();
    }

    static Reply record(CommandContext context, Command.RecordEvent command) {
        if (command.observation().kind() == EventKind.NO_LEADER && context.format() < LogFormat.SECOND) {
            // A master of the first release cannot decode it, and refuses it too.
            return CommandContext.refused(Refusal.INVALID, "an outage is recorded only from log format 2 on");
        }
        context.emit(new Event.EventRecorded(command.observation()));
        return CommandContext.accepted();
    }

    /**
     * Revokes the certificates of a subject that were issued before a time. That time never decreases. Otherwise:
     *
     * <ol>
     *   <li>An operator revokes the certificates issued before 12:00.
     *   <li>A delayed request with the time 11:00 is applied, and a certificate from 11:30 is valid again.
     * </ol>
     */
    static Reply revoke(CommandContext context, Command.Revoke command) {
        if (command.subject().isEmpty()
                || command.subject().length() > Limits.SUBJECT_LENGTH
                || command.issuedBeforeMillis() <= 0) {
            return CommandContext.refused(
                    Refusal.INVALID,
                    "a revocation needs a time and a subject of 1 to " + Limits.SUBJECT_LENGTH + " characters");
        }
        long before = context.state().revokedBefore(command.subject());
        if (before == 0 && context.state().revokedSubjects() >= Limits.REVOKED_SUBJECTS) {
            return CommandContext.refused(
                    Refusal.LIMIT,
                    Limits.REVOKED_SUBJECTS
                            + " subjects are already revoked, which is the limit: replace the certificate authority");
        }
        if (command.issuedBeforeMillis() > before) {
            context.emit(new Event.Revoked(command.subject(), command.issuedBeforeMillis()));
        }
        return CommandContext.accepted();
    }
}
