package dev.jangada.data;

import dev.jangada.api.internal.KeyBytes;
import dev.jangada.api.text.Utf8;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Selects keys by a range of their hashes: one of some that are equally long.
 *
 * @param index which, from 0
 * @param count of how many
 */
public record HashPartition(int index, int count) {
    /** All keys. */
    public static final HashPartition WHOLE = new HashPartition(0, 1);

    /** Rejects what is none. */
    public HashPartition {
        if (index < 0 || index >= count) {
            throw new IllegalArgumentException("there is no partition " + index + " of " + count);
        }
    }

    /** So many, which together have each key once. */
    public static List<HashPartition> all(int count) {
        return IntStream.range(0, count)
                .mapToObj(index -> new HashPartition(index, count))
                .toList();
    }

    /** The one of so many that has a key. */
    public static HashPartition of(Utf8 key, int count) {
        return new HashPartition(
                KeyBytes.partition(KeyBytes.hash(key.bytes(), key.offset(), key.length()), count), count);
    }

    /** Whether a key is in it. */
    public boolean contains(Utf8 key) {
        return of(key, count).index == index;
    }

    /** Where its range begins, in the upper half of hashes. */
    public int start() {
        return (int) (((long) index << Integer.SIZE) / count);
    }

    /** Those of another number that may have keys of this one. */
    List<HashPartition> overlapping(int others) {
        int first = (int) ((long) index * others / count);
        int last = (int) (((index + 1L) * others - 1) / count);
        return IntStream.rangeClosed(first, last)
                .mapToObj(other -> new HashPartition(other, others))
                .toList();
    }
}
