package dev.jangada.api;

/**
 * Gives functions a small thing that the job has computed, such as the number of all documents. Functions that are defined after it
 * may ask for it; what they get is theirs alone.
 *
 * @param <T> what it is
 */
@FunctionalInterface
public interface Broadcast<T> {

    /**
     * The value, read when it is first asked for.
     *
     * @throws IllegalStateException where there is none yet: in {@code define} itself, and in functions defined before it; also
     *     after the loop in whose body it was defined
     */
    T get();
}
