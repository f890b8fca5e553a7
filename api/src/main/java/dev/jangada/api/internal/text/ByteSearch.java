package dev.jangada.api.internal.text;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Searches for a byte sequence. Thread-safe.
 *
 * <p>The search compares the two rarest bytes of the sequence at eight positions at a time (SWAR; see Warren, Hacker's
 * Delight, 6-1). It compares the whole sequence only where both bytes match.
 */
public final class ByteSearch {

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long EACH = 0x0101010101010101L;
    private static final long HIGH = 0x8080808080808080L;
    /** Bytes in descending order of their frequency in English (Norvig, 2012). All other bytes count as rarer. */
    private static final String FREQUENT = " etaoinsrhldcumfpgwybvkxjqz";

    private final byte[] target;
    /** The indexes of the two rarest bytes. They are equal if the sequence has only one byte. */
    private final int rare;

    private final int second;
    private final long rareEight;
    private final long secondEight;

    /** Creates a search for a sequence, which must not change afterwards. */
    public ByteSearch(byte[] target) {
        this.target = target;
        this.rare = rarest(target, -1);
        this.second = target.length > 1 ? rarest(target, rare) : rare;
        this.rareEight = target.length == 0 ? 0 : (target[rare] & 0xff) * EACH;
        this.secondEight = target.length == 0 ? 0 : (target[second] & 0xff) * EACH;
    }

    private static int rarest(byte[] bytes, int except) {
        int best = 0;
        int rank = -1;
        for (int i = 0; i < bytes.length; i++) {
            int found = FREQUENT.indexOf(bytes[i]);
            int now = found < 0 ? FREQUENT.length() : found;
            if (now > rank && i != except) {
                best = i;
                rank = now;
            }
        }
        return best;
    }

    /** Returns whether the sequence contains a byte. */
    public boolean contains(byte value) {
        for (byte each : target) {
            if (each == value) {
                return true;
            }
        }
        return false;
    }

    /** Returns the length of the sequence in bytes. */
    public int length() {
        return target.length;
    }

    /** Returns the index of the first occurrence in {@code bytes[from..to)}, or -1. */
    public int find(byte[] bytes, int from, int to) {
        if (target.length == 0) {
            return from;
        }
        int last = to - target.length;
        int at = from;
        int lastEight = Math.min(last, bytes.length - Math.max(rare, second) - Long.BYTES);
        for (at = skip(bytes, at, lastEight + 1); at <= lastEight; at = skip(bytes, at, lastEight + 1)) {
            int position = at + (Long.numberOfTrailingZeros(candidates(bytes, at)) >>> 3);
            if (position > last) {
                return -1;
            }
            if (isAt(bytes, position)) {
                return position;
            }
            at = position + 1;
        }
        for (; at <= last; at++) {
            if (isAt(bytes, at)) {
                return at;
            }
        }
        return -1;
    }

    /**
     * Skips blocks of eight positions without a candidate. This is a separate method so that HotSpot sees a counted
     * loop.
     */
    private int skip(byte[] bytes, int from, int end) {
        int at = from;
        while (at < end && candidates(bytes, at) == 0) {
            at += Long.BYTES;
        }
        return at;
    }

    /**
     * Tests eight positions. The lowest set bit is in the byte of the first position at which both rare bytes match.
     */
    private long candidates(byte[] bytes, int at) {
        long first = (long) LONG.get(bytes, at + rare) ^ rareEight;
        long word = first | ((long) LONG.get(bytes, at + second) ^ secondEight);
        return (word - EACH) & ~word & HIGH;
    }

    private boolean isAt(byte[] bytes, int position) {
        return Arrays.equals(bytes, position, position + target.length, target, 0, target.length);
    }
}
