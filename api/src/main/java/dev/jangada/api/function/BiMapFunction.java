package dev.jangada.api.function;

import java.io.Serializable;

/**
 * Computes one result from two arguments, such as a key and a value, or two joined values.
 *
 * <p>A function is never serialized, so it may capture any object. The interface extends {@link Serializable} only
 * because the compiler then records the class of a lambda's result.
 *
 * @param <A> the type of the first argument
 * @param <B> the type of the second argument
 * @param <R> the result type
 */
@FunctionalInterface
public interface BiMapFunction<A, B, R> extends Serializable {
    /**
     * Computes the result. If an argument is a view, the result may be or contain a part of that view.
     *
     * @param first the first argument
     * @param second the second argument
     * @return the result, never null
     * @throws Exception to fail the attempt
     */
    R map(A first, B second) throws Exception;
}
