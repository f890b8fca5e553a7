package dev.jangada.planner.shuffle;

import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Emitter;
import dev.jangada.api.function.ReduceFunction;
import dev.jangada.planner.transform.LazyType;
import dev.jangada.planner.transform.PairObjectEmitter;

/** Describes how the values of a key are reduced. */
public sealed interface Reduction {

    /** Returns a stable id of the kind of reduction, for the graph fingerprint. */
    String id();

    /** Returns this reduction as a function on decoded objects, for steps that process its results further. */
    ByFunction asFunction(ShuffleSpec spec);

    /** Returns whether every result has the key of its group. */
    boolean preservesKeys();

    /**
     * Aggregates, which tasks compute in a hash table before the shuffle. The type of the shuffled values describes
     * them.
     *
     * @param values the type of the values that are aggregated
     * @param function merges the partial results of a key
     */
    record Aggregate(LazyType values, ByFunction function) implements Reduction {
        @Override
        public boolean preservesKeys() {
            return function.preservesKeys();
        }

        @Override
        public ByFunction asFunction(ShuffleSpec spec) {
            return function;
        }

        @Override
        public String id() {
            return "aggregate";
        }
    }

    /**
     * A reduce function and its output types.
     *
     * @param keyType the output key type, resolved only if the results are encoded directly
     * @param valueType the output value type, resolved only if the results are encoded directly
     * @param function the reduce function
     * @param preservesKeys whether every result has the key of its group
     */
    record ByFunction(
            LazyType keyType,
            LazyType valueType,
            ReduceFunction<Object, Object, Object, Object> function,
            boolean preservesKeys)
            implements Reduction {
        /** Emits every pair unchanged. */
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
        public ByFunction asFunction(ShuffleSpec spec) {
            return this;
        }

        /** Returns an emitter that passes the function's output to {@code out} as pair objects. */
        public Emitter<Object, Object> emitter(Collector<Object> out) {
            return new PairObjectEmitter(out, keyType, valueType);
        }

        @Override
        public String id() {
            return "function";
        }
    }

    /** Passes every pair through. The grouping only partitions and sorts. */
    record Identity() implements Reduction {
        @Override
        public boolean preservesKeys() {
            return true;
        }

        @Override
        public ByFunction asFunction(ShuffleSpec spec) {
            return ByFunction.keyPreserving(
                    LazyType.of(spec.keyType()), LazyType.of(spec.valueType()), ByFunction.IDENTITY);
        }

        @Override
        public String id() {
            return "identity";
        }
    }
}
