package dev.jangada.planner.transform;

import dev.jangada.api.function.MapFunction;
import dev.jangada.api.function.Operator;

/** Pairs each record with its key. A template for {@link StageClasses}. */
final class KeyByStage implements Operator<Object, Object> {
    private final MapFunction<Object, Object> function;
    private final Operator<Object, Object> next;

    KeyByStage(MapFunction<Object, Object> function, Operator<Object, Object> next) {
        this.function = function;
        this.next = next;
    }

    @Override
    public void accept(Object record) throws Exception {
        next.accept(new Pair(FunctionResults.requireNonNull("key", function.map(record)), record));
    }
}
