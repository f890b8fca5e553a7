package dev.jangada.engine.input;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Finds and counts LF bytes, eight at a time (SWAR, after Warren, Hacker's Delight, 6-1). */
public final class Newlines {

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long LF = 0x0a0a0a0a0a0a0a0aL;
    private static final long LOW = 0x0101010101010101L;
    private static final long HIGH = 0x8080808080808080L;

    private Newlines() {}

    /** The index of the first LF in {@code bytes[from..to)}, or -1. */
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

    /** The index of the last LF in {@code bytes[from..to)}, or {@code from - 1}. */
    static int lastBefore(byte[] bytes, int from, int to) {
        int at = to - 1;
        while (at >= from && bytes[at] != '\n') {
            at--;
        }
        return at;
    }

    /** How many LF there are in {@code bytes[from..to)}. */
    public static long count(byte[] bytes, int from, int to) {
        return count(bytes, from, to, (byte) '\n');
    }

    /** How many bytes in {@code bytes[from..to)} are a certain one of ASCII. */
    public static long count(byte[] bytes, int from, int to, byte wanted) {
        long eight = wanted * LOW;
        long count = 0;
        int at = from;
        // Not "at + 8 <= to", which may overflow: HotSpot unrolls and vectorises only loops whose turns it can count.
        for (int end = to - (Long.BYTES - 1); at < end; at += Long.BYTES) {
            long word = (long) LONG.get(bytes, at) ^ eight;
            // Exact for every byte, unlike the test above: the high bit is set where the low seven are not all zero.
            long notZero = (((word & ~HIGH) + ~HIGH) | word) & HIGH;
            count += Long.BYTES - Long.bitCount(notZero);
        }
        for (; at < to; at++) {
            if (bytes[at] == wanted) {
                count++;
            }
        }
        return count;
    }
}
