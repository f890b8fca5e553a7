package dev.jangada.simulator;

import java.util.Arrays;

/**
 * A hash table from visited states to the number of paths that lead from them to a final state. An entry takes 32
 * bytes: 128 bits of the SHA-256 of the canonical form, and a 127-bit count that is 0 until it is known.
 */
final class VisitedStates {
    private static final int SHARDS = 256;
    private static final int LONGS = 4;
    private static final int FIRST_SIZE = 1 << 6;

    private final long[][] shards = new long[SHARDS][LONGS * FIRST_SIZE];
    private final int[] counts = new int[SHARDS];

    /** A 128-bit key. Zero marks an empty cell. */
    record StateKey(long high, long low) {}

    /** A 127-bit number of paths. */
    record PathCount(long high, long low) {
        static final PathCount NONE = new PathCount(0, 0);

        PathCount plus(PathCount other) {
            long sum = low + other.low;
            long carry = Long.compareUnsigned(sum, low) < 0 ? 1 : 0;
            return new PathCount(Math.addExact(Math.addExact(high, other.high), carry), sum);
        }

        boolean isNone() {
            return high == 0 && low == 0;
        }
    }

    /** Adds {@code key} and returns true, unless it is already present. */
    boolean add(StateKey key) {
        int shard = shard(key);
        long[] cells = shards[shard];
        int at = find(cells, key);
        if (cells[at] != 0 || cells[at + 1] != 0) {
            return false;
        }
        cells[at] = key.high;
        cells[at + 1] = key.low;
        if (++counts[shard] * LONGS > cells.length / 4 * 3) {
            grow(shard);
        }
        return true;
    }

    /** Returns the path count of a key that is present. */
    PathCount ways(StateKey key) {
        long[] cells = shards[shard(key)];
        int at = find(cells, key);
        return new PathCount(cells[at + 2], cells[at + 3]);
    }

    /** Sets the path count of a key that is present. */
    void put(StateKey key, PathCount ways) {
        long[] cells = shards[shard(key)];
        int at = find(cells, key);
        cells[at + 2] = ways.high;
        cells[at + 3] = ways.low;
    }

    long size() {
        return Arrays.stream(counts).asLongStream().sum();
    }

    private void grow(int shard) {
        long[] old = shards[shard];
        long[] cells = new long[old.length * 2];
        for (int i = 0; i < old.length; i += LONGS) {
            if (old[i] != 0 || old[i + 1] != 0) {
                System.arraycopy(old, i, cells, find(cells, new StateKey(old[i], old[i + 1])), LONGS);
            }
        }
        shards[shard] = cells;
    }

    private static int shard(StateKey key) {
        return (int) (key.high >>> 56);
    }

    /** Returns the cell that holds {@code key}, or the empty cell where it belongs. */
    private static int find(long[] cells, StateKey key) {
        int mask = cells.length / LONGS - 1;
        int slot = (int) key.low & mask;
        while (true) {
            int at = slot * LONGS;
            boolean isEmpty = cells[at] == 0 && cells[at + 1] == 0;
            if (isEmpty || (cells[at] == key.high && cells[at + 1] == key.low)) {
                return at;
            }
            slot = slot + 1 & mask;
        }
    }
}
