package dev.jangada.core.decide;

import dev.jangada.core.EntryPosition;
import dev.jangada.core.command.Refusal;
import dev.jangada.core.command.Reply;
import dev.jangada.core.event.Event;
import dev.jangada.core.state.ClusterState;
import java.util.ArrayList;
import java.util.List;

/** One command's turn: the state to look at, and the facts made so far. */
final class CommandContext {
    private final ClusterState state;
    private final EntryPosition position;
    private final List<Event> events = new ArrayList<>();

    CommandContext(ClusterState state, EntryPosition position) {
        this.state = state;
        this.position = position;
    }

    ClusterState state() {
        return state;
    }

    EntryPosition position() {
        return position;
    }

    /** What the log means at this command: a decision that changed with a release asks whether its format holds. */
    int format() {
        return position.format();
    }

    List<Event> events() {
        return events;
    }

    /** Makes a fact. It is true at once, so what follows can look at the state after it. */
    void emit(Event event) {
        state.apply(position, event);
        events.add(event);
    }

    static Reply accepted() {
        return new Reply.Accepted();
    }

    static Reply refused(Refusal code, String message) {
        return new Reply.Refused(code, message);
    }
}
