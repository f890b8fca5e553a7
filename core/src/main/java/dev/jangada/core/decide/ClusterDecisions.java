package dev.jangada.core.decide;

import dev.jangada.core.Command;
import dev.jangada.core.LogFormat;
import dev.jangada.core.Refusal;
import dev.jangada.core.Reply;
import dev.jangada.core.state.Event;
import dev.jangada.core.state.Incarnation;
import dev.jangada.core.state.Limits;
import dev.jangada.core.state.TermRecord;

/** Decides what concerns the masters themselves: terms, and what their log means. */
final class ClusterDecisions {
    private static final int LEADER_LENGTH = 100;

    private ClusterDecisions() {}

    static Reply beginTerm(CommandContext turn, Command.BeginTerm command) {
        long last = 0;
        for (TermRecord term : turn.state().terms()) {
            last = term.term();
        }
        if (turn.stamp().term() <= last) {
            return turn.stamp().term() == last
                    ? CommandContext.accepted()
                    : CommandContext.refused(Refusal.STALE_TERM, "term " + last + " has begun already");
        }
        turn.emit(
                new Event.TermBegan(Limits.cut(command.leader(), LEADER_LENGTH), Math.max(0, command.outageMillis())));
        return CommandContext.accepted();
    }

    /** The entry itself must have that format: a master that does not know it ends at this entry, and not at a later one. */
    static Reply raiseFormat(CommandContext turn, Command.RaiseFormat command) {
        if (command.format() > turn.format()) {
            return CommandContext.refused(
                    Refusal.INVALID,
                    "an entry of format " + turn.format() + " can't raise the format to " + command.format());
        }
        if (command.format() > turn.state().format()) {
            turn.emit(new Event.FormatRaised(command.format()));
        }
        return CommandContext.accepted();
    }

    static Reply beginIncarnation(CommandContext turn, Command.BeginIncarnation command) {
        if (turn.format() < LogFormat.V3) {
            return CommandContext.refused(Refusal.INVALID, "log format " + turn.format() + " knows no incarnations");
        }
        if (!Incarnation.isName(command.name())) {
            return CommandContext.refused(Refusal.INVALID, "no name of an incarnation");
        }
        if (!turn.state().incarnation().isOf(turn.stamp().term())) {
            turn.emit(new Event.IncarnationBegan(command.name()));
        }
        return CommandContext.accepted();
    }

    static Reply record(CommandContext turn, Command.RecordEvent command) {
        if (turn.format() < LogFormat.V7) {
            return notYet("a journal");
        }
        if (turn.format() < command.event().kind().format()) {
            return notYet("an event of kind " + command.event().kind());
        }
        turn.emit(new Event.Recorded(command.event()));
        return CommandContext.accepted();
    }

    static Reply revoke(CommandContext turn, Command.Revoke command) {
        if (turn.format() < LogFormat.V7) {
            return notYet("revoking");
        }
        if (command.subject().isEmpty()
                || command.subject().length() > Limits.SUBJECT_LENGTH
                || command.issuedBeforeMillis() <= 0) {
            return CommandContext.refused(
                    Refusal.INVALID,
                    "revoking needs a time, and a subject of 1 to " + Limits.SUBJECT_LENGTH + " characters");
        }
        long before = turn.state().revokedBefore(command.subject());
        if (before == 0 && turn.state().revokedSubjects() >= Limits.REVOKED_SUBJECTS) {
            return CommandContext.refused(
                    Refusal.LIMIT,
                    Limits.REVOKED_SUBJECTS + " subjects are revoked already: replace the certificate authority");
        }
        if (command.issuedBeforeMillis() > before) {
            turn.emit(new Event.Revoked(command.subject(), command.issuedBeforeMillis()));
        }
        return CommandContext.accepted();
    }

    /** Masters that don't know a command refuse it as invalid; so must all, until none of those is left. */
    static Reply notYet(String what) {
        return CommandContext.refused(Refusal.INVALID, what + " needs a later log format: upgrade all masters first");
    }
}
