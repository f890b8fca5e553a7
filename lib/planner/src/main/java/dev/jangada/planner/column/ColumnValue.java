package dev.jangada.planner.column;

import dev.jangada.api.function.MapFunction;
import dev.jangada.planner.transform.KnownFunctions;
import dev.jangada.usercode.component.ComponentUse;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What a key or a value is, in terms of the columns of the row that it comes from. */
public sealed interface ColumnValue {

    /** Returns one bit for each column that it depends on. */
    long columns();

    /** Returns whether it may be null, or may fail. */
    default boolean mayBeNull() {
        return this instanceof Computed
                || (this instanceof Column column && !column.type().isPrimitive());
    }

    /** The value of one column. */
    record Column(int index, Class<?> type) implements ColumnValue {
        @Override
        public long columns() {
            return 1L << index;
        }
    }

    /** The same value for each row. */
    record Constant(Object value) implements ColumnValue {
        @Override
        public long columns() {
            return 0;
        }
    }

    /**
     * A plain record whose components are columns.
     *
     * @param functions turn the record of the row into this one, in order
     */
    record Fields(Class<?> record, List<Column> components, List<MapFunction<Object, Object>> functions)
            implements ColumnValue {
        @Override
        public long columns() {
            return columns(-1);
        }

        /** Returns the columns of some components, which have one bit each. */
        long columns(long wanted) {
            return IntStream.range(0, components.size())
                    .filter(i -> (wanted >>> i & 1) != 0)
                    .mapToLong(i -> components.get(i).columns())
                    .reduce(0, (a, b) -> a | b);
        }

        private Optional<ColumnValue> result(MapFunction<Object, Object> function, ComponentUse use) {
            if (use.copy().isEmpty()) {
                return functions.isEmpty() ? Optional.of(new Computed(function, use.components())) : Optional.empty();
            }
            List<Column> copied =
                    use.copy().get().components().stream().map(components::get).toList();
            List<MapFunction<Object, Object>> longer =
                    Stream.concat(functions.stream(), Stream.of(function)).toList();
            return Optional.of(use.copy()
                    .get()
                    .record()
                    .<ColumnValue>map(result -> new Fields(result, copied, longer))
                    .orElse(copied.get(0)));
        }
    }

    /** The result of a pure function of the row's record. It may fail, so it is computed even if it is not used. */
    record Computed(MapFunction<Object, Object> function, long columns) implements ColumnValue {}

    /** Returns the record of the row. */
    static Fields row(Class<?> record) {
        RecordComponent[] declared = record.getRecordComponents();
        return new Fields(
                record,
                IntStream.range(0, declared.length)
                        .mapToObj(i -> new Column(i, declared[i].getType()))
                        .toList(),
                List.of());
    }

    /** Returns the result of a function for this value, if it is understood. */
    default Optional<ColumnValue> then(MapFunction<Object, Object> function) {
        if (function == KnownFunctions.ITSELF) {
            return Optional.of(this);
        } else if (function instanceof KnownFunctions.Constant constant && !(this instanceof Computed)) {
            return Optional.of(new Constant(constant.value()));
        } else if (function instanceof KnownFunctions.Converted converted && this instanceof Fields fields) {
            return then(converted.source())
                    .filter(source -> fields.functions().isEmpty())
                    .map(source -> new Computed(function, source.columns()));
        }
        return this instanceof Fields fields
                ? ComponentUse.of(function, 0, fields.record())
                        .filter(ComponentUse::isPure)
                        .flatMap(use -> fields.result(function, use))
                : Optional.empty();
    }

    /** Returns the columns that a function needs if this is one of its arguments. It may be any function. */
    default long columnsFor(Object function, int parameter) {
        if (function instanceof KnownFunctions.Constant || function == KnownFunctions.ALWAYS) {
            return this instanceof Fields ? 0 : columns();
        }
        return this instanceof Fields fields
                ? fields.columns(ComponentUse.of(function, parameter, fields.record())
                        .map(ComponentUse::components)
                        .orElse(-1L))
                : columns();
    }
}
