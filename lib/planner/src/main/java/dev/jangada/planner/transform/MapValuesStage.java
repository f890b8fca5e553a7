package dev.jangada.planner.transform;

import dev.jangada.api.function.MapFunction;
import dev.jangada.api.function.Operator;

/** Replaces the value of each pair. A template for {@link StageClasses}. */
final class MapValuesStage implements Operator<Object, Object> {
    private final MapFunction<Object, Object> function;
    private final Operator<Object, Object> next;

    MapValuesStage(MapFunction<Object, Object> function, Operator<Object, Object> next) {
        this.function = function;
        this.next = next;
    }

    @Override
    public void accept(Object record) throws Exception {
        Pair pair = (Pair) record;
        next.accept(new Pair(pair.key(), function.map(pair.value())));
    }
}
