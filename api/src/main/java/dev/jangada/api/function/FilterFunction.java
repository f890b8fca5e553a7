package dev.jangada.api.function;

/**
 * Decides which records stay.
 *
 * @param <T> the record
 */
@FunctionalInterface
public interface FilterFunction<T> {

    /** Whether a record stays. The record is valid until this returns. */
    boolean test(T record) throws Exception;
}
