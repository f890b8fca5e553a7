package dev.jangada.api.function;

/**
 * Makes one thing of another.
 *
 * @param <T> what it is given
 * @param <R> what it returns
 */
@FunctionalInterface
public interface MapFunction<T, R> {

    /** Called once for each record or value, which is valid until this returns, and as long as what it returns is used. */
    R map(T record) throws Exception;
}
