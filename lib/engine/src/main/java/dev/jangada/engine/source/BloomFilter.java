package dev.jangada.engine.source;

import dev.jangada.common.KeyBytes;
import dev.jangada.planner.graph.StepResults;

/**
 * A set of encoded keys that may report keys that were never added. All bits of a key are in one {@code long}, so a
 * test costs one cache miss (Putze, Sanders and Singler, "Cache-, hash- and space-efficient Bloom filters", 2007). With
 * 10 bits for each key, about 2% of the absent keys pass. One thread adds the keys. After that, tasks share the filter.
 */
final class BloomFilter implements StepResults.KeyFilter {
    private static final int BITS_SET_PER_KEY = 4;
    private static final int BIT_INDEX_SIZE = 6;

    private final long[] words;

    /** Creates a filter of about {@code bits} bits. */
    BloomFilter(long bits) {
        words = new long[Math.toIntExact(Math.max(1, bits / Long.SIZE))];
    }

    void add(byte[] key, int offset, int length) {
        long hash = KeyBytes.hash(key, offset, length);
        words[word(hash)] |= bits(hash);
    }

    @Override
    public boolean mayOccur(byte[] key, int offset, int length) {
        long hash = KeyBytes.hash(key, offset, length);
        return (~words[word(hash)] & bits(hash)) == 0;
    }

    private int word(long hash) {
        return (int) (((hash >>> Integer.SIZE) * words.length) >>> Integer.SIZE);
    }

    private static long bits(long hash) {
        long bits = 0;
        for (int i = 0; i < BITS_SET_PER_KEY; i++) {
            bits |= 1L << (hash >>> (i * BIT_INDEX_SIZE));
        }
        return bits;
    }
}
