package dev.jangada.common;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Reads encoded keys as 8-byte words, and hashes them. A word holds its bytes in big-endian order, padded with zeros.
 */
public final class KeyBytes {

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private static final long MIX_1 = 0x9E3779B97F4A7C15L; // 2^64 divided by the golden ratio
    private static final long MIX_2 = 0xC2B2AE3D27D4EB4FL; // the second prime of xxHash64

    private KeyBytes() {}

    /**
     * Returns up to 8 bytes at an offset as a word.
     *
     * @param length the number of available bytes, which may be more than 8 or less than 1
     */
    public static long word(byte[] bytes, int offset, int length) {
        if (length <= 0) {
            return 0;
        }
        if (offset + Long.BYTES <= bytes.length) {
            long word = (long) LONG.get(bytes, offset);
            return length >= Long.BYTES ? word : word & (-1L << (64 - 8 * length));
        }
        return shortWord(bytes, offset, Math.min(length, Long.BYTES));
    }

    /** Returns exactly 8 bytes at an offset as a word. */
    public static long fullWord(byte[] bytes, int offset) {
        return (long) LONG.get(bytes, offset);
    }

    /**
     * Returns a mask for the first 0 to 8 bytes of a word. It shifts twice because Java treats a shift by 64 as a shift
     * by 0.
     */
    public static long mask(int bytes) {
        return ~((-1L >>> (4 * bytes)) >>> (4 * bytes));
    }

    /**
     * Returns all ones if {@code a < b} as unsigned numbers, and 0 otherwise, without a branch. This is the borrow of
     * {@code a - b} (Warren, Hacker's Delight, 2-12).
     */
    public static long onesIfLess(long a, long b) {
        return ((~a & b) | ((~a | b) & (a - b))) >> (Long.SIZE - 1);
    }

    /** The number of key bytes in a {@link #sortWord}. */
    public static final int SORT_BYTES = Long.BYTES - 1;

    /**
     * Returns a word for sorting keys. Its upper 7 bytes are the key bytes at an offset, padded with zeros. Its lowest
     * byte is the number of remaining bytes, capped at 8. Keys compare like their sort words. Keys with equal sort
     * words are equal unless 8 or more bytes remain.
     *
     * @param length the number of remaining bytes, which may be more than 8; the word is 0 if this is not positive
     */
    public static long sortWord(byte[] bytes, int offset, int length) {
        return length <= 0 ? 0 : (word(bytes, offset, length) & ~0xffL) | Math.min(length, Long.BYTES);
    }

    /** Returns whether keys with this sort word may differ in later bytes. */
    public static boolean hasMoreBytes(long sortWord) {
        return (sortWord & 0xff) == Long.BYTES;
    }

    private static long shortWord(byte[] bytes, int offset, int length) {
        long word = 0;
        for (int i = 0; i < length; i++) {
            word |= (bytes[offset + i] & 0xffL) << (56 - 8 * i);
        }
        return word;
    }

    /**
     * Returns whether two ranges of the same length are equal. For a short key, this is faster than the JDK's method.
     */
    public static boolean areEqual(byte[] left, int leftOffset, byte[] right, int rightOffset, int length) {
        return length <= Long.BYTES
                ? word(left, leftOffset, length) == word(right, rightOffset, length)
                : Arrays.equals(left, leftOffset, leftOffset + length, right, rightOffset, rightOffset + length);
    }

    /**
     * Copies bytes to the end of a buffer, and may overwrite what follows them. A few bytes are copied as whole words,
     * which is faster than a call of {@code System.arraycopy}.
     */
    public static void append(byte[] source, int offset, byte[] target, int at, int length) {
        if (length <= 2 * Long.BYTES
                && offset <= source.length - 2 * Long.BYTES
                && at <= target.length - 2 * Long.BYTES) {
            long second = fullWord(source, offset + Long.BYTES);
            putWord(target, at, fullWord(source, offset));
            putWord(target, at + Long.BYTES, second);
        } else {
            System.arraycopy(source, offset, target, at, length);
        }
    }

    /** Writes a word as 8 bytes. */
    public static void putWord(byte[] bytes, int offset, long word) {
        LONG.set(bytes, offset, word);
    }

    /** Returns the hash of a key of at most 16 bytes, given as two words. */
    public static long hash(long first, long second, int length) {
        long hash = (first ^ (first >>> 32)) * MIX_1;
        hash = (hash ^ (hash >>> 29) ^ second ^ (second >>> 31)) * MIX_2;
        hash = (hash ^ (hash >>> 32) ^ length) * MIX_1;
        return hash ^ (hash >>> 32);
    }

    /**
     * Returns the hash of a key. The hash determines the key's partition, both in a shuffle and in stored data sets, so
     * it must never change.
     */
    public static long hash(byte[] bytes, int offset, int length) {
        long first = word(bytes, offset, length);
        long second = word(bytes, offset + Long.BYTES, length - Long.BYTES);
        long hash = hash(first, second, length);
        for (int at = 2 * Long.BYTES; at < length; at += Long.BYTES) {
            hash = (hash ^ (hash >>> 32) ^ word(bytes, offset + at, length - at)) * MIX_2;
        }
        return length <= 2 * Long.BYTES ? hash : hash ^ (hash >>> 32);
    }

    /** Returns the partition of a hash. It uses the upper 32 bits, so that hash tables can use the lower 32. */
    public static int partition(long hash, int partitions) {
        return (int) (((hash >>> 32) * partitions) >>> 32);
    }
}
