package dev.jangada.planner.transform;

import dev.jangada.api.function.FilterFunction;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.planner.types.MissingValues;

/** The planner's own trivial functions. It recognizes them later, by their identity or their class. */
public final class KnownFunctions {
    public static final MapFunction<Object, Object> ITSELF = value -> value;

    /** Returns its argument, and refuses null. */
    public static final MapFunction<Object, Object> REQUIRED = FunctionResults::requireRecord;

    public static final MapFunction<Object, Object> TRUE = new Constant(true);
    public static final FilterFunction<Object> ALWAYS = record -> true;

    /** Emits each record as a key, with the value 1. */
    public static final PairFlatMapFunction<Object, Object, Object> COUNT_ONCE = (record, out) -> out.emit(record, 1);

    /** Keeps the pairs whose key can match in a join. */
    public static final FilterFunction<Object> HAS_KEY = pair -> !MissingValues.isIn(((Pair) pair).key());

    private KnownFunctions() {}

    /** Applies a pure function of the planner to the result of another function. */
    public record Converted(MapFunction<Object, Object> source, MapFunction<Object, Object> conversion)
            implements MapFunction<Object, Object> {
        @Override
        public Object map(Object record) throws Exception {
            return conversion.map(source.map(record));
        }
    }

    /** Ignores its argument. */
    public record Constant(Object value) implements MapFunction<Object, Object> {
        @Override
        public Object map(Object record) {
            return value;
        }
    }
}
