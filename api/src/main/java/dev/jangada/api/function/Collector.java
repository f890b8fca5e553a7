package dev.jangada.api.function;

/**
 * Receives the records that a function or an {@link Operator} emits. Use it only in the task's thread: a call from
 * another thread, such as a thread of a parallel stream, fails the job.
 *
 * @param <V> the record type
 */
public interface Collector<V> {
    /**
     * Emits one record. The record is processed or copied before this method returns, so the caller may reuse it.
     *
     * @param record the record, never null
     */
    void emit(V record);

    /**
     * Returns the task's context.
     *
     * @return the counters and the location of the current input record
     */
    TaskContext context();
}
