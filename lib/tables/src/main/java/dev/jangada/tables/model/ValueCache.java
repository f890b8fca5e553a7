package dev.jangada.tables.model;

import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.common.KeyBytes;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Maps the short texts of one column to their immutable values. Dates, categories and quantities have few distinct
 * texts, and a lookup costs less than parsing and allocating them. A full cache takes no more entries, and turns itself
 * off if most lookups miss. Owned by one thread.
 */
public final class ValueCache {
    /** The limits on the cached values of all columns of a record, and of one column. They take up to 3 MB. */
    public static final int MAX_SIZE_FOR_RECORD = 16_384;

    private static final int MAX_SIZE = 4_096;

    /** Records must not share values of these kinds, because a job may change them. */
    private static final Set<Primitive> MUTABLE = Set.of(Primitive.TEXT, Primitive.BYTES, Primitive.EXACT_SUM);

    /** A key is the text, padded with zeros to two words, with the length in the last byte. */
    private static final int MAX_TEXT_BYTES = 2 * Long.BYTES - 1;

    private static final int MIN_SLOTS = 16;
    private static final int MISSES_PER_CHECK = 256;

    private static final long MIX_1 = 0x9E3779B97F4A7C15L; // 2^64 / golden ratio
    private static final long MIX_2 = 0xC2B2AE3D27D4EB4FL; // the second prime of xxHash64

    private final Parser parser;
    private final int maxSize;
    private long[] keys = new long[2 * MIN_SLOTS];
    private @Nullable Object[] values = new Object[MIN_SLOTS];
    private int size;
    private boolean isOff;
    private long lookups;
    private int misses;

    /** Computes the value of {@code bytes[start..end)} from that text alone. */
    public interface Parser {
        Object parse(byte[] bytes, int start, int end);
    }

    /** Creates a cache for a column that has a {@code share} of {@link #MAX_SIZE_FOR_RECORD}. */
    public ValueCache(Primitive kind, int share, Parser parser) {
        this.parser = parser;
        this.maxSize = Math.min(MAX_SIZE, share);
        this.isOff = MUTABLE.contains(kind);
    }

    /** Returns the parser's value for {@code bytes[start..end)}. */
    public Object get(byte[] bytes, int start, int end) {
        int length = end - start;
        if (isOff || length > MAX_TEXT_BYTES || start > bytes.length - 2 * Long.BYTES) {
            return parser.parse(bytes, start, end);
        }
        int head = Math.min(length, Long.BYTES);
        long first = KeyBytes.fullWord(bytes, start) & KeyBytes.mask(head);
        long second = (KeyBytes.fullWord(bytes, start + Long.BYTES) & KeyBytes.mask(length - head)) | (length + 1);
        lookups++;
        Object value = values[slot(first, second)];
        return value != null ? value : add(first, second, parser.parse(bytes, start, end));
    }

    private Object add(long first, long second, Object value) {
        if (size < maxSize) {
            insert(first, second, value);
            lookups = 0;
            if (++size > values.length / 4) { // A sparse table rarely needs a second probe.
                grow();
            }
        } else if (++misses % MISSES_PER_CHECK == 0) {
            isOff = lookups < 2 * MISSES_PER_CHECK;
            lookups = 0;
        }
        return value;
    }

    /** Returns the slot that holds a key, or the free slot where it belongs. */
    private int slot(long first, long second) {
        int mask = values.length - 1;
        long hash = (first ^ (first >>> Integer.SIZE) ^ Long.rotateLeft(second * MIX_2, Integer.SIZE)) * MIX_1;
        int slot = (int) (hash >>> Long.numberOfLeadingZeros(mask));
        while ((keys[2 * slot] != first || keys[2 * slot + 1] != second) && keys[2 * slot + 1] != 0) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private void insert(long first, long second, Object value) {
        int slot = slot(first, second);
        keys[2 * slot] = first;
        keys[2 * slot + 1] = second;
        values[slot] = value;
    }

    private void grow() {
        long[] oldKeys = keys;
        @Nullable Object[] oldValues = values;
        keys = new long[2 * oldKeys.length];
        values = new Object[2 * oldValues.length];
        for (int slot = 0; slot < oldValues.length; slot++) {
            Object value = oldValues[slot];
            if (value != null) {
                insert(oldKeys[2 * slot], oldKeys[2 * slot + 1], value);
            }
        }
    }
}
