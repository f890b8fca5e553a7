package dev.jangada.api.function;

/**
 * Transforms each input record into any number of key-value pairs. This is the map function of classic MapReduce.
 *
 * @param <T> the input record type
 * @param <K> the output key type
 * @param <V> the output value type
 */
@FunctionalInterface
public interface PairFlatMapFunction<T, K, V> {
    /**
     * Emits the pairs for one input record.
     *
     * @param record the input; a view is valid until this method returns
     * @param out receives the pairs
     * @throws Exception to fail the attempt
     */
    void map(T record, Emitter<K, V> out) throws Exception;
}
