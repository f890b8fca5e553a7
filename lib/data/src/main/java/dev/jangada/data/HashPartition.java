package dev.jangada.data;

import dev.jangada.api.text.Utf8;
import dev.jangada.common.KeyBytes;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One of {@code count} equal ranges of key hashes.
 *
 * @param index the number of this range, from 0
 * @param count the number of ranges
 */
public record HashPartition(int index, int count) {
    /** The partition that contains all keys. */
    public static final HashPartition WHOLE = new HashPartition(0, 1);

    /** Rejects an index that is out of range. */
    public HashPartition {
        if (index < 0 || index >= count) {
            throw new IllegalArgumentException("there is no partition " + index + " of " + count);
        }
    }

    /** Returns all {@code count} partitions. Each key is in exactly one of them. */
    public static List<HashPartition> all(int count) {
        return IntStream.range(0, count)
                .mapToObj(index -> new HashPartition(index, count))
                .toList();
    }

    /** Returns the partition that contains a key, out of {@code count} partitions. */
    public static HashPartition of(Utf8 key, int count) {
        return new HashPartition(
                KeyBytes.partition(KeyBytes.hash(key.bytes(), key.offset(), key.length()), count), count);
    }

    /** Returns whether this partition contains a key. */
    public boolean contains(Utf8 key) {
        return of(key, count).index == index;
    }

    /** Returns the start of the range, as the upper 32 bits of a hash. */
    public int start() {
        return (int) (((long) index << Integer.SIZE) / count);
    }

    /** Returns the partitions that overlap this one when the hashes are divided into {@code others} ranges. */
    public List<HashPartition> overlapping(int others) {
        int first = (int) ((long) index * others / count);
        int last = (int) (((index + 1L) * others - 1) / count);
        return IntStream.rangeClosed(first, last)
                .mapToObj(other -> new HashPartition(other, others))
                .toList();
    }
}
