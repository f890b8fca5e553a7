package dev.jangada.api.function;

/**
 * Takes records from user code.
 *
 * @param <V> the record
 */
public interface Collector<V> {

    /** Puts out one record, which is copied or used up before this returns; throws in other threads than that of the function. */
    void emit(V record);

    /** What is known about the place of the current record; also holds the counters. */
    TaskContext context();
}
