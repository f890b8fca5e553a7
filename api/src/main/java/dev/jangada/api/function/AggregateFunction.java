package dev.jangada.api.function;

import dev.jangada.api.type.Type;
import java.util.Optional;

/**
 * A user-defined aggregate. Each task adds its values to an <i>accumulator</i> for each key. The accumulators are
 * shuffled and merged, and the last one is turned into the result.
 *
 * <pre>{@code
 * final class DistinctCount implements AggregateFunction<String, Set<String>, Long> {
 *     public Set<String> create() { return new HashSet<>(); }
 *     public Set<String> add(Set<String> seen, String value) { seen.add(value); return seen; }
 *     public Set<String> merge(Set<String> first, Set<String> second) { first.addAll(second); return first; }
 *     public Long finish(Set<String> seen) { return (long) seen.size(); }
 * }
 * }</pre>
 *
 * <p>The result must not depend on how the values are divided among accumulators. The methods may change and return the
 * accumulator that they receive first. They must not return null, and must keep no state in the function itself. One
 * thread uses an instance. An accumulator must fit in memory, together with those of up to 16,384 other keys.
 *
 * @param <T> the class of the values
 * @param <A> the class of the accumulators: one that {@link Type#of} supports, or a {@code List}, {@code Set},
 *     {@code Map} or {@code Optional} of such classes
 * @param <R> the class of the result
 */
public interface AggregateFunction<T, A, R> {
    /**
     * Creates an accumulator that holds no values.
     *
     * @return a new accumulator
     */
    A create();

    /**
     * Adds a value.
     *
     * @param accumulator the accumulator of the earlier values
     * @param value the value; copy a {@code Utf8} to keep it
     * @return an accumulator that includes the value
     * @throws Exception to fail the attempt
     */
    A add(A accumulator, T value) throws Exception;

    /**
     * Merges two accumulators.
     *
     * @param first the accumulator of the earlier values
     * @param second the accumulator of the later values
     * @return an accumulator of the values of both
     * @throws Exception to fail the attempt
     */
    A merge(A first, A second) throws Exception;

    /**
     * Computes the result.
     *
     * @param accumulator the accumulator of all values of a group
     * @return the result
     * @throws Exception to fail the attempt
     */
    R finish(A accumulator) throws Exception;

    /**
     * Returns the type that encodes the accumulators. Override it for a class that needs a custom {@link Type}.
     *
     * @return the type, or empty (the default) to derive it from the class
     */
    default Optional<Type<A>> accumulatorType() {
        return Optional.empty();
    }
}
