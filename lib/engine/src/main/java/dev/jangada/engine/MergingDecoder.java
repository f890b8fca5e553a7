package dev.jangada.engine;

import dev.jangada.api.type.Type;
import dev.jangada.engine.run.GroupCursor;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.aggregate.OneGroup;
import dev.jangada.planner.transform.Throwables;
import java.io.IOException;

/**
 * Presents all partial results of a key as one value, for a reduce task that also joins. They are merged where they
 * lie, and the values of the other side stay in the cursor. Owned by the task's thread.
 */
final class MergingDecoder implements Type.Decoder<Object> {
    private final OneGroup state;
    private final GroupCursor groups;
    private final FailureLatch latch;

    MergingDecoder(OneGroup state, GroupCursor groups, FailureLatch latch) {
        this.state = state;
        this.groups = groups;
        this.latch = latch;
    }

    /** Takes the cursor's current value, and all further ones of its side. The result is valid until the next key. */
    @Override
    public Object decode(byte[] bytes, int offset, int length) {
        RecordCursor pair = groups.record();
        boolean side = pair.isFromFirst();
        state.clear();
        merge(bytes, offset, length);
        while (nextValueOf(side)) {
            merge(pair.bytes(), pair.valueOffset(), pair.valueLength());
        }
        return state;
    }

    private boolean nextValueOf(boolean side) {
        try {
            return groups.hasNextValue() && groups.record().isFromFirst() == side && groups.nextValue();
        } catch (IOException e) {
            throw latch.record(e);
        } catch (TaskException e) {
            throw latch.record(e);
        }
    }

    private void merge(byte[] bytes, int offset, int length) {
        try {
            state.merge(bytes, offset, length);
        } catch (Exception e) {
            throw Throwables.rethrow(e);
        }
    }
}
