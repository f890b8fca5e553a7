package dev.jangada.api.text;

import dev.jangada.api.internal.text.ByteScan;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A growable byte buffer, into which a {@code Type} encodes and renders values. Call {@link #clear} to reuse it. A
 * write that would make the buffer larger than 2 GiB throws {@link IllegalArgumentException}. This class is not
 * thread-safe.
 */
public final class ByteSink {

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    /** The largest array length that every JVM supports. */
    private static final int MAX_LENGTH = Integer.MAX_VALUE - 8;

    /** For a longer string, the JDK's encoder is faster despite its temporary array. */
    private static final int MAX_SHORT_CHARS = 16;

    private byte[] bytes;
    private int length;

    /**
     * Creates an empty buffer.
     *
     * @param capacity the initial capacity in bytes
     */
    public ByteSink(int capacity) {
        this.bytes = new byte[Math.max(capacity, 16)];
    }

    /**
     * Returns the underlying array without copying it. The next write may replace the array.
     *
     * @return an array whose first {@link #length()} bytes are the content
     */
    public byte[] bytes() {
        return bytes;
    }

    /**
     * Returns the length of the content.
     *
     * @return the number of bytes
     */
    public int length() {
        return length;
    }

    /** Discards the content and keeps the capacity. */
    public void clear() {
        length = 0;
    }

    /**
     * Discards the content after a given length.
     *
     * @param newLength the number of bytes to keep
     * @throws IllegalArgumentException if {@code newLength} is negative or greater than {@link #length()}
     */
    public void truncate(int newLength) {
        if (newLength < 0 || newLength > length) {
            throw new IllegalArgumentException("cannot truncate " + length + " bytes to " + newLength);
        }
        length = newLength;
    }

    /**
     * Appends one byte.
     *
     * @param b the byte
     */
    public void write(byte b) {
        reserve(1);
        bytes[length++] = b;
    }

    /**
     * Appends a range of an array.
     *
     * @param source the array
     * @param offset the index of the first byte
     * @param count the number of bytes
     */
    public void write(byte[] source, int offset, int count) {
        reserve(count);
        System.arraycopy(source, offset, bytes, length, count);
        length += count;
    }

    /**
     * Appends a number as 8 big-endian bytes. Negative numbers sort after positive numbers in this form; use
     * {@code Type.LONG} for an order-preserving encoding.
     *
     * @param value the number
     */
    public void writeLong(long value) {
        reserve(Long.BYTES);
        LONG.set(bytes, length, value);
        length += Long.BYTES;
    }

    /**
     * Appends a number as decimal text.
     *
     * @param value the number
     */
    public void writeDecimal(long value) {
        if (value == Long.MIN_VALUE) {
            writeAscii(Long.toString(value));
            return;
        }
        long rest = Math.abs(value);
        int digits = 1;
        for (long power = 10; digits < 19 && rest >= power; power *= 10) {
            digits++;
        }
        int total = digits + (value < 0 ? 1 : 0);
        reserve(total);
        for (int at = length + total - 1; digits > 0; digits--) {
            bytes[at--] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
        if (value < 0) {
            bytes[length] = '-';
        }
        length += total;
    }

    /**
     * Appends a string with one byte for each character.
     *
     * @param text a string of ASCII characters, which is not checked
     */
    public void writeAscii(String text) {
        reserve(text.length());
        for (int i = 0; i < text.length(); i++) {
            bytes[length++] = (byte) text.charAt(i);
        }
    }

    /**
     * Appends a string as UTF-8.
     *
     * @param text the string
     * @throws IllegalArgumentException if the string contains an unpaired surrogate
     */
    public void writeUtf8(String text) {
        int count = text.length();
        reserve(count + Long.BYTES);
        for (int at = 0; at < count; at += Long.BYTES) {
            long eight = count > MAX_SHORT_CHARS ? -1 : eightAscii(text, at);
            if (eight < 0) {
                byte[] encoded = utf8(text);
                write(encoded, 0, encoded.length);
                return;
            }
            LONG.set(bytes, length + at, eight);
        }
        length += count;
    }

    /**
     * Encodes a string. Rejects unpaired surrogates, which the JDK would replace by '?', so that different keys stay
     * different.
     */
    static byte[] utf8(String text) {
        byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
        boolean mayBeReplaced = ByteScan.find(encoded, 0, encoded.length, (byte) '?') < encoded.length;
        for (int i = 0; mayBeReplaced && i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isSurrogate(c)) {
                if (i + 1 == text.length() || !Character.isSurrogatePair(c, text.charAt(i + 1))) {
                    throw unpairedSurrogate(c, i);
                }
                i++;
            }
        }
        return encoded;
    }

    /**
     * An escaped byte at index 0 could also be the second half of a split pair, so the message then mentions both
     * causes.
     */
    private static IllegalArgumentException unpairedSurrogate(char surrogate, int index) {
        String advice = "split strings only between code points, for example with offsetByCodePoints";
        int invalidByte = SurrogateEscapes.byteOf(surrogate);
        if (invalidByte < 0) {
            return new IllegalArgumentException(
                    "the string has an unpaired surrogate (\\u" + Integer.toHexString(surrogate) + ") at index " + index
                            + ", which UTF-8 cannot encode: " + advice);
        }
        return new IllegalArgumentException("the string was decoded from text that is not UTF-8 (byte 0x"
                + Integer.toHexString(invalidByte) + " at index " + index
                + "): convert the file with iconv, or read it with Text.utf8() and"
                + " keep the Utf8 or name the charset, as in line.toString(ISO_8859_1)"
                + (index == 0 ? "; if this is a substring, " + advice : ""));
    }

    /**
     * Packs eight characters into a word, or returns -1 if one is not ASCII. Past the end of the text, the last
     * character is repeated. This avoids a branch on the length, whose mispredictions would cost more than the rest of
     * the method.
     */
    private static long eightAscii(String text, int at) {
        int last = text.length() - 1;
        int c0 = text.charAt(at);
        int c1 = text.charAt(Math.min(at + 1, last));
        int c2 = text.charAt(Math.min(at + 2, last));
        int c3 = text.charAt(Math.min(at + 3, last));
        int c4 = text.charAt(Math.min(at + 4, last));
        int c5 = text.charAt(Math.min(at + 5, last));
        int c6 = text.charAt(Math.min(at + 6, last));
        int c7 = text.charAt(Math.min(at + 7, last));
        if ((c0 | c1 | c2 | c3 | c4 | c5 | c6 | c7) >= 128) {
            return -1;
        }
        int high = (c0 << 8 | c1) << 16 | c2 << 8 | c3;
        int low = (c4 << 8 | c5) << 16 | c6 << 8 | c7;
        return (long) high << Integer.SIZE | low;
    }

    /**
     * Ensures capacity, so that the next writes do not replace the array that {@link #bytes()} returns.
     *
     * @param more the number of bytes that will be appended
     */
    public void reserve(int more) {
        if (more > bytes.length - length) {
            grow(more);
        }
    }

    private void grow(int more) {
        long needed = (long) length + more;
        if (more < 0 || needed > MAX_LENGTH) {
            throw new IllegalArgumentException("a record of " + needed + " bytes is too large: the limit is 2 GiB");
        }
        bytes = Arrays.copyOf(bytes, (int) Math.min(MAX_LENGTH, Math.max(needed, bytes.length * 2L)));
    }
}
