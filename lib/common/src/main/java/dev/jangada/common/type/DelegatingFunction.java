package dev.jangada.common.type;

import dev.jangada.api.function.BiMapFunction;

/**
 * Wraps a user's function in a library, so that the planner still finds the class of its result.
 *
 * @param original the user's function
 * @param call calls that function
 */
public record DelegatingFunction<A, B, R>(BiMapFunction<?, ?, ? extends R> original, BiMapFunction<A, B, R> call)
        implements BiMapFunction<A, B, R> {
    @Override
    public R map(A first, B second) throws Exception {
        return call.map(first, second);
    }
}
