package dev.jangada.core.decide;

import dev.jangada.core.Limits;
import dev.jangada.core.LogFormat;
import dev.jangada.core.access.Grant;
import dev.jangada.core.access.Grants;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Refusal;
import dev.jangada.core.command.Reply;
import dev.jangada.core.event.Event;
import java.util.List;
import java.util.Optional;

/** Decides the command that gives a right to a user, or takes it away. */
final class AccessDecisions {
    private AccessDecisions() {}

    static Reply change(CommandContext context, Command.ChangeAccess command) {
        if (context.format() < LogFormat.SECOND) {
            return CommandContext.refused(Refusal.INVALID, "log format " + context.format() + " has no grants");
        }
        Grant grant = command.grant();
        Optional<String> problem = grant.problem();
        if (problem.isPresent()) {
            return CommandContext.refused(Refusal.INVALID, problem.get());
        }
        Grants grants = context.state().grants();
        List<Grant> own = grants.of(grant.user());
        if (own.contains(grant) == command.isGiven()) {
            return CommandContext.accepted();
        } else if (command.isGiven()
                && (own.size() >= Limits.GRANTS_PER_USER || grants.all().size() >= Limits.GRANTS)) {
            return CommandContext.refused(
                    Refusal.LIMIT,
                    "a user may have " + Limits.GRANTS_PER_USER + " grants, and a cluster " + Limits.GRANTS
                            + ": replace several grants with one for a directory above them");
        }
        context.emit(new Event.AccessChanged(
                Limits.truncate(command.operator(), Limits.SUBJECT_LENGTH), grant, command.isGiven()));
        return CommandContext.accepted();
    }
}
