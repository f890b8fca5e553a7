package dev.jangada.api.function;

/**
 * Replaces some values of a key by fewer values, to reduce the size of a shuffle. A combiner may run any number of
 * times, including zero, and may receive its own earlier output.
 *
 * @param <K> the key type
 * @param <V> the value type
 */
@FunctionalInterface
public interface CombineFunction<K, V> {
    /**
     * Combines some of the values of one key.
     *
     * @param key the key, which a combiner cannot change
     * @param values the values to combine
     * @param out receives the values that replace them
     * @throws Exception to fail the attempt
     */
    void combine(K key, Values<V> values, Collector<V> out) throws Exception;
}
