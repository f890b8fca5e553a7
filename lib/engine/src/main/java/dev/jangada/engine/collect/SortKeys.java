package dev.jangada.engine.collect;

import dev.jangada.common.KeyBytes;

/** Gives {@link KeySorter} access to keys by id. */
interface SortKeys {

    /**
     * Writes the {@link KeyBytes#sortWord} of {@code count} keys to the start of {@code target}. {@code depth} is a
     * byte offset and a multiple of {@link KeyBytes#SORT_BYTES}. Keys are fetched in bulk, so that their cache misses
     * overlap.
     */
    void words(int[] ids, int from, int count, int depth, long[] target);

    /** Returns true if a range of ids is known to be sorted already. */
    default boolean areSorted(int[] ids, int from, int to) {
        return false;
    }
}
