package dev.jangada.core.decide;

import dev.jangada.core.command.Reply;
import dev.jangada.core.event.Event;
import java.util.List;

/**
 * The result of applying a command.
 *
 * @param events the events in the order in which they were applied; empty if the command was refused
 * @param reply the response for the command's sender
 */
public record Decision(List<Event> events, Reply reply) {
    public Decision {
        events = List.copyOf(events);
    }
}
