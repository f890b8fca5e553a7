package dev.jangada.engine;

import dev.jangada.api.function.Operator;
import dev.jangada.api.type.Type;
import dev.jangada.engine.run.GroupCursor;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.planner.aggregate.OneGroup;
import dev.jangada.planner.transform.Pair;
import java.util.List;

/**
 * Merges the partial results of a key where they lie, and decodes the key once. A template for {@link StageClasses}.
 */
final class AggregateReducer implements GroupReducer {
    private final OneGroup state;
    private final Type.Decoder<Object> keys;
    private final Operator<Object, Object> out;
    private final FailureLatch latch;

    AggregateReducer(OneGroup state, Type.Decoder<Object> keys, Operator<Object, Object> out, FailureLatch latch) {
        this.state = state;
        this.keys = keys;
        this.out = out;
        this.latch = latch;
    }

    @Override
    public void reduce(GroupCursor groups) throws Exception {
        RecordCursor pair = groups.record();
        state.clear();
        while (GroupReducer.nextValue(groups, latch)) {
            state.merge(pair.bytes(), pair.valueOffset(), pair.valueLength());
        }
        Object key = state.form(keys.decode(groups.key(), 0, groups.keyLength()));
        Object result = state.finish(key);
        if (state.hasSeveralResults()) {
            for (Object each : (List<?>) result) {
                out.accept(new Pair(key, each));
            }
        } else {
            out.accept(new Pair(key, result));
        }
    }
}
