package dev.jangada.api.function;

/**
 * Turns a record into none, one or more others.
 *
 * @param <T> the record
 * @param <V> the record that it puts out
 */
@FunctionalInterface
public interface FlatMapFunction<T, V> {

    /** Called once per record; the record is valid until it returns. */
    void map(T record, Collector<V> out) throws Exception;
}
