package dev.jangada.api.function;

import dev.jangada.api.text.Utf8;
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
public final class TextSearch implements FilterFunction<Utf8> {

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long EACH = 0x0101010101010101L;
    private static final long HIGH = 0x8080808080808080L;
    /** Bytes in descending order of their frequency in English (Norvig, 2012). All other bytes count as rarer. */
    private static final String FREQUENT = " etaoinsrhldcumfpgwybvkxjqz";

    private final byte[] wanted;
    /** The indexes of the two rarest bytes. They are equal if the sequence has only one byte. */
    private final int rare;

    private final int second;
    private final long rareEight;
    private final long secondEight;

    private TextSearch(byte[] wanted) {
        this.wanted = wanted;
        this.rare = rarest(wanted, -1);
        this.second = wanted.length > 1 ? rarest(wanted, rare) : rare;
        this.rareEight = wanted.length == 0 ? 0 : (wanted[rare] & 0xff) * EACH;
        this.secondEight = wanted.length == 0 ? 0 : (wanted[second] & 0xff) * EACH;
    }

    /** Looks for the UTF-8 form of a text. An empty one is found everywhere. */
    public static TextSearch of(String text) {
        return new TextSearch(Utf8.of(text).toByteArray());
    }

    /** Looks for the bytes of a view, of which it makes a copy. */
    public static TextSearch of(Utf8 text) {
        return new TextSearch(text.toByteArray());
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

    /** Whether a text contains the one looked for. */
    @Override
    public boolean test(Utf8 text) {
        return find(text.bytes(), text.offset(), text.offset() + text.length()) >= 0;
    }

    /** Returns whether the sequence contains a byte. */
    public boolean has(byte value) {
        for (byte each : wanted) {
            if (each == value) {
                return true;
            }
        }
        return false;
    }

    /** Returns the length of the sequence in bytes. */
    public int length() {
        return wanted.length;
    }

    /** Returns the index of the first occurrence in {@code bytes[from..to)}, or -1. */
    public int find(byte[] bytes, int from, int to) {
        if (wanted.length == 0) {
            return from;
        }
        int last = to - wanted.length;
        int at = from;
        int lastEight = Math.min(last, bytes.length - Math.max(rare, second) - Long.BYTES);
        for (at = skip(bytes, at, lastEight + 1); at <= lastEight; at = skip(bytes, at, lastEight + 1)) {
            int place = at + (Long.numberOfTrailingZeros(candidates(bytes, at)) >>> 3);
            if (place > last) {
                return -1;
            }
            if (isAt(bytes, place)) {
                return place;
            }
            at = place + 1;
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

    private boolean isAt(byte[] bytes, int place) {
        return Arrays.equals(bytes, place, place + wanted.length, wanted, 0, wanted.length);
    }
}
