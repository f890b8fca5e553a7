package dev.jangada.engine.column;

import dev.jangada.api.function.FilterFunction;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.internal.codec.ColumnVectors;
import dev.jangada.api.internal.codec.GeneratedCode;
import dev.jangada.planner.transform.RowFunction;
import dev.jangada.planner.transform.StageClasses;
import org.jspecify.annotations.Nullable;

/**
 * Calls a function for the record of a row, if that satisfies a condition. The record is not allocated unless it is the
 * result. A template for {@link StageClasses}.
 */
final class RecordCall implements RowFunction {
    private final GeneratedCode constructor;
    private final FilterFunction<Object> condition;
    private final MapFunction<Object, Object> function;
    private final CurrentRow current;

    RecordCall(
            GeneratedCode constructor,
            FilterFunction<Object> condition,
            MapFunction<Object, Object> function,
            CurrentRow current) {
        this.constructor = constructor;
        this.condition = condition;
        this.function = function;
        this.current = current;
    }

    @Override
    public @Nullable Object at(ColumnVectors vectors, int row) throws Exception {
        current.builtRecords++;
        Object record = constructor.call(vectors, null, row);
        return condition.test(record) ? function.map(record) : null;
    }
}
