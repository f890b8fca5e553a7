package dev.jangada.engine.task;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The counter values of one or more tasks. Immutable.
 *
 * @param builtIn the built-in counters by {@linkplain Counter#label() label}, without zeros
 * @param user the user counters by name
 */
public record Counters(SortedMap<String, Long> builtIn, SortedMap<String, Long> user) {

    /** No counters. */
    public static final Counters NONE = new Counters(new TreeMap<>(), new TreeMap<>());

    /** Copies the maps. */
    public Counters {
        builtIn = Collections.unmodifiableSortedMap(new TreeMap<>(builtIn));
        user = Collections.unmodifiableSortedMap(new TreeMap<>(user));
    }

    /** Returns an instance with a single built-in counter. */
    public static Counters of(Counter counter, long count) {
        return count == 0 ? NONE : new Counters(new TreeMap<>(Map.of(counter.label(), count)), NONE.user);
    }

    /** Returns the value of a built-in counter. */
    public long get(Counter counter) {
        return builtIn.getOrDefault(counter.label(), 0L);
    }

    /** Returns the sum of both sets of counters. */
    public Counters plus(Counters other) {
        return new Counters(add(builtIn, other.builtIn), add(user, other.user));
    }

    private static SortedMap<String, Long> add(Map<String, Long> a, Map<String, Long> b) {
        SortedMap<String, Long> sum = new TreeMap<>(a);
        b.forEach((name, count) -> sum.merge(name, count, Long::sum));
        return sum;
    }
}
