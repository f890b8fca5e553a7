package dev.jangada.api.text;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.TextSearch;
import dev.jangada.api.internal.text.PrintableText;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A view of bytes that are usually UTF-8 text: a line, a word, a field.
 *
 * <p>A record that the engine hands out looks at a buffer that will be used again, so it <b>ends with the next record</b>, and all
 * parts of it do: what looks at their bytes then throws {@link IllegalStateException}. {@link #copy()} makes one that lasts. Nothing
 * requires the bytes to be valid UTF-8: every operation but {@link #toString()} works on bytes. Equality, hash code and order are
 * those of the bytes (unsigned). Not thread-safe.
 */
public final class Utf8 implements Comparable<Utf8> {

    private static final byte[] EMPTY = new byte[0];
    /** What a view looks at once its record has ended. */
    private static final byte[] EXPIRED = new byte[0];

    /** Set in threads that have used what ended; nobody else has a value. */
    private static final ThreadLocal<@Nullable IllegalStateException> MISUSE = new ThreadLocal<>();

    /** The record that this is a part of, or this view itself: its array is that of its parts. */
    private final Utf8 owner;

    private byte[] bytes;
    private final int offset;
    private final int length;

    /** An empty text. */
    public Utf8() {
        this(EMPTY, 0, 0);
    }

    private Utf8(byte[] bytes, int offset, int length) {
        this.owner = this;
        this.bytes = bytes;
        this.offset = offset;
        this.length = length;
    }

    /** A part of another view, which ends with it. */
    Utf8(Utf8 of, int offset, int length) {
        this.owner = of.owner;
        this.bytes = EMPTY;
        this.offset = offset;
        this.length = length;
    }

    /**
     * Encodes a string.
     *
     * @throws IllegalArgumentException when half of a surrogate pair stands alone in it
     */
    public static Utf8 of(String text) {
        byte[] encoded = ByteSink.utf8(text);
        return new Utf8(encoded, 0, encoded.length);
    }

    /** Views all of an array without copying it. */
    public static Utf8 wrap(byte[] bytes) {
        return new Utf8(bytes, 0, bytes.length);
    }

    /**
     * Views a part of an array without copying it.
     *
     * @throws IndexOutOfBoundsException when the range does not lie in the array
     */
    public static Utf8 wrap(byte[] bytes, int offset, int length) {
        if ((offset | length | (bytes.length - offset - length)) < 0) {
            throw new IndexOutOfBoundsException(
                    "range of " + length + " bytes at " + offset + " in an array of " + bytes.length);
        }
        return new Utf8(bytes, offset, length);
    }

    /** Ends the record that this belongs to, since its bytes will be others; readers do so when they go to the next one. */
    public void end() {
        owner.bytes = EXPIRED;
    }

    /**
     * The array that this view looks at; the view covers {@link #length()} bytes from {@link #offset()}.
     *
     * @throws IllegalStateException when the record that it belongs to has ended, as every method does that looks at bytes
     */
    public byte[] bytes() {
        byte[] now = owner.bytes;
        if (now == EXPIRED) {
            throw expired();
        }
        return now;
    }

    private static IllegalStateException expired() {
        IllegalStateException misuse = new IllegalStateException(
                "a text of an earlier record was used, whose bytes are others now: keep copy() or"
                        + " toString() of what is needed later");
        MISUSE.set(misuse);
        return misuse;
    }

    /**
     * What was thrown in this thread, since the last call, because a text was used whose record had ended; null if nothing. Engines
     * ask when user code has done its work, as that may have caught it.
     */
    public static @Nullable IllegalStateException takeMisuse() {
        IllegalStateException misuse = MISUSE.get();
        if (misuse != null) {
            MISUSE.remove();
        }
        return misuse;
    }

    /** Where the view starts in {@link #bytes()}. */
    public int offset() {
        return offset;
    }

    /** The number of bytes. */
    public int length() {
        return length;
    }

    /** Whether there are no bytes. */
    public boolean isEmpty() {
        return length == 0;
    }

    /**
     * The byte at an index.
     *
     * @throws IndexOutOfBoundsException when the index is negative or not below {@link #length()}
     */
    public byte byteAt(int index) {
        if (index < 0 || index >= length) {
            throw new IndexOutOfBoundsException("index " + index + " in " + length + " bytes");
        }
        return bytes()[offset + index];
    }

    /**
     * The words: maximal runs of bytes that are not space, tab, CR, LF, FF or VT. They are views, valid as long as this
     * one.
     */
    public Iterable<Utf8> words() {
        return () -> new Tokenizers.Words(this);
    }

    /** The pieces between separators, including empty ones: n separators give n + 1 pieces. They are views, too. */
    public Iterable<Utf8> split(byte separator) {
        return () -> new Tokenizers.Fields(this, separator);
    }

    /** The same for an ASCII character, such as {@code split('\t')}. */
    public Iterable<Utf8> split(char separator) {
        if (separator > 127) {
            throw new IllegalArgumentException("split needs an ASCII character, not '" + separator + "'");
        }
        return split((byte) separator);
    }

    /**
     * The decimal number that these bytes spell, with an optional sign.
     *
     * @throws NumberFormatException when they are not a number or it does not fit a long
     */
    public long parseLong() {
        byte[] digits = bytes();
        int at = offset;
        int end = offset + length;
        boolean negative = length > 0 && digits[at] == '-';
        if (negative || (length > 0 && digits[at] == '+')) {
            at++;
        }
        if (at == end) {
            throw notANumber();
        }
        long limit = negative ? Long.MIN_VALUE : -Long.MAX_VALUE;
        long result = 0; // kept negative: Long.MIN_VALUE has no positive counterpart
        while (at < end) {
            int digit = digits[at++] - '0';
            if (digit < 0 || digit > 9 || result < limit / 10) {
                throw notANumber();
            }
            result *= 10;
            if (result < limit + digit) {
                throw notANumber();
            }
            result -= digit;
        }
        return negative ? result : -result;
    }

    private NumberFormatException notANumber() {
        return new NumberFormatException(
                "not a whole number of 64 bits: '" + PrintableText.ofLine(toString(StandardCharsets.UTF_8)) + "'");
    }

    /** Whether the bytes begin with those of another view. */
    public boolean startsWith(Utf8 prefix) {
        return prefix.length <= length
                && Arrays.equals(
                        bytes(),
                        offset,
                        offset + prefix.length,
                        prefix.bytes(),
                        prefix.offset,
                        prefix.offset + prefix.length);
    }

    /** Whether the bytes begin with the UTF-8 form of a string. */
    public boolean startsWith(String prefix) {
        return startsWith(of(prefix));
    }

    /** The index of the first such byte, or -1. */
    public int indexOf(byte target) {
        return indexOf(target, 0);
    }

    /** The index of the first such ASCII character, or -1. */
    public int indexOf(char target) {
        return target > 127 ? -1 : indexOf((byte) target, 0);
    }

    /** The index of the first such byte at or after an index, or -1. */
    public int indexOf(byte target, int from) {
        byte[] searched = bytes();
        int end = offset + length;
        for (int at = offset + Math.max(from, 0); at < end; at++) {
            if (searched[at] == target) {
                return at - offset;
            }
        }
        return -1;
    }

    /** The index where the bytes of another view first occur, or -1. To look for them again and again, use {@link TextSearch}. */
    public int indexOf(Utf8 target) {
        int found = TextSearch.of(target).find(bytes(), offset, offset + length);
        return found < 0 ? -1 : found - offset;
    }

    /**
     * Whether the text matches a regular expression somewhere. ASCII text is matched without decoding it. Texts of millions of
     * characters can be matched: where Java's matcher exhausts the stack, it is given a larger one.
     *
     * @throws JobDefinitionException when that is not enough either
     */
    public boolean find(Pattern pattern) {
        CharSequence text =
                isAscii() ? new Tokenizers.AsciiSequence(bytes(), offset, length) : toString(StandardCharsets.UTF_8);
        try {
            return pattern.matcher(text).find();
        } catch (StackOverflowError e) {
            return LargeStackMatcher.find(pattern, text);
        }
    }

    private boolean isAscii() {
        byte[] looked = bytes();
        for (int at = offset; at < offset + length; at++) {
            if (looked[at] < 0) {
                return false;
            }
        }
        return true;
    }

    /** A new view of the bytes from an index to the end. */
    public Utf8 slice(int from) {
        return slice(from, length);
    }

    /**
     * A new view of the bytes from one index up to another; shares the array.
     *
     * @throws IndexOutOfBoundsException when not {@code 0 <= from <= to <= length()}
     */
    public Utf8 slice(int from, int to) {
        if (from < 0 || to < from || to > length) {
            throw new IndexOutOfBoundsException("slice from " + from + " to " + to + " of " + length + " bytes");
        }
        return new Utf8(this, offset + from, to - from);
    }

    /** A view of a copy of these bytes, which lasts. */
    public Utf8 copy() {
        byte[] copied = toByteArray();
        return new Utf8(copied, 0, copied.length);
    }

    /** A copy of these bytes. */
    public byte[] toByteArray() {
        return Arrays.copyOfRange(bytes(), offset, offset + length);
    }

    /**
     * Decodes as UTF-8. A byte that is not UTF-8 becomes the lone surrogate U+DC00 plus its value (as in Python's PEP 383), so texts that
     * differ stay different, and a job fails that emits or writes the part of the string that has one.
     */
    @Override
    public String toString() {
        String text = toString(StandardCharsets.UTF_8);
        return text.indexOf(SurrogateEscapes.REPLACEMENT) < 0 ? text : SurrogateEscapes.decode(bytes(), offset, length);
    }

    /** Decodes text in a charset. What is not valid there becomes U+FFFD, so texts that differ only in that become equal. */
    public String toString(Charset charset) {
        return new String(bytes(), offset, length, charset);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Utf8 that
                && Arrays.equals(
                        bytes(), offset, offset + length, that.bytes(), that.offset, that.offset + that.length);
    }

    @Override
    public int hashCode() {
        return Tokenizers.hash(bytes(), offset, length);
    }

    @Override
    public int compareTo(Utf8 other) {
        return Arrays.compareUnsigned(
                bytes(), offset, offset + length, other.bytes(), other.offset, other.offset + other.length);
    }
}
