package dev.jangada.engine.split;

import dev.jangada.engine.collect.KeyRanges;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/**
 * A sequence of sampled keys, each with the number of pairs that it stands for. Consecutive keys are merged until they
 * reach a minimum weight. One of them is kept, with a probability in proportion to its weight. Owned by one thread.
 */
final class WeightedKeys {
    private final Random random;
    private List<Entry> entries = new ArrayList<>();
    private double minWeight;
    private double total;

    private static final class Entry {
        private byte[] key;
        private double weight;

        Entry(byte[] key, double weight) {
            this.key = key;
            this.weight = weight;
        }
    }

    WeightedKeys(Random random) {
        this.random = random;
    }

    int size() {
        return entries.size();
    }

    /** Appends a key, and takes ownership of its array. */
    void add(byte[] key, double weight) {
        total += weight;
        Entry last = entries.isEmpty() ? null : entries.get(entries.size() - 1);
        if (last == null || last.weight + weight / 2 >= minWeight) {
            entries.add(new Entry(key, weight));
        } else {
            last.weight += weight;
            last.key = random.nextDouble() * last.weight < weight ? key : last.key;
        }
    }

    /** Appends other keys without merging them, and multiplies their weights. */
    void addAll(WeightedKeys other, double factor) {
        other.entries.forEach(entry -> entries.add(new Entry(entry.key, entry.weight * factor)));
        total += other.total * factor;
    }

    /** Raises the minimum weight so that about {@code count} keys remain, and at most 1.5 times as many. */
    void shrinkTo(int count) {
        List<Entry> before = entries;
        entries = new ArrayList<>();
        minWeight = total / count;
        total = 0;
        before.forEach(entry -> add(entry.key, entry.weight));
    }

    void sort() {
        entries.sort((a, b) -> Arrays.compareUnsigned(a.key, b.key));
    }

    /** Returns ranges of about equal weight. */
    KeyRanges ranges(int partitions) {
        sort();
        List<byte[]> bounds = new ArrayList<>();
        int index = 0;
        double below = 0;
        for (int i = 1; i < partitions; i++) {
            while (index + 1 < size() && below + entries.get(index).weight <= total * i / partitions) {
                below += entries.get(index++).weight;
            }
            bounds.add(entries.isEmpty() ? new byte[0] : separator(index));
        }
        return KeyRanges.between(bounds);
    }

    /** Returns the shortest prefix of a key that is above the previous key. Every worker receives all bounds. */
    private byte[] separator(int index) {
        byte[] key = entries.get(index).key;
        int common = index == 0 ? -1 : Arrays.mismatch(entries.get(index - 1).key, key);
        return common < 0 ? key : Arrays.copyOf(key, common + 1);
    }
}
