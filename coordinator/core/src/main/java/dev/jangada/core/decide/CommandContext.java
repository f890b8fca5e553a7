package dev.jangada.core.decide;

import dev.jangada.core.EntryPosition;
import dev.jangada.core.TaskId;
import dev.jangada.core.command.Refusal;
import dev.jangada.core.command.Reply;
import dev.jangada.core.event.Event;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Step;
import java.util.ArrayList;
import java.util.List;

/** The context in which one command is decided: the state, the log position and the events emitted so far. */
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

    /** Returns the log format of this command. A decision that changes between releases must check it. */
    int format() {
        return position.format();
    }

    /** Returns the step that the id of a task names. It must be in the state. */
    Step step(TaskId task) {
        return state.step(task.step()).orElseThrow();
    }

    /** Returns the job of a task. It must be in the state. */
    Job job(TaskId task) {
        return state.job(task.job()).orElseThrow();
    }

    List<Event> events() {
        return events;
    }

    /** Records an event and applies it immediately, so the rest of the decision sees the updated state. */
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
