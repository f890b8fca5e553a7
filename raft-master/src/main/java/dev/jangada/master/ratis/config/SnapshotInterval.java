package dev.jangada.master.ratis.config;

/**
 * A custom snapshot interval. Log segments, which are the unit of deletion, are sized to hold about one interval of
 * entries.
 *
 * @param entries the number of log entries between snapshots
 * @param kept the number of entries to keep before the latest snapshot, for lagging followers
 */
public record SnapshotInterval(long entries, long kept) {
    /** A shorter interval would keep the disk busy with snapshots. */
    public static final int MIN_ENTRIES = 10;

    private static final long BYTES_PER_ENTRY = 256;
    private static final long MIN_SEGMENT_BYTES = 8 << 10;

    /** Returns the segment size for this interval, which is at most {@code usual}. */
    long segmentBytes(long usual) {
        return Math.max(MIN_SEGMENT_BYTES, Math.min(usual, entries * BYTES_PER_ENTRY));
    }
}
