package dev.jangada.api.function;

/**
 * Merges two values into one, as {@code Long::sum} does. The function must be associative: {@code merge(merge(a,
 * b), c)} must equal {@code merge(a, merge(b, c))}. Each task checks this with additional calls on a few values, and
 * fails the job if the numbers in the results differ by more than rounding.
 *
 * @param <V> the value type
 */
@FunctionalInterface
public interface MergeFunction<V> {
    /**
     * Merges two adjacent values. Either value may be the result of an earlier merge.
     *
     * @param first the earlier value
     * @param second the later value
     * @return the merged value, never null
     * @throws Exception to fail the attempt
     */
    V merge(V first, V second) throws Exception;
}
