package dev.jangada.planner.transform;

import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Emitter;
import dev.jangada.api.function.FilterFunction;
import dev.jangada.api.function.FlatMapFunction;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.api.function.TaskContext;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Describes one operation on the records of a task, before or after a shuffle. Each task attempt creates an
 * {@link Operator} from it.
 */
public sealed interface Transform {

    /** Returns a stable id of the kind of transform, for the graph fingerprint. */
    String id();

    /**
     * Creates the operator for one task attempt. The caller must open it with a collector that leads to {@code next}.
     *
     * <p>The collector checks the calling thread, so it is the only output that user code may see. Most operators
     * expose no output and call {@code next} directly. They are created by {@link StageClasses}, so that the JIT
     * compiler can inline the chain.
     *
     * @param next the operator that receives the output
     */
    Operator<Object, Object> createOperator(Operator<Object, Object> next);

    /** Returns whether an output record has the input location of the record that is being processed. */
    default boolean keepsLocation() {
        return true;
    }

    /** Returns whether this transform is certain to emit at most one record for each input record. */
    default boolean emitsAtMostOne() {
        return this instanceof Filter || this instanceof Map || this instanceof MapValues || this instanceof KeyBy;
    }

    /** Returns whether a chain contains a user-defined operator, which may buffer records and have side effects. */
    static boolean anyUserDefined(List<Transform> transforms) {
        return transforms.stream().anyMatch(UserDefined.class::isInstance);
    }

    /** Keeps the records that satisfy a condition. */
    record Filter(FilterFunction<Object> condition) implements Transform {
        @Override
        public Operator<Object, Object> createOperator(Operator<Object, Object> next) {
            return StageClasses.create(FilterStage.class, condition, next);
        }

        @Override
        public String id() {
            return "filter";
        }
    }

    /** Transforms each record into one record. */
    record Map(MapFunction<Object, Object> function) implements Transform {
        @Override
        public Operator<Object, Object> createOperator(Operator<Object, Object> next) {
            return StageClasses.create(MapRecordsStage.class, function, next);
        }

        @Override
        public String id() {
            return "map";
        }
    }

    /** Replaces the value of each {@link Pair}. */
    record MapValues(MapFunction<Object, Object> function) implements Transform {
        @Override
        public Operator<Object, Object> createOperator(Operator<Object, Object> next) {
            return StageClasses.create(MapValuesStage.class, function, next);
        }

        @Override
        public String id() {
            return "map";
        }
    }

    /** Turns each record into a {@link Pair} of its key and itself. */
    record KeyBy(MapFunction<Object, Object> function, LazyType keyType) implements Transform {
        @Override
        public Operator<Object, Object> createOperator(Operator<Object, Object> next) {
            return StageClasses.create(KeyByStage.class, function, keyType, next);
        }

        @Override
        public String id() {
            return "to-pairs";
        }
    }

    /** Transforms each record into the records that a function returns. */
    record Expand(MapFunction<Object, Iterable<Object>> function) implements Transform {
        @Override
        public Operator<Object, Object> createOperator(Operator<Object, Object> next) {
            return StageClasses.create(ExpandStage.class, function, next);
        }

        @Override
        public String id() {
            return "flat-map";
        }
    }

    /** Transforms each record into the records that a function emits. */
    record FlatMap(FlatMapFunction<Object, Object> function) implements Transform {
        @Override
        public Operator<Object, Object> createOperator(Operator<Object, Object> next) {
            return new Operator<>() {
                @SuppressWarnings("NullAway.Init") // Set by open.
                private Collector<Object> out;

                @Override
                public void open(TaskContext context, Collector<Object> collector) {
                    out = collector;
                }

                @Override
                public void accept(Object record) throws Exception {
                    function.map(record, out);
                }
            };
        }

        @Override
        public String id() {
            return "flat-map";
        }
    }

    /**
     * A built-in function whose result depends on values from the job definition. A resumed job must not change them.
     */
    interface Parameterized extends FlatMapFunction<Object, Object> {
        /** Describes the values. The text is the same in every process. */
        String parameters();
    }

    /** Keeps a random sample. */
    record Sample(Sampler sampler, Sampler.Identity identity) implements Transform {
        @Override
        public Operator<Object, Object> createOperator(Operator<Object, Object> next) {
            return sampler.createOperator(identity, next);
        }

        @Override
        public String id() {
            return sampler.id();
        }
    }

    /**
     * Transforms each record into any number of {@link Pair pairs}.
     *
     * @param function the classic map function
     * @param keyType the type of the keys that it emits
     * @param valueType the type of the values that it emits
     */
    record ToPairs(PairFlatMapFunction<Object, Object, Object> function, LazyType keyType, LazyType valueType)
            implements Transform {
        @Override
        public Operator<Object, Object> createOperator(Operator<Object, Object> next) {
            return new Operator<>() {
                @SuppressWarnings("NullAway.Init") // Set by open.
                private Emitter<Object, Object> emitter;

                @Override
                public void open(TaskContext context, Collector<Object> out) {
                    emitter = new PairObjectEmitter(out, keyType, valueType);
                }

                @Override
                public void accept(Object record) throws Exception {
                    function.map(record, emitter);
                }
            };
        }

        @Override
        public String id() {
            return "to-pairs";
        }
    }

    /**
     * Passes the records through an operator from {@code DataSet.transform}.
     *
     * @param factory creates the user's operator
     * @param callSite the call of {@code transform} with its source line, for error messages
     */
    record UserDefined(Supplier<@Nullable Operator<Object, Object>> factory, String callSite) implements Transform {
        @Override
        public Operator<Object, Object> createOperator(Operator<Object, Object> next) {
            return new UserOperator(this);
        }

        /** Returns false, because the operator may emit a record long after it has received it. */
        @Override
        public boolean keepsLocation() {
            return false;
        }

        @Override
        public String id() {
            return "operator";
        }
    }

    /**
     * A built-in operator that keeps state during a task, such as a table of partial aggregates or the hash table of a
     * join. Its results have no input location.
     *
     * @param id a stable id of the operator
     * @param factory creates the operator, given the one that receives its output
     */
    record Stateful(String id, UnaryOperator<Operator<Object, Object>> factory) implements Transform {
        @Override
        public Operator<Object, Object> createOperator(Operator<Object, Object> next) {
            return factory.apply(next);
        }

        @Override
        public boolean keepsLocation() {
            return false;
        }
    }
}
