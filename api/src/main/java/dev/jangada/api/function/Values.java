package dev.jangada.api.function;

/**
 * The values of one key, as a cursor over a merge: they can be iterated <b>once</b>, and there may be more of them than
 * memory holds. Each value may be kept.
 *
 * @param <V> the value
 */
public interface Values<V> extends Iterable<V> {}
