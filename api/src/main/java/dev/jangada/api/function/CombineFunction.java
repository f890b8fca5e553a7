package dev.jangada.api.function;

/**
 * Turns several values of a key into fewer; the key stays what it is.
 *
 * @param <K> the key
 * @param <V> the value
 */
@FunctionalInterface
public interface CombineFunction<K, V> {

    /** Called with some of the values of a key. */
    void combine(K key, Values<V> values, Collector<V> out) throws Exception;
}
