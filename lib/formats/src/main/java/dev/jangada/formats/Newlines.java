package dev.jangada.formats;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Finds and counts line feeds, eight bytes at a time (Warren, Hacker's Delight, section 6-1). */
public final class Newlines {

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long LF = 0x0a0a0a0a0a0a0a0aL;
    private static final long LOW = 0x0101010101010101L;
    private static final long HIGH = 0x8080808080808080L;

    private Newlines() {}

    /** Returns the index of the first LF in {@code bytes[from..to)}, or -1. */
    public static int find(byte[] bytes, int from, int to) {
        int at = from;
        for (; at + Long.BYTES <= to; at += Long.BYTES) {
            long word = (long) LONG.get(bytes, at) ^ LF;
            long zero = (word - LOW) & ~word & HIGH;
            if (zero != 0) {
                return at + (Long.numberOfTrailingZeros(zero) >>> 3);
            }
        }
        for (; at < to; at++) {
            if (bytes[at] == '\n') {
                return at;
            }
        }
        return -1;
    }

    /** Returns the index of the last LF in {@code bytes[from..to)}, or {@code from - 1}. */
    static int findLast(byte[] bytes, int from, int to) {
        int at = to - 1;
        while (at >= from && bytes[at] != '\n') {
            at--;
        }
        return at;
    }

    /** Returns the number of LFs in {@code bytes[from..to)}. */
    public static long count(byte[] bytes, int from, int to) {
        return count(bytes, from, to, (byte) '\n');
    }

    /** Returns how often an ASCII character occurs in {@code bytes[from..to)}. */
    static long count(byte[] bytes, int from, int to, byte ascii) {
        long pattern = ascii * LOW;
        long count = 0;
        int at = from;
        // HotSpot unrolls and vectorizes only counted loops. "at + 8 <= to" could overflow, so it would not be one.
        for (int end = to - (Long.BYTES - 1); at < end; at += Long.BYTES) {
            long word = (long) LONG.get(bytes, at) ^ pattern;
            // Sets the high bit of every byte that is not zero. The test in find is exact only for the first zero.
            long notZero = (((word & ~HIGH) + ~HIGH) | word) & HIGH;
            count += Long.BYTES - Long.bitCount(notZero);
        }
        for (; at < to; at++) {
            if (bytes[at] == ascii) {
                count++;
            }
        }
        return count;
    }
}
