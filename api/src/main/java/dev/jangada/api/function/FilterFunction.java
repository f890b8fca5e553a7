package dev.jangada.api.function;

/**
 * Tests a record or value against a condition.
 *
 * @param <T> the input type
 */
@FunctionalInterface
public interface FilterFunction<T> {
    /**
     * Tests one record.
     *
     * @param record the input; a view is valid until this method returns
     * @return whether the record satisfies the condition
     * @throws Exception to fail the attempt
     */
    boolean test(T record) throws Exception;
}
