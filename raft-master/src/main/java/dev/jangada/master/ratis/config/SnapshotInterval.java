package dev.jangada.master.ratis.config;

/**
 * Holds the interval of snapshots, if it is not the default. A log segment, the unit that is deleted, then holds about
 * as many entries as lie between two snapshots.
 *
 * @param entries after so many log entries a snapshot is taken
 * @param kept so many entries before the latest snapshot stay in the log, for followers that lag
 */
public record SnapshotInterval(long entries, long kept) {
    /** Fewer would keep the disk busy with snapshots. */
    public static final int MIN_ENTRIES = 10;

    private static final long BYTES_PER_ENTRY = 256;
    private static final long MIN_SEGMENT_BYTES = 8 << 10;

    /** The size of a segment, at most the usual one. */
    long segmentBytes(long usual) {
        return Math.max(MIN_SEGMENT_BYTES, Math.min(usual, entries * BYTES_PER_ENTRY));
    }
}
