package dev.jangada.api.function;

import dev.jangada.api.text.Utf8;

/**
 * Receives the key-value pairs that a function emits. A pair is processed or copied before {@code emit} returns,
 * so the caller may reuse views and buffers. The overloads with primitive parameters avoid boxing.
 *
 * <p>Use an emitter only in the task's thread: a call from another thread, such as a thread of a parallel stream,
 * fails the job.
 *
 * @param <K> the key type
 * @param <V> the value type
 */
public interface Emitter<K, V> {
    /**
     * Emits a pair.
     *
     * @param key the key, never null
     * @param value the value, never null
     */
    void emit(K key, V value);

    /**
     * Emits a text key with a numeric value.
     *
     * @param key the key
     * @param value the value
     * @throws IllegalArgumentException if the key type is not {@link dev.jangada.api.type.Type#TEXT Type.TEXT} or
     *     {@link dev.jangada.api.type.Type#STRING Type.STRING}, or the value type is not numeric
     */
    void emit(Utf8 key, long value);

    /**
     * Emits a string key with a numeric value.
     *
     * @param key the key
     * @param value the value
     * @throws IllegalArgumentException if the key type is not {@link dev.jangada.api.type.Type#TEXT Type.TEXT} or
     *     {@link dev.jangada.api.type.Type#STRING Type.STRING}, or the value type is not numeric
     */
    void emit(String key, long value);

    /**
     * Emits a key with an {@code int} value. This lets you write {@code emit(key, 1)} if the value type is
     * {@link dev.jangada.api.type.Type#LONG Type.LONG} or {@link dev.jangada.api.type.Type#DOUBLE Type.DOUBLE}.
     *
     * @param key the key, never null
     * @param value the value
     * @throws IllegalArgumentException if the value type is not numeric
     */
    void emit(K key, int value);

    /**
     * Emits a numeric key with a numeric value.
     *
     * @param key the key
     * @param value the value
     * @throws IllegalArgumentException if the key type or the value type is not numeric
     */
    void emit(long key, long value);

    /**
     * Returns the task's context.
     *
     * @return the counters and the location of the current input record
     */
    TaskContext context();
}
