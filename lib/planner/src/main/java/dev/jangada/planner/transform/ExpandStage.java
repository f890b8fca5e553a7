package dev.jangada.planner.transform;

import dev.jangada.api.function.MapFunction;
import dev.jangada.api.function.Operator;

/** Passes on each element of the {@code Iterable} that a function returns. A template for {@link StageClasses}. */
final class ExpandStage implements Operator<Object, Object> {
    private final MapFunction<Object, Iterable<Object>> function;
    private final Operator<Object, Object> next;

    ExpandStage(MapFunction<Object, Iterable<Object>> function, Operator<Object, Object> next) {
        this.function = function;
        this.next = next;
    }

    @Override
    public void accept(Object record) throws Exception {
        for (Object result : FunctionResults.requireNonNull("flatMap", function.map(record))) {
            next.accept(result);
        }
    }
}
