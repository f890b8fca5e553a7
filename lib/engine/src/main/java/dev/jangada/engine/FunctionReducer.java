package dev.jangada.engine;

import dev.jangada.api.function.Emitter;
import dev.jangada.api.function.ReduceFunction;
import dev.jangada.api.type.Type;
import dev.jangada.engine.run.GroupCursor;
import dev.jangada.engine.user.TypedValues;

/** Calls a reduce function with the decoded key and values of each group. */
final class FunctionReducer implements GroupReducer {
    private final ReduceFunction<Object, Object, Object, Object> function;
    private final Type.Decoder<Object> keys;
    private final TypedValues values;
    private final Emitter<Object, Object> out;

    FunctionReducer(
            ReduceFunction<Object, Object, Object, Object> function,
            Type.Decoder<Object> keys,
            TypedValues values,
            Emitter<Object, Object> out) {
        this.function = function;
        this.keys = keys;
        this.values = values;
        this.out = out;
    }

    @Override
    public void reduce(GroupCursor groups) throws Exception {
        function.reduce(keys.decode(groups.key(), 0, groups.keyLength()), values.ofGroup(), out);
    }
}
