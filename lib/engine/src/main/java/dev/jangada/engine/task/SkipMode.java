package dev.jangada.engine.task;

import java.util.Set;

/**
 * Configures bad-record skipping for an attempt: the records to skip, and a listener that sees each other record before
 * user code does.
 *
 * <p>A position is the same in every attempt of a task. In a map task it is the index of the record in the split. In a
 * reduce task it is the {@link #hash} of the key.
 *
 * @param positions the positions to skip
 * @param listener notified of each record that is not skipped
 */
public record SkipMode(Set<Long> positions, Listener listener) {

    /** Skips no records and has no listener. */
    public static final SkipMode OFF = new SkipMode(Set.of(), Listener.NONE);

    /** Observes the record that user code is about to process. It is called for every record and must be cheap. */
    public interface Listener {

        /** Ignores all records. */
        Listener NONE = new Listener() {
            @Override
            public void record(long number, RecordLocation location) {}

            @Override
            public void group(long hash, byte[] key, int length) {}
        };

        /** Called before a map function receives a record. */
        void record(long number, RecordLocation location);

        /** Called before a reduce function receives a group. The encoded key starts at index 0. */
        void group(long hash, byte[] key, int length);
    }

    /** Copies the positions. */
    public SkipMode {
        positions = Set.copyOf(positions);
    }

    /** Returns whether there are positions to skip or a listener to notify. */
    public boolean isOn() {
        return !positions.isEmpty() || listener != Listener.NONE;
    }

    /** Returns whether to skip a record. Otherwise notifies the listener. */
    public boolean skipsRecord(long number, RecordLocation location) {
        boolean skips = positions.contains(number);
        if (!skips) {
            listener.record(number, location);
        }
        return skips;
    }

    /** Returns whether to skip a group. Otherwise notifies the listener. */
    public boolean skipsGroup(byte[] key, int length) {
        long hash = hash(key, length);
        boolean skips = positions.contains(hash);
        if (!skips) {
            listener.group(hash, key, length);
        }
        return skips;
    }

    /**
     * Returns a 64-bit hash of a key: FNV-1a followed by the MurmurHash3 finalizer. In a task with 10^9 keys, the
     * probability that another key collides with a given one is about 5 in 10^11.
     */
    public static long hash(byte[] key, int length) {
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < length; i++) {
            hash = (hash ^ (key[i] & 0xff)) * 0x100000001b3L;
        }
        hash ^= hash >>> 33;
        hash *= 0xff51afd7ed558ccdL;
        hash ^= hash >>> 33;
        hash *= 0xc4ceb9fe1a85ec53L;
        return hash ^ (hash >>> 33);
    }
}
