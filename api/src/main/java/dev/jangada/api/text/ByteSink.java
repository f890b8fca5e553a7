package dev.jangada.api.text;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A growing array of bytes that types encode and render into. Reused by clearing it. Not thread-safe. */
public final class ByteSink {

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    /** The most that a Java array holds on every JVM. */
    private static final int MAX_LENGTH = Integer.MAX_VALUE - 8;

    private byte[] bytes;
    private int length;

    /** Makes an empty sink with room for some bytes. */
    public ByteSink(int capacity) {
        this.bytes = new byte[Math.max(capacity, 16)];
    }

    /** The array written so far, of which the first {@link #length()} bytes count; valid until the next write. */
    public byte[] bytes() {
        return bytes;
    }

    /** How many bytes were written. */
    public int length() {
        return length;
    }

    /** Forgets what was written. */
    public void clear() {
        length = 0;
    }

    /** Forgets what was written after a length reached earlier. */
    public void truncate(int newLength) {
        if (newLength < 0 || newLength > length) {
            throw new IllegalArgumentException("cannot truncate " + length + " bytes to " + newLength);
        }
        length = newLength;
    }

    /** Writes one byte. */
    public void write(byte b) {
        reserve(1);
        bytes[length++] = b;
    }

    /** Writes a range of an array. */
    public void write(byte[] source, int offset, int count) {
        reserve(count);
        System.arraycopy(source, offset, bytes, length, count);
        length += count;
    }

    /** Writes 8 bytes, the highest first. */
    public void writeLong(long value) {
        reserve(Long.BYTES);
        LONG.set(bytes, length, value);
        length += Long.BYTES;
    }

    /** Writes a number in decimal. */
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

    /** Writes a string of ASCII characters. */
    public void writeAscii(String text) {
        reserve(text.length());
        for (int i = 0; i < text.length(); i++) {
            bytes[length++] = (byte) text.charAt(i);
        }
    }

    /**
     * Writes the UTF-8 form of a string.
     *
     * @throws IllegalArgumentException when half of a surrogate pair stands alone in it, which has no such form
     */
    public void writeUtf8(String text) {
        int count = text.length();
        reserve(count + Long.BYTES);
        for (int at = 0; at < count; at += Long.BYTES) {
            long eight = eightAscii(text, at);
            if (eight < 0) {
                byte[] encoded = utf8(text);
                write(encoded, 0, encoded.length);
                return;
            }
            LONG.set(bytes, length + at, eight);
        }
        length += count;
    }

    /** The UTF-8 form of a string. The JDK writes '?' for half a character, and keys that differ would become one. */
    static byte[] utf8(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isSurrogate(c)) {
                if (i + 1 == text.length() || !Character.isSurrogatePair(c, text.charAt(i + 1))) {
                    throw unpairedSurrogate(c, i);
                }
                i++;
            }
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Nobody can tell a stray byte from the second half of some characters. */
    private static IllegalArgumentException unpairedSurrogate(char half, int index) {
        String cut = "cut it between characters, as text.offsetByCodePoints finds them";
        int stray = SurrogateEscapes.byteOf(half);
        if (stray < 0) {
            return new IllegalArgumentException("the string has half a character (\\u" + Integer.toHexString(half)
                    + ") at index " + index + ", which can't be written: where it is cut, " + cut);
        }
        return new IllegalArgumentException("the string was made of text that is not UTF-8 (byte 0x"
                + Integer.toHexString(stray) + " at index " + index + "): keep the Utf8, name the charset, as in"
                + " line.toString(ISO_8859_1), or convert the file with iconv"
                + (index == 0 ? "; if you have cut the string there, " + cut : ""));
    }

    /**
     * Eight characters from a position on, the last one again where the text has ended; or -1 if one is not ASCII. Without a
     * branch that depends on the length: a processor guesses that wrong for most words, which costs more than all the rest.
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

    /** Makes room for more bytes, so that {@link #bytes()} does not move while they are written. */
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
