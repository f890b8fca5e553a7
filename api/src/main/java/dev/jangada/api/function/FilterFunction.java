package dev.jangada.api.function;

import java.io.Serializable;

/**
 * Tests a record or value against a condition.
 *
 * <p>A function is never serialized, so it may capture any object. The interface extends {@link Serializable} only
 * because the compiler then records which method a lambda runs.
 *
 * @param <T> the input type
 */
@FunctionalInterface
public interface FilterFunction<T> extends Serializable {
    /**
     * Tests one record.
     *
     * @param record the input; a view is valid until this method returns
     * @return whether the record satisfies the condition
     * @throws Exception to fail the attempt
     */
    boolean test(T record) throws Exception;
}
