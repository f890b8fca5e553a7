package dev.jangada.api.function;

/**
 * Transforms each input record into one output record.
 *
 * @param <T> the input type
 * @param <R> the result type
 */
@FunctionalInterface
public interface MapFunction<T, R> {
    /**
     * Transforms one record or value.
     *
     * @param record the input. If it is a view, the result may be or contain a part of that view
     * @return the result, never null
     * @throws Exception to fail the attempt
     */
    R map(T record) throws Exception;
}
