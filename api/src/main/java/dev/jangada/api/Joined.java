package dev.jangada.api;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.BiMapFunction;

/**
 * The matches of a join of two data sets. Call one of the methods to turn each match into records.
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
     * Transforms each match into one record.
     *
     * @param <R> the output record type
     * @param function computes the record from the two sides
     * @return one record for each match, in unspecified order
     * @throws JobDefinitionException if the keys or the records of a side have no type
     */
    <R> DataSet<R> map(BiMapFunction<? super A, ? super B, ? extends R> function);

    /**
     * Transforms each match into any number of records. Use it for a join condition that compares the two sides.
     *
     * @param <R> the output record type
     * @param function returns the records for the two sides
     * @return all records that the function returns, in unspecified order
     * @throws JobDefinitionException if the keys or the records of a side have no type
     */
    <R> DataSet<R> flatMap(BiMapFunction<? super A, ? super B, ? extends Iterable<? extends R>> function);
}
