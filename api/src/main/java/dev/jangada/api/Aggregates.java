package dev.jangada.api;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.FilterFunction;
import dev.jangada.api.function.MapFunction;

/**
 * Lists the aggregates that {@link DataSet#aggregate} and {@link KeyedDataSet#aggregate} compute in one pass. Each call adds
 * one aggregate, which fills the next component of the result record.
 *
 * <pre>{@code
 * record Summary(String user, long visits, long totalMillis, long slowVisits) {}
 *
 * DataSet<Summary> summaries = visits.keyBy(Visit::user).aggregate(Summary.class, all -> all
 *         .count()
 *         .sum(Visit::millis)
 *         .count().where(visit -> visit.millis() > 1000));
 * }</pre>
 *
 * <p>Results are exact and do not depend on the order of the records. Without records, a count or a sum is 0, and the
 * other aggregates have no value. The job then fails, unless the component is an {@code Optional}.
 *
 * <p>Always omit the parameter {@code type}; see {@link DataSet}. Instances are immutable.
 *
 * @param <T> the record type
 */
@SuppressWarnings("unchecked") // The generic varargs arrays are never written to.
public interface Aggregates<T> {

    /**
     * Counts the records. The component is a {@code long}.
     *
     * @return these aggregates, followed by the new one
     */
    Aggregates<T> count();

    /**
     * Adds numbers. The component is a {@code long} for whole numbers, a {@code double} for floating-point numbers, and a
     * {@code BigDecimal} for decimals. A {@code BigDecimal} also takes a sum of whole numbers, which then cannot overflow.
     *
     * @param <N> the class of the numbers
     * @param number computes the number of a record
     * @param type omit this parameter
     * @return these aggregates, followed by the new one
     */
    <N extends Number> Aggregates<T> sum(MapFunction<? super T, ? extends N> number, N... type);

    /**
     * Computes the arithmetic mean from an exact sum. The component is a {@code double}. For whole numbers and decimals it
     * may also be a {@code BigDecimal}, which is rounded to 34 significant digits.
     *
     * @param <N> the class of the numbers
     * @param number computes the number of a record
     * @param type omit this parameter
     * @return these aggregates, followed by the new one
     */
    <N extends Number> Aggregates<T> average(MapFunction<? super T, ? extends N> number, N... type);

    /**
     * Finds the smallest value in the order of its {@link dev.jangada.api.type.Type Type}. The component has the class of
     * the values.
     *
     * @param <C> the class of the values
     * @param value computes the value of a record
     * @param type omit this parameter
     * @return these aggregates, followed by the new one
     */
    <C> Aggregates<T> min(MapFunction<? super T, ? extends C> value, C... type);

    /**
     * Finds the largest value; see {@link #min}.
     *
     * @param <C> the class of the values
     * @param value computes the value of a record
     * @param type omit this parameter
     * @return these aggregates, followed by the new one
     */
    <C> Aggregates<T> max(MapFunction<? super T, ? extends C> value, C... type);

    /**
     * Restricts the preceding aggregate to some records, like {@code FILTER (WHERE ...)} in SQL. Its function is not called
     * for the others, so this also skips missing values.
     *
     * @param condition returns true for each record that the aggregate includes
     * @return these aggregates, with the last one restricted
     * @throws JobDefinitionException if no aggregate precedes this call
     */
    Aggregates<T> where(FilterFunction<? super T> condition);
}
