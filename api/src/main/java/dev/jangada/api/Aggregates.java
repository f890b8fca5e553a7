package dev.jangada.api;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.AggregateFunction;
import dev.jangada.api.function.FilterFunction;
import dev.jangada.api.function.MapFunction;

/**
 * Lists the aggregates that {@link DataSet#aggregate} and {@link KeyedDataSet#aggregate} compute together. Each call
 * adds one aggregate, which fills the next component of the result record.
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
 * <p>Results are exact and do not depend on the order of the records. As in SQL, a function may return an
 * {@code Optional}, and an empty one is skipped. Without values, a count is 0, and the other aggregates are missing. A
 * component that is not an {@code Optional} then gets 0 for a sum, and fails the job for any other aggregate.
 *
 * <p>Instances are immutable.
 *
 * @param <T> the record type
 */
public interface Aggregates<T> {

    /**
     * Counts the records. The component is a {@code long}.
     *
     * @return these aggregates, followed by the new one
     */
    Aggregates<T> count();

    /**
     * Counts the values that are not an empty {@code Optional}, like {@code COUNT(column)} in SQL.
     *
     * @param value computes the value of a record
     * @return these aggregates, followed by the new one
     */
    Aggregates<T> count(MapFunction<? super T, ?> value);

    /**
     * Counts the different values, like {@code COUNT(DISTINCT column)} in SQL. It skips null and an empty
     * {@code Optional}. Values are compared as in {@link DataSet#distinct}. The component is a {@code long}.
     *
     * <p>The count is exact, and the values need not fit in memory. It needs another shuffle, and the records are
     * stored before it, so they must have a {@link dev.jangada.api.type.Type Type}.
     *
     * @param <C> the class of the values, or an {@code Optional} of it
     * @param value computes the value of a record
     * @return these aggregates, followed by the new one
     */
    <C> Aggregates<T> countDistinct(MapFunction<? super T, ? extends C> value);

    /**
     * Adds numbers. The component is a {@code long} for whole numbers, a {@code double} for floating-point numbers, and
     * a {@code BigDecimal} for decimals. A {@code BigDecimal} also takes a sum of whole numbers, which then cannot
     * overflow.
     *
     * @param <N> the class of the numbers, or an {@code Optional} of it
     * @param number computes the number of a record
     * @return these aggregates, followed by the new one
     */
    <N> Aggregates<T> sum(MapFunction<? super T, ? extends N> number);

    /**
     * Computes the arithmetic mean from an exact sum. The component is a {@code double}. For whole numbers and decimals
     * it may also be a {@code BigDecimal}, which is rounded half up to the scale of the component's {@code @Decimal}.
     * Without that annotation, it is rounded to 34 significant digits.
     *
     * @param <N> the class of the numbers, or an {@code Optional} of it
     * @param number computes the number of a record
     * @return these aggregates, followed by the new one
     */
    <N> Aggregates<T> average(MapFunction<? super T, ? extends N> number);

    /**
     * Finds the smallest value in the order of its {@link dev.jangada.api.type.Type Type}. The component has the class
     * of the values.
     *
     * @param <C> the class of the values
     * @param value computes the value of a record
     * @return these aggregates, followed by the new one
     */
    <C> Aggregates<T> min(MapFunction<? super T, ? extends C> value);

    /**
     * Finds the largest value; see {@link #min}.
     *
     * @param <C> the class of the values
     * @param value computes the value of a record
     * @return these aggregates, followed by the new one
     */
    <C> Aggregates<T> max(MapFunction<? super T, ? extends C> value);

    /**
     * Computes a user-defined aggregate. The component has the class of its result.
     *
     * @param <C> the class of the values
     * @param value computes the value of a record
     * @param function the aggregate; it receives every value, even an empty {@code Optional}
     * @return these aggregates, followed by the new one
     */
    <C> Aggregates<T> apply(MapFunction<? super T, ? extends C> value, AggregateFunction<C, ?, ?> function);

    /**
     * Restricts the preceding aggregate to some records, like {@code FILTER (WHERE ...)} in SQL. Its function is not
     * called for the others.
     *
     * @param condition returns true for each record that the aggregate includes
     * @return these aggregates, with the last one restricted
     * @throws JobDefinitionException if no aggregate precedes this call
     */
    Aggregates<T> where(FilterFunction<? super T> condition);
}
