package dev.jangada.api.function;

/**
 * Transforms a key and all its values into any number of pairs. This is the reduce function of classic MapReduce.
 *
 * @param <K> the input key type
 * @param <V> the input value type
 * @param <K2> the output key type
 * @param <V2> the output value type
 */
@FunctionalInterface
public interface ReduceFunction<K, V, K2, V2> {
    /**
     * Processes one key. Each task calls this method for its keys in ascending order.
     *
     * @param key the key, which may be kept
     * @param values the values of the key. Each value may be kept, but {@code values} itself is valid only until this
     *     method returns
     * @param out receives the output pairs
     * @throws Exception to fail the attempt
     */
    void reduce(K key, Values<V> values, Emitter<K2, V2> out) throws Exception;
}
