package dev.jangada.planner.shuffle;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Emitter;
import dev.jangada.api.function.ReduceFunction;
import dev.jangada.api.function.Values;
import dev.jangada.api.type.Type;
import dev.jangada.planner.transform.LazyType;
import dev.jangada.planner.transform.PairObjectEmitter;
import java.util.Iterator;

/** Describes how the values of a key are reduced. */
public sealed interface Reduction {

    /** The same as a function of objects, for jobs that go on with what it gives. */
    ByFunction asFunction(ShuffleSpec stage);

    /** Whether it puts out pairs of the key that it reduces and no others. */
    boolean preservesKeys();

    /** A built-in aggregate; values travel as {@link Type#LONG}. */
    record Aggregate(Aggregator aggregator) implements Reduction {
        @Override
        public boolean preservesKeys() {
            return true;
        }

        @Override
        public ByFunction asFunction(ShuffleSpec stage) {
            return ByFunction.keyPreserving(
                    LazyType.of(stage.keyType()),
                    LazyType.of(Type.LONG),
                    (key, values, out) -> out.emit(key, merged(values)));
        }

        private Long merged(Values<Object> values) {
            Iterator<Object> numbers = values.iterator();
            long result = (Long) numbers.next();
            try {
                while (numbers.hasNext()) {
                    result = aggregator.merge(result, (Long) numbers.next());
                }
            } catch (ArithmeticException e) {
                throw new JobDefinitionException(
                        "its sum leaves the range of a long: add smaller numbers, or numbers of another type", e);
            }
            return result;
        }
    }

    /**
     * The user's function, with the types that it puts out.
     *
     * @param keyType the type of keys, needed if nothing follows
     * @param valueType the type of values, needed if nothing follows
     * @param function the classic reduce function
     * @param preservesKeys whether it gives each result the key that it is called with
     */
    record ByFunction(
            LazyType keyType,
            LazyType valueType,
            ReduceFunction<Object, Object, Object, Object> function,
            boolean preservesKeys)
            implements Reduction {
        /** Puts out every pair as it is. */
        public static final ReduceFunction<Object, Object, Object, Object> IDENTITY = (key, values, out) -> {
            for (Object value : values) {
                out.emit(key, value);
            }
        };

        public static ByFunction keyPreserving(
                LazyType keyType, LazyType valueType, ReduceFunction<Object, Object, Object, Object> function) {
            return new ByFunction(keyType, valueType, function, true);
        }

        @Override
        public ByFunction asFunction(ShuffleSpec stage) {
            return this;
        }

        /** Takes what the function emits, and puts out pairs. */
        public Emitter<Object, Object> emitter(Collector<Object> out) {
            return new PairObjectEmitter(out, keyType, valueType);
        }
    }

    /** Every pair stays as it is. */
    record Identity() implements Reduction {
        @Override
        public boolean preservesKeys() {
            return true;
        }

        @Override
        public ByFunction asFunction(ShuffleSpec stage) {
            return ByFunction.keyPreserving(
                    LazyType.of(stage.keyType()), LazyType.of(stage.valueType()), ByFunction.IDENTITY);
        }
    }
}
