package dev.jangada.api.function;

/**
 * Turns a key and its values into pairs.
 *
 * @param <K> the key
 * @param <V> the value
 * @param <K2> the key that it puts out
 * @param <V2> the value that it puts out
 */
@FunctionalInterface
public interface ReduceFunction<K, V, K2, V2> {

    /** Called once per key, in key order; key and values may be kept, {@code values} itself not. */
    void reduce(K key, Values<V> values, Emitter<K2, V2> out) throws Exception;
}
