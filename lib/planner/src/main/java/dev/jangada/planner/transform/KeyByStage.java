package dev.jangada.planner.transform;

import dev.jangada.api.function.MapFunction;
import dev.jangada.api.function.Operator;

/** Pairs each record with its key. A template for {@link StageClasses}. */
final class KeyByStage implements Operator<Object, Object> {
    private final MapFunction<Object, Object> function;
    private final LazyType keyType;
    private final Operator<Object, Object> next;
    private boolean acceptsNull;

    KeyByStage(MapFunction<Object, Object> function, LazyType keyType, Operator<Object, Object> next) {
        this.keyType = keyType;
        this.function = function;
        this.next = next;
    }

    @Override
    public void accept(Object record) throws Exception {
        Object key = function.map(record);
        if (key == null && !acceptsNull) {
            acceptsNull = keyType.acceptsNull();
            if (!acceptsNull) {
                throw FunctionResults.nullKey();
            }
        }
        next.accept(new Pair(key, record));
    }
}
