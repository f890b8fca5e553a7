package dev.jangada.api.function;

/**
 * Makes one value of two, such as {@code Long::sum}.
 *
 * @param <V> the value
 */
@FunctionalInterface
public interface MergeFunction<V> {

    /**
     * Merges a value with the one after it; either may be the result of earlier merges. So {@code merge(merge(a, b), c)} and
     * {@code merge(a, merge(b, c))} have to be the same.
     */
    V merge(V first, V second) throws Exception;
}
