package dev.jangada.planner.transform;

import dev.jangada.api.function.Values;

/**
 * Holds a key and its values, where they are read together and not brought together by a shuffle.
 *
 * @param key the key
 * @param values its values, which can be iterated once
 */
public record KeyGroup(Object key, Values<Object> values) {}
