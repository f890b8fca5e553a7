package dev.jangada.api.function;

/**
 * Makes one thing of two.
 *
 * @param <A> the first, such as a key
 * @param <B> the second, such as a value
 * @param <R> what it returns
 */
@FunctionalInterface
public interface BiMapFunction<A, B, R> {

    /** Called once for each pair, which is valid until this returns, and as long as what it returns is used. */
    R map(A first, B second) throws Exception;
}
