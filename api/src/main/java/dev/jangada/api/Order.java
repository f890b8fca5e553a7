package dev.jangada.api;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.MapFunction;

/**
 * Lists the sort keys of {@link DataSet#orderBy} and {@link KeyedDataSet#orderValuesBy}. A later key orders the records
 * whose earlier keys are equal.
 *
 * <pre>{@code
 * visits.orderBy(by -> by.desc(Visit::millis).asc(Visit::user)).writeText();
 * }</pre>
 *
 * <p>A key is compared in the order of its {@link dev.jangada.api.type.Type Type}. An empty {@code Optional}
 * is less than any other. Instances are immutable.
 *
 * @param <T> the record type
 */
public interface Order<T> {

    /**
     * Adds a key that is sorted from the smallest to the largest.
     *
     * @param <C> the class of the key
     * @param key computes the key of a record
     * @return this order, followed by the new key
     * @throws JobDefinitionException if the keys have no type
     */
    <C> Order<T> asc(MapFunction<? super T, ? extends C> key);

    /**
     * Adds a key that is sorted from the largest to the smallest.
     *
     * @param <C> the class of the key
     * @param key computes the key of a record
     * @return this order, followed by the new key
     * @throws JobDefinitionException if the keys have no type
     */
    <C> Order<T> desc(MapFunction<? super T, ? extends C> key);
}
