package dev.jangada.planner.check;

import dev.jangada.api.function.BiMapFunction;
import dev.jangada.api.function.Collector;
import dev.jangada.api.function.ReduceFunction;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.function.Values;
import dev.jangada.planner.transform.Erasure;
import dev.jangada.planner.transform.LazyType;
import dev.jangada.planner.transform.PairObjectEmitter;
import java.util.ArrayList;
import java.util.List;

/**
 * A job's function in the form in which checks call it. It is a lambda, so {@link Copies} copies the function with it.
 */
public interface Replay {
    void call(Object first, Object second, Collector<Object> out) throws Exception;

    /** Adapts the function of a join or a group. */
    static Replay of(BiMapFunction<Object, Object, Object> function) {
        return (a, b, out) -> {
            Object result = function.map(a, b);
            (result instanceof List<?> all ? all : List.of(result)).forEach(out::emit);
        };
    }

    /** Adapts a function that emits pairs of the given types. */
    static Replay of(ReduceFunction<Object, Object, Object, Object> function, LazyType keys, LazyType values) {
        return (key, group, out) ->
                function.reduce(key, Erasure.erase(group), new PairObjectEmitter(out, keys, values));
    }

    /** Calls the function with copies of the arguments, and returns copies of its results. */
    default List<Object> results(Object first, Object second, TaskContext location) throws Exception {
        List<Object> results = new ArrayList<>();
        call(argument(first), argument(second), new Collector<>() {
            @Override
            public void emit(Object record) {
                results.add(Copies.copy(record));
            }

            @Override
            public TaskContext context() {
                return location;
            }
        });
        return results;
    }

    private static Object argument(Object value) {
        return value instanceof Sample.Group group
                ? (Values<Object>) Copies.copy(group.read())::iterator
                : Copies.copy(value);
    }
}
