package dev.jangada.core.decide;

import dev.jangada.core.command.Reply;
import dev.jangada.core.event.Event;
import java.util.List;

/**
 * Holds the result of a command.
 *
 * @param events the facts that it made, in order; they are part of the state already. None if it was refused
 * @param reply for whoever gave the command
 */
public record Decision(List<Event> events, Reply reply) {
    public Decision {
        events = List.copyOf(events);
    }
}
