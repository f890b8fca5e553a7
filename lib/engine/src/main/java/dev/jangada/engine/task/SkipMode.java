package dev.jangada.engine.task;

import java.util.Set;

/**
 * Selects the records that an attempt leaves out, and reports each record just before user code is given it. Positions
 * are the same in every attempt at a task: of a map the number of the record in the split, from 0; of a reduce {@link #hash} of the key.
 *
 * @param positions the records to leave out
 * @param listener hears of the others
 */
public record SkipMode(Set<Long> positions, Listener listener) {

    /** Leaves out nothing and tells nobody. */
    public static final SkipMode OFF = new SkipMode(Set.of(), Listener.NONE);

    /** Receives the number of each record; called for every one, so it must be cheap. */
    public interface Listener {

        /** Does not listen. */
        Listener NONE = new Listener() {
            @Override
            public void record(long number, RecordLocation location) {}

            @Override
            public void group(long hash, byte[] key, int length) {}
        };

        /** A map function is given this record of its split. */
        void record(long number, RecordLocation location);

        /** A reduce function is given the group of this encoded key, which begins at index 0. */
        void group(long hash, byte[] key, int length);
    }

    /** Copies the positions. */
    public SkipMode {
        positions = Set.copyOf(positions);
    }

    /** Whether anything is to be done for records. */
    public boolean isOn() {
        return !positions.isEmpty() || listener != Listener.NONE;
    }

    /** Whether the record is left out; if not, the watch hears of it. */
    public boolean skipsRecord(long number, RecordLocation location) {
        boolean skips = positions.contains(number);
        if (!skips) {
            listener.record(number, location);
        }
        return skips;
    }

    /** Whether the group is left out; if not, the watch hears of it. */
    public boolean skipsGroup(byte[] key, int length) {
        long hash = hash(key, length);
        boolean skips = positions.contains(hash);
        if (!skips) {
            listener.group(hash, key, length);
        }
        return skips;
    }

    /**
     * A hash of the key in 64 bits: FNV-1a, then the finalizer of MurmurHash3. That another key of a reduce of 10^9 keys
     * has the hash of a given one has a probability of about 5 in 10^11.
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
