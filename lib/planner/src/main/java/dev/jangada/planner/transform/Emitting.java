package dev.jangada.planner.transform;

import dev.jangada.api.function.Emitter;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.PairFlatMapFunction;

/** The last operator before a shuffle. */
public interface Emitting extends Operator<Object, Object> {
    /** Returns the function that gets each record. */
    PairFlatMapFunction<Object, Object, Object> function();

    /** Returns what the function emits to. */
    Emitter<Object, Object> emitter();
}
