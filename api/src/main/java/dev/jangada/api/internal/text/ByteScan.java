package dev.jangada.api.internal.text;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Finds and counts one byte value, eight positions at a time (Warren, Hacker's Delight, section 6-1). Thread-safe.
 *
 * <p>The methods may read bytes of the array after the given range, but ignore them. A short range therefore needs no
 * loop over single bytes, whose end the processor cannot predict.
 */
public final class ByteScan {
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long EACH = 0x0101010101010101L;
    private static final long LOW_BITS = 0x7f7f7f7f7f7f7f7fL;

    /** Multiplying by this number moves the high bits of all eight bytes into the top byte. */
    private static final long GATHER = 0x0002040810204081L;

    private ByteScan() {}

    /** Returns the index of the first occurrence of a byte in {@code bytes[from..to)}, or {@code to}. */
    public static int find(byte[] bytes, int from, int to, byte target) {
        for (int at = from; at < to; at += Long.BYTES) {
            long found = matches(word(bytes, at), target);
            if (found != 0) {
                return Math.min(to, at + (Long.numberOfTrailingZeros(found) >>> 3));
            }
        }
        return to;
    }

    /** Returns the index of the first of three bytes in {@code bytes[from..to)}, or {@code to}. */
    public static int find(byte[] bytes, int from, int to, byte first, byte second, byte third) {
        for (int at = from; at < to; at += Long.BYTES) {
            long word = word(bytes, at);
            long found = matches(word, first) | matches(word, second) | matches(word, third);
            if (found != 0) {
                return Math.min(to, at + (Long.numberOfTrailingZeros(found) >>> 3));
            }
        }
        return to;
    }

    /**
     * Returns a mask whose bit {@code i} tells whether {@code bytes[from + i]} is one of two ASCII characters, or is a
     * control character up to the carriage return. It covers 1 to 64 bytes.
     */
    public static long delimiters(byte[] bytes, int from, int length, byte first, byte second) {
        long firsts = first * EACH;
        long seconds = second * EACH;
        long mask = 0;
        if (from <= bytes.length - Long.SIZE) {
            for (int done = 0;
                    done < Long.SIZE;
                    done += Long.BYTES) { // The compiler unrolls a loop of constant length.
                mask |= delimiters((long) LONG.get(bytes, from + done), firsts, seconds) << done;
            }
        } else {
            for (int done = 0; done < length; done += Long.BYTES) {
                mask |= delimiters(word(bytes, from + done), firsts, seconds) << done;
            }
        }
        return mask & (-1L >>> (Long.SIZE - length));
    }

    /** Returns one bit for each byte. Each addition sets the high bit of the bytes that fail one test. */
    private static long delimiters(long word, long firsts, long seconds) {
        long low = word & LOW_BITS;
        long others = ((low ^ firsts) + LOW_BITS) & ((low ^ seconds) + LOW_BITS) & (low + (0x7f - '\r') * EACH);
        return (~(others | word | LOW_BITS) * GATHER) >>> (Long.SIZE - Byte.SIZE);
    }

    /** Returns how often a byte occurs in {@code bytes[from..to)}. */
    public static int count(byte[] bytes, int from, int to, byte target) {
        int count = 0;
        int at = from;
        // HotSpot unrolls and vectorizes only counted loops. "at + 8 <= to" could overflow, so it would not be one.
        for (int end = to - (Long.BYTES - 1); at < end; at += Long.BYTES) {
            count += Long.bitCount(matches((long) LONG.get(bytes, at), target));
        }
        return count + Long.bitCount(matches(word(bytes, at), target) & ~(-1L << (Byte.SIZE * (to - at))));
    }

    /** Returns whether a number of bytes are all ASCII characters. */
    public static boolean isAscii(byte[] bytes, int from, int length) {
        long all = 0;
        int done = 0;
        for (; done < length - (Long.BYTES - 1); done += Long.BYTES) {
            all |= (long) LONG.get(bytes, from + done);
        }
        return ((all | (word(bytes, from + done) & ~(-1L << (Byte.SIZE * (length - done))))) & ~LOW_BITS) == 0;
    }

    /** Tests eight bytes, and sets the high bit of each one that equals the target. */
    private static long matches(long word, byte target) {
        long difference = word ^ ((target & 0xff) * EACH);
        return ~(((difference & LOW_BITS) + LOW_BITS) | difference | LOW_BITS);
    }

    /** Returns eight bytes, with the first one lowest. Bytes after the end of the array count as zeros. */
    public static long word(byte[] bytes, int at) {
        return at <= bytes.length - Long.BYTES ? (long) LONG.get(bytes, at) : lastBytes(bytes, at);
    }

    private static long lastBytes(byte[] bytes, int from) {
        long word = 0;
        for (int at = bytes.length - 1; at >= from; at--) {
            word = (word << Byte.SIZE) | (bytes[at] & 0xff);
        }
        return word;
    }
}
