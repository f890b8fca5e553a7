package dev.jangada.engine.column;

import dev.jangada.api.function.FilterFunction;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.internal.codec.GeneratedCode;
import dev.jangada.planner.column.ColumnValue;
import dev.jangada.planner.transform.KnownFunctions;
import dev.jangada.planner.transform.RowFunction;
import dev.jangada.planner.transform.StageClasses;
import java.util.List;

/**
 * Creates the functions that compute objects from the rows of one record class.
 *
 * @param constructor the {@link ColumnVectors#constructor} of that class
 */
record RowFunctions(GeneratedCode constructor, CurrentRow current) {

    RowFunction of(ColumnValue value) {
        if (value instanceof ColumnValue.Column column) {
            return (vectors, row) -> vectors.get(column.index(), row);
        } else if (value instanceof ColumnValue.Constant constant) {
            return (vectors, row) -> constant.value();
        } else if (value instanceof ColumnValue.Computed computed) {
            return call(KnownFunctions.ALWAYS, computed.function());
        }
        List<MapFunction<Object, Object>> copies = ((ColumnValue.Fields) value).functions();
        return call(
                KnownFunctions.ALWAYS,
                copies.stream()
                        .reduce((first, second) -> record -> second.map(first.map(record)))
                        .orElse(KnownFunctions.ITSELF));
    }

    /** Returns a function whose result is null unless a condition holds. */
    RowFunction of(FilterFunction<Object> condition) {
        return call(condition, KnownFunctions.TRUE);
    }

    private RowFunction call(FilterFunction<Object> condition, MapFunction<Object, Object> function) {
        return StageClasses.create(RecordCall.class, constructor, condition, function, current);
    }
}
