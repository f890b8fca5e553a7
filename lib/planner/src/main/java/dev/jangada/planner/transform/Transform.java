package dev.jangada.planner.transform;

import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Emitter;
import dev.jangada.api.function.FilterFunction;
import dev.jangada.api.function.FlatMapFunction;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.function.PairFlatMapFunction;

/** Describes what is done with one record after the other, before they are grouped or after that. */
public sealed interface Transform {

    /** Keeps what the condition accepts. */
    record Filter(FilterFunction<Object> condition) implements Transform {}

    /** Replaces each record by another one. */
    record Map(MapFunction<Object, Object> function) implements Transform {}

    /** Replaces each record by others. */
    record FlatMap(FlatMapFunction<Object, Object> function) implements Transform {}

    /** The function of a {@link FlatMap} that joins. Its results have no input location, as those of any other join. */
    interface Joining extends FlatMapFunction<Object, Object> {}

    /**
     * Replaces each record by {@link Pair pairs}.
     *
     * @param function the classic map function
     * @param keyType the type of the keys that it emits
     * @param valueType the type of the values
     */
    record ToPairs(PairFlatMapFunction<Object, Object, Object> function, LazyType keyType, LazyType valueType)
            implements Transform {

        /** Takes what the function emits, and puts out pairs. */
        public Emitter<Object, Object> emitter(Collector<Object> out) {
            return new PairObjectEmitter(out, keyType, valueType);
        }
    }
}
