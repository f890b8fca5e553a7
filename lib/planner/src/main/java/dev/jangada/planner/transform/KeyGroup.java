package dev.jangada.planner.transform;

import dev.jangada.api.function.Values;

/**
 * A key with all its values, as the source of a merge join produces it.
 *
 * @param key the key
 * @param values the values, which can be iterated once
 */
public record KeyGroup(Object key, Values<Object> values) {}
