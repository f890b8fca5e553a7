package dev.jangada.api.function;

/**
 * Transforms each input record into any number of output records.
 *
 * @param <T> the input record type
 * @param <V> the output record type
 */
@FunctionalInterface
public interface FlatMapFunction<T, V> {
    /**
     * Emits the output records for one input record.
     *
     * @param record the input; a view is valid until this method returns
     * @param out receives the output records
     * @throws Exception to fail the attempt
     */
    void map(T record, Collector<V> out) throws Exception;
}
