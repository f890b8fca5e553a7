package dev.jangada.api.function;

import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;

/**
 * Takes pairs from user code, in the thread that called the function and while the attempt goes on; it throws in others, and the
 * attempt fails. Pairs are copied before {@code emit} returns, so views may be reused. The overloads avoid
 * boxing; they need the fitting types: {@link Type#TEXT} or {@link Type#STRING} for a text key, {@link Type#LONG} for a
 * number.
 *
 * @param <K> the key
 * @param <V> the value
 */
public interface Emitter<K, V> {

    /** Puts out a pair. */
    void emit(K key, V value);

    /**
     * Puts out a text key with a number.
     *
     * @throws IllegalArgumentException when the declared types are others
     */
    void emit(Utf8 key, long value);

    /**
     * Puts out a text key with a number.
     *
     * @throws IllegalArgumentException when the declared types are others
     */
    void emit(String key, long value);

    /**
     * Puts out a key with a small number, such as {@code emit(key, 1)} for a value of type {@link Type#LONG} or
     * {@link Type#DOUBLE}.
     *
     * @throws IllegalArgumentException when the declared type of values is another one
     */
    void emit(K key, int value);

    /**
     * Puts out a number for a number.
     *
     * @throws IllegalArgumentException when the declared types are others
     */
    void emit(long key, long value);

    /** What is known about the place of the current record; also holds the counters. */
    TaskContext context();
}
