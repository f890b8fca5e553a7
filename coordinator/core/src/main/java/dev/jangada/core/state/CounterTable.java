package dev.jangada.core.state;

import dev.jangada.core.CounterSet;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/**
 * The counter names of a step and their sums over the committed attempts. Each name is stored once, so that an attempt
 * only needs an array of values. Mutable and owned by its {@link Step}.
 */
final class CounterTable {
    private final ArrayList<String> names = new ArrayList<>();
    private final TreeMap<String, Integer> indexes = new TreeMap<>();
    /**
     * Exact, because the loss of an attempt with a negative value can take a sum out of the range of a {@code long}.
     */
    private final ArrayList<BigInteger> totals = new ArrayList<>();

    private long stateBytes;

    /** Returns the estimated heap size. */
    long stateBytes() {
        return stateBytes;
    }

    /** Registers names that have no values yet. */
    void registerNames(Iterable<String> earlier) {
        earlier.forEach(this::index);
    }

    List<String> names() {
        return names;
    }

    int size() {
        return names.size();
    }

    boolean contains(String name) {
        return indexes.containsKey(name);
    }

    /** Returns the values of {@code set} by the index of their names. New names are registered. */
    long[] indexed(CounterSet set) {
        long[] values = {};
        for (var entry : set.values().entrySet()) {
            int index = index(entry.getKey());
            if (index >= values.length) {
                values = Arrays.copyOf(values, index + 1);
            }
            values[index] = entry.getValue();
        }
        return values;
    }

    void add(long[] values) {
        for (int i = 0; i < values.length; i++) {
            totals.set(i, totals.get(i).add(BigInteger.valueOf(values[i])));
        }
    }

    void subtract(long[] values) {
        for (int i = 0; i < values.length; i++) {
            totals.set(i, totals.get(i).subtract(BigInteger.valueOf(values[i])));
        }
    }

    long total(int index) {
        return totals.get(index).longValue();
    }

    BigInteger total(String name) {
        Integer index = indexes.get(name);
        return index == null ? BigInteger.ZERO : totals.get(index);
    }

    CounterSet totals() {
        TreeMap<String, Long> sums = new TreeMap<>();
        for (int i = 0; i < names.size(); i++) {
            sums.put(names.get(i), total(i));
        }
        return new CounterSet(sums);
    }

    private int index(String name) {
        Integer known = indexes.get(name);
        if (known != null) {
            return known;
        }
        int index = names.size();
        names.add(name);
        stateBytes += StateBytes.COUNTER + name.length();
        indexes.put(name, index);
        totals.add(BigInteger.ZERO);
        return index;
    }

    /** Returns the value of the counter {@code name} in an attempt's array, or 0 if it is absent. */
    long of(long[] values, String name) {
        int index = indexes.getOrDefault(name, values.length);
        return index < values.length ? values[index] : 0;
    }
}
