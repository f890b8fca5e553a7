package dev.jangada.api.plan;

import dev.jangada.api.Condition;
import dev.jangada.api.Emitter;
import dev.jangada.api.FlatMapFunction;
import dev.jangada.api.MapFunction;
import dev.jangada.api.Mapper;
import dev.jangada.api.Output;

/** Describes what is done with one record after the other, before they are grouped or after that. */
public sealed interface RecordStep {

    /** Keeps what the condition accepts. */
    record Filter(Condition<Object> condition) implements RecordStep {}

    /** Replaces each record by another one. */
    record Map(Mapper<Object, Object> function) implements RecordStep {}

    /** Replaces each record by others. */
    record FlatMap(FlatMapFunction<Object, Object> function) implements RecordStep {}

    /** The function of a {@link FlatMap} that joins. Its results have no input location, as those of any other join. */
    interface Joining extends FlatMapFunction<Object, Object> {}

    /**
     * Replaces each record by {@link Pair pairs}.
     *
     * @param function the classic map function
     * @param keyType the type of the keys that it emits
     * @param valueType the type of the values
     */
    record ToPairs(MapFunction<Object, Object, Object> function, ElementType keyType, ElementType valueType)
            implements RecordStep {

        /** Takes what the function emits, and puts out pairs. */
        public Emitter<Object, Object> emitter(Output<Object> out) {
            return new PairMaker(out, keyType, valueType);
        }
    }
}
