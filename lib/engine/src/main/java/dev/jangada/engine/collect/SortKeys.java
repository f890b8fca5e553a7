package dev.jangada.engine.collect;

import dev.jangada.api.internal.KeyBytes;

/** Keys that {@link KeySorter} can ask for by id. */
interface SortKeys {

    /**
     * Writes the {@link KeyBytes#sortWord} of keys, from a depth on that is a multiple of {@link KeyBytes#SORT_BYTES}, to the start
     * of an array. Many at a time, since keys may lie anywhere in memory and only misses that overlap are cheap.
     */
    void words(int[] ids, int from, int count, int depth, long[] target);

    /** Whether some ids are known to be in the order of their keys already. */
    default boolean areSorted(int[] ids, int from, int to) {
        return false;
    }
}
