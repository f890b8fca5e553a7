package dev.jangada.api.function;

import java.io.Serializable;

/**
 * Transforms each input record into one output record.
 *
 * <p>A function is never serialized, so it may capture any object. The interface extends {@link Serializable} only
 * because the compiler then records the class of a lambda's result.
 *
 * @param <T> the input type
 * @param <R> the result type
 */
@FunctionalInterface
public interface MapFunction<T, R> extends Serializable {
    /**
     * Transforms one record or value.
     *
     * @param record the input. If it is a view, the result may be or contain a part of that view
     * @return the result. It may be null as a key or a sort key, or if the next function removes it
     * @throws Exception to fail the attempt
     */
    R map(T record) throws Exception;
}
