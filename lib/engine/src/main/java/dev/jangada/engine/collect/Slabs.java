package dev.jangada.engine.collect;

import java.util.Arrays;

/**
 * Memory for records that grows without copying: arrays of one size, which stay for the next use. A record lies in one of
 * them; one that is too large for that has an array to itself. An address tells array and offset. Owned by one thread.
 */
final class Slabs {

    private static final int SLAB_BITS = 22;
    /** The size of an array; with 2^31 addresses there can be 512. */
    static final int SLAB_BYTES = 1 << SLAB_BITS;

    /** What small jobs begin with. */
    private static final int FIRST_BYTES = 64 << 10;

    private static final byte[] EMPTY = new byte[0];

    private byte[][] slabs = {EMPTY};
    /** The index of the array being filled, how far it is, and the bytes of those before it. */
    private int current;

    private int end;
    private long before;

    /** Forgets all records. */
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

    /** Forgets all records and lets go of the memory. */
    void shrink() {
        clear();
        slabs = new byte[][] {EMPTY};
    }

    /** Lets go of memory that no record is in. */
    void trim() {
        Arrays.fill(slabs, current + 1, slabs.length, EMPTY);
    }

    /** How much memory is in use, with what is lost at the ends of arrays. */
    long used() {
        return before + end;
    }

    /** How much memory is kept. */
    long retainedBytes() {
        long sum = 0;
        for (byte[] slab : slabs) {
            sum += slab.length;
        }
        return sum;
    }

    /** Whether a record needs an array other than the one being filled. */
    boolean isFullFor(int bytes) {
        return bytes > slabs[current].length - end;
    }

    /** Makes room for a record, and returns its address. */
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

    /** The array that an address lies in. */
    byte[] array(int address) {
        return slabs[address >>> SLAB_BITS];
    }

    /** Where in its array an address lies. */
    static int offset(int address) {
        return address & (SLAB_BYTES - 1);
    }
}
