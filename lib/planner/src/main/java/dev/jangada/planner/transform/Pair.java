package dev.jangada.planner.transform;

import dev.jangada.api.function.PairFlatMapFunction;

/**
 * A key and a value, as they are passed between transforms.
 *
 * @param key the key, which is null only if its type allows that
 * @param value the value. Null may pass from one function to the next; see {@link RequireValueStage}
 */
public record Pair(Object key, Object value) {

    /** Maps each pair to its key. */
    public static final Transform KEYS = new Transform.Map(pair -> ((Pair) pair).key());
    /** Maps each pair to its value. */
    public static final Transform VALUES = new Transform.Map(pair -> ((Pair) pair).value());

    /** Emits each pair unchanged. The step compiler recognizes this function by its identity. */
    public static final PairFlatMapFunction<Object, Object, Object> EMIT = (element, out) -> {
        Pair pair = (Pair) element;
        out.emit(pair.key(), pair.value());
    };
}
