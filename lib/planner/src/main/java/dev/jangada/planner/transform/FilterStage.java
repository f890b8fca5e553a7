package dev.jangada.planner.transform;

import dev.jangada.api.function.FilterFunction;
import dev.jangada.api.function.Operator;

/** Passes on the records that satisfy a condition. A template for {@link StageClasses}. */
final class FilterStage implements Operator<Object, Object> {
    private final FilterFunction<Object> function;
    private final Operator<Object, Object> next;

    FilterStage(FilterFunction<Object> function, Operator<Object, Object> next) {
        this.function = function;
        this.next = next;
    }

    @Override
    public void accept(Object record) throws Exception {
        if (function.test(record)) {
            next.accept(record);
        }
    }
}
