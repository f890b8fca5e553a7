package dev.jangada.api;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.BiMapFunction;

/**
 * The matches of a join of two data sets. Call {@link #map} or {@link #flatMap} to turn them into records.
 *
 * <pre>{@code
 * DataSet<String> pages = visits.join(people, Visit::user, User::name)
 *         .map((visit, user) -> user.country() + visit.url());
 * }</pre>
 *
 * @param <A> the left side of a match; an {@code Optional} if it may be missing
 * @param <B> the right side of a match; an {@code Optional} if it may be missing
 */
public interface Joined<A, B> {

    /**
     * Keeps the matches that satisfy a condition, like {@code WHERE} after a join in SQL. An outer join does not keep a
     * record as unmatched because its matches were dropped. Call {@link #map} or {@link #flatMap} next.
     *
     * <pre>{@code
     * DataSet<Visit> strangers = visits.leftJoin(people, Visit::user, User::name)
     *         .filter((visit, user) -> user.isEmpty())
     *         .map((visit, user) -> visit);
     * }</pre>
     *
     * @param condition receives the two sides, and returns true for each match to keep
     * @return the matches that satisfy the condition
     */
    Joined<A, B> filter(BiMapFunction<? super A, ? super B, Boolean> condition);

    /**
     * Transforms each match into one record.
     *
     * @param <R> the output record type
     * @param function computes the record from the two sides
     * @return one record for each match, in unspecified order
     * @throws JobDefinitionException if the keys or the records of a side have no type
     */
    <R> DataSet<R> map(BiMapFunction<? super A, ? super B, ? extends R> function);

    /**
     * Transforms each match into any number of records.
     *
     * @param <R> the output record type
     * @param function returns the records for the two sides
     * @return all records that the function returns, in unspecified order
     * @throws JobDefinitionException if the keys or the records of a side have no type
     */
    <R> DataSet<R> flatMap(BiMapFunction<? super A, ? super B, ? extends Iterable<? extends R>> function);
}
