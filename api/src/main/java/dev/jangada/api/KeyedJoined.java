package dev.jangada.api;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.BiMapFunction;

/**
 * The matches of a join of two keyed data sets. Call {@link #map} or {@link #flatMap} to turn them into pairs.
 *
 * <pre>{@code
 * KeyedDataSet<String, String> pages = byUser.join(users).map((visit, user) -> user.country() + visit.url());
 * }</pre>
 *
 * @param <K> the key type
 * @param <A> the left side of a match; an {@code Optional} if it may be missing
 * @param <B> the right side of a match; an {@code Optional} if it may be missing
 */
public interface KeyedJoined<K, A, B> {

    /**
     * Keeps the matches that satisfy a condition, like {@code WHERE} after a join in SQL. An outer join does not keep a
     * record as unmatched because its matches were dropped. Call {@link #map} or {@link #flatMap} next.
     *
     * <pre>{@code
     * KeyedDataSet<String, String> local = byUser.join(users)
     *         .filter((visit, user) -> visit.url().endsWith(user.country()))
     *         .map((visit, user) -> visit.url());
     * }</pre>
     *
     * <p>After {@code cogroup}, only one of the conditions and the function that follows can iterate the left values.
     *
     * @param condition receives the two sides, and returns true for each match to keep
     * @return the matches that satisfy the condition
     */
    KeyedJoined<K, A, B> filter(BiMapFunction<? super A, ? super B, Boolean> condition);

    /**
     * Transforms each match into one value.
     *
     * @param <R> the new value type
     * @param function computes the value from the two sides
     * @return one pair for each match, with the key of the match
     * @throws JobDefinitionException if the keys or the values of a side have no type
     */
    <R> KeyedDataSet<K, R> map(BiMapFunction<? super A, ? super B, ? extends R> function);

    /**
     * Transforms each match into any number of values.
     *
     * @param <R> the new value type
     * @param function returns the values for the two sides
     * @return all values that the function returns, with the key of the match
     * @throws JobDefinitionException if the keys or the values of a side have no type
     */
    <R> KeyedDataSet<K, R> flatMap(BiMapFunction<? super A, ? super B, ? extends Iterable<? extends R>> function);
}
