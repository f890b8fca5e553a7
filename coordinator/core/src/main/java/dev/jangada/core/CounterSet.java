package dev.jangada.core;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An immutable set of named counters, sorted by name. A task's counters are counted once, however many attempts it has.
 */
public record CounterSet(SortedMap<String, Long> values) {
    public static final CounterSet EMPTY = new CounterSet(new TreeMap<>());

    public CounterSet {
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }

    /** Returns the sum of this set and {@code other}. */
    public CounterSet plus(CounterSet other) {

        if (other.values.isEmpty()) {
            return this;
        }
        TreeMap<String, Long> sums = new TreeMap<>(values);
        other.values.forEach((name, value) -> sums.merge(name, value, Long::sum));
        return new CounterSet(sums);
    }
}
