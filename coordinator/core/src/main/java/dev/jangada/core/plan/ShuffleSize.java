package dev.jangada.core.plan;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The measured size of the pairs that one or more tasks wrote for a shuffle. It depends only on the tasks' input, not
 * on their memory or spills.
 *
 * @param bytes the encoded size of the pairs
 * @param hotPartitions the bytes of unusually large partitions, by partition; only the probe side of a join has any
 */
public record ShuffleSize(long bytes, SortedMap<Integer, Long> hotPartitions) {

    /** The size of no pairs. */
    public static final ShuffleSize NONE = new ShuffleSize(0, new TreeMap<>());

    /** Sums stop at this value, so that adding one for each partition cannot overflow. It is 64 TiB. */
    private static final long MAX_PARTITION_BYTES = 1L << 46;

    /** The largest size. Sums stop at this value. */
    public static final long MAX_BYTES = 1L << 60;

    /** The approximate heap size of a hot partition in a master. */
    private static final long ENTRY_BYTES = 80;

    public ShuffleSize {
        hotPartitions = Collections.unmodifiableSortedMap(new TreeMap<>(hotPartitions));
    }

    /** Returns the sum of both sizes. The order in which sizes are added does not matter. */
    public ShuffleSize plus(ShuffleSize other) {
        TreeMap<Integer, Long> sums = new TreeMap<>(hotPartitions);
        other.hotPartitions.forEach((partition, more) ->
                sums.put(partition, Math.min(MAX_PARTITION_BYTES, sums.getOrDefault(partition, 0L) + more)));
        return new ShuffleSize(Math.min(MAX_BYTES, bytes + other.bytes), sums);
    }

    /** Returns the size that counts against the memory quota. */
    public long stateBytes() {
        return ENTRY_BYTES * hotPartitions.size();
    }
}
