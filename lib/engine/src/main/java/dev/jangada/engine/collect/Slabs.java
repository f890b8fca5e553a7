package dev.jangada.engine.collect;

import java.util.Arrays;

/**
 * A slab allocator for records. It grows by adding arrays of 4 MiB, which are reused after {@link #clear}. A record
 * never spans slabs, and a larger record gets its own array. An address encodes the slab and the offset. Owned by one
 * thread.
 */
final class Slabs {

    private static final int SLAB_BITS = 22;
    /** The size of a slab. 31-bit addresses allow 512 slabs. */
    static final int SLAB_BYTES = 1 << SLAB_BITS;

    /** The initial size of the first slab, which keeps small tasks cheap. */
    private static final int FIRST_BYTES = 64 << 10;

    private static final byte[] EMPTY = new byte[0];

    private byte[][] slabs = {EMPTY};
    /**
     * The index of the slab being filled. {@code end} is its fill level, and {@code before} is the size of the earlier
     * slabs.
     */
    private int current;

    private int end;
    private long before;

    /** Discards all records and keeps the standard slabs. */
    void clear() {
        for (int i = 0; i <= current; i++) {
            if (slabs[i].length > SLAB_BYTES) {
                slabs[i] = EMPTY;
            }
        }
        current = 0;
        end = 0;
        before = 0;
    }

    /** Discards all records and releases the memory. */
    void shrink() {
        clear();
        slabs = new byte[][] {EMPTY};
    }

    /** Releases the slabs that hold no records. */
    void trim() {
        Arrays.fill(slabs, current + 1, slabs.length, EMPTY);
    }

    /** Returns the bytes in use, including the unused ends of full slabs. */
    long used() {
        return before + end;
    }

    /** Returns the total size of all slabs. */
    long retainedBytes() {
        long sum = 0;
        for (byte[] slab : slabs) {
            sum += slab.length;
        }
        return sum;
    }

    /** Returns whether a record of this size does not fit into the current slab. */
    boolean isFullFor(int bytes) {
        return bytes > slabs[current].length - end;
    }

    /** Allocates space for a record and returns its address. */
    int allocate(int bytes) {
        if (isFullFor(bytes)) {
            if (current == 0 && end + (long) bytes <= SLAB_BYTES) {
                int doubled = Math.max(FIRST_BYTES, 2 * slabs[0].length);
                slabs[0] = Arrays.copyOf(slabs[0], Math.min(SLAB_BYTES, Math.max(doubled, end + bytes)));
            } else {
                next(bytes);
            }
        }
        int address = (current << SLAB_BITS) | end;
        end += bytes;
        return address;
    }

    private void next(int bytes) {
        if (end > 0) {
            before += slabs[current].length;
            current++;
            end = 0;
        }
        if (current == slabs.length) {
            slabs = Arrays.copyOf(slabs, 2 * current);
            Arrays.fill(slabs, current, slabs.length, EMPTY);
        }
        int needed = Math.max(bytes, SLAB_BYTES);
        if (slabs[current].length < needed) {
            slabs[current] = new byte[needed];
        }
    }

    /** Returns the slab of an address. */
    byte[] array(int address) {
        return slabs[address >>> SLAB_BITS];
    }

    /** Returns the offset of an address in its slab. */
    static int offset(int address) {
        return address & (SLAB_BYTES - 1);
    }
}
