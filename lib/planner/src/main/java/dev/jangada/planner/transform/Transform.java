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
     * <p>The collector checks the calling thread, so it is the only output that user code may see. Filters and maps
     * expose no output and call {@code next} directly. Each of them then has its own call site, whose type profile
     * lets the JIT compiler inline the chain.
     *
     * @param next the operator that receives the output
     */
    Operator<Object, Object> createOperator(Operator<Object, Object> next);

    /** Returns whether an output record has the input location of the record that is being processed. */
    default boolean keepsLocation() {
        return true;
    }

    /** Returns whether a chain contains a user-defined operator, which may buffer records and have side effects. */
    static boolean anyUserDefined(List<Transform> transforms) {
        return transforms.stream().anyMatch(UserDefined.class::isInstance);
    }

    /** Keeps the records that satisfy a condition. */
    record Filter(FilterFunction<Object> condition) implements Transform {
        @Override
        public Operator<Object, Object> createOperator(Operator<Object, Object> next) {
            return record -> {
                if (condition.test(record)) {
                    next.accept(record);
                }
            };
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
            return record -> next.accept(requireResult(function.map(record)));
        }

        private static Object requireResult(@Nullable Object result) {
            if (result == null) {
                throw new IllegalArgumentException("a function returned null: to drop a record, use filter or flatMap");
            }
            return result;
        }

        @Override
        public String id() {
            return "map";
        }
    }

    /** Transforms each record into any number of records. */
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
        public boolean keepsLocation() {
            return !(function instanceof Joining);
        }

        @Override
        public String id() {
            return "flat-map";
        }
    }

    /**
     * Marks the function of a {@link FlatMap} that performs a broadcast join. Like the results of any join, its
     * results have no input location.
     */
    interface Joining extends FlatMapFunction<Object, Object> {}

    /** A built-in function whose result depends on values from the job definition. A resumed job must not change them. */
    interface Parameterized extends FlatMapFunction<Object, Object> {
        /** Describes the values. The text is the same in every process. */
        String parameters();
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
     * A built-in operator that keeps state during a task, such as a table of partial aggregates.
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
