package dev.jangada.planner.transform;

import dev.jangada.api.function.MapFunction;
import dev.jangada.api.function.Operator;

/** Transforms each record into one record. A template for {@link StageClasses}. */
final class MapRecordsStage implements Operator<Object, Object> {
    private final MapFunction<Object, Object> function;
    private final Operator<Object, Object> next;

    MapRecordsStage(MapFunction<Object, Object> function, Operator<Object, Object> next) {
        this.function = function;
        this.next = next;
    }

    @Override
    public void accept(Object record) throws Exception {
        next.accept(function.map(record));
    }
}
