package dev.jangada.api.function;

/**
 * The values of one key. They can be iterated only <b>once</b>, in the task's thread, and only while the function
 * that received them is running. The values are streamed, so they need not fit in memory. Each value may be kept.
 *
 * @param <V> the value type
 */
public interface Values<V> extends Iterable<V> {}
