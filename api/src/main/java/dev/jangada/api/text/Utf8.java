package dev.jangada.api.text;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.text.ByteScan;
import dev.jangada.api.internal.text.ByteSearch;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.internal.text.ShortNumbers;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A read-only view of a range of bytes, usually UTF-8 text such as a line, a word or a field. It corresponds to
 * {@code Text} in Hadoop, and it lets a job process text without decoding or copying it.
 *
 * <pre>{@code
 * job.read(Text.utf8()).filter(line -> line.startsWith("GET ")).flatMap(Utf8::words).countByValue().writeText();
 * }</pre>
 *
 * <p><b>A view of an input record expires when the next record is read</b>, because the engine reuses its buffer.
 * Words, fields and slices of the view expire with it. Reading an expired view throws {@link IllegalStateException} and
 * fails the job, even if the exception is caught. Call {@link #copy()} or {@link #toString()} to keep the text longer.
 * The keys and values that a reduce or combine function receives do not expire.
 *
 * <p>The bytes need not be valid UTF-8. Lengths and indexes count bytes, not characters. Views are equal if their bytes
 * are equal, and they are ordered by their unsigned bytes. This class is not thread-safe.
 */
public final class Utf8 implements Comparable<Utf8> {

    private static final byte[] EMPTY = new byte[0];
    /** The marker that replaces the array of an expired view. */
    private static final byte[] EXPIRED = new byte[0];

    /** The exception from the last use of an expired view in each thread. */
    private static final ThreadLocal<@Nullable IllegalStateException> MISUSE = new ThreadLocal<>();

    /** The view that holds the array: this view itself, or the view from which it was sliced. */
    private final Utf8 owner;

    private byte[] bytes;
    private final int offset;
    private final int length;

    /** Creates an empty text. */
    public Utf8() {
        this(EMPTY, 0, 0);
    }

    private Utf8(byte[] bytes, int offset, int length) {
        this.owner = this;
        this.bytes = bytes;
        this.offset = offset;
        this.length = length;
    }

    /** Creates a slice of another view, which expires together with that view. */
    Utf8(Utf8 of, int offset, int length) {
        this.owner = of.owner;
        this.bytes = EMPTY;
        this.offset = offset;
        this.length = length;
    }

    /**
     * Encodes a string as UTF-8.
     *
     * @param text the string
     * @return a view of a new array
     * @throws IllegalArgumentException if the string contains an unpaired surrogate
     */
    public static Utf8 of(String text) {
        byte[] encoded = ByteSink.utf8(text);
        return new Utf8(encoded, 0, encoded.length);
    }

    /**
     * Creates a view of an array without copying it.
     *
     * @param bytes the array, which must not change while the view is in use
     * @return the view
     */
    public static Utf8 wrap(byte[] bytes) {
        return new Utf8(bytes, 0, bytes.length);
    }

    /**
     * Creates a view of a range of an array without copying it.
     *
     * @param bytes the array, whose range must not change while the view is in use
     * @param offset the index of the first byte
     * @param length the number of bytes
     * @return the view
     * @throws IndexOutOfBoundsException if the range is not within the array
     */
    public static Utf8 wrap(byte[] bytes, int offset, int length) {
        if ((offset | length | (bytes.length - offset - length)) < 0) {
            throw new IndexOutOfBoundsException(
                    "range of " + length + " bytes at " + offset + " in an array of " + bytes.length);
        }
        return new Utf8(bytes, offset, length);
    }

    /** Expires this view and all views that share its owner. Called through {@code EngineAccess}. */
    void expire() {
        owner.bytes = EXPIRED;
    }

    /**
     * Returns the underlying array without copying it. The view covers {@link #length()} bytes, starting at
     * {@link #offset()}. Do not modify the array.
     *
     * @return the array
     * @throws IllegalStateException if the view has expired
     */
    public byte[] bytes() {
        byte[] array = owner.bytes;
        if (array == EXPIRED) {
            throw expired();
        }
        return array;
    }

    private static IllegalStateException expired() {
        IllegalStateException misuse = new IllegalStateException(
                "a Utf8 view was used after its record had expired: call copy() or toString() to keep the text");
        MISUSE.set(misuse);
        return misuse;
    }

    /** Returns and clears this thread's last use of an expired view. Called through {@code EngineAccess}. */
    static @Nullable IllegalStateException takeMisuse() {
        IllegalStateException misuse = MISUSE.get();
        if (misuse != null) {
            MISUSE.remove();
        }
        return misuse;
    }

    /**
     * Returns the start of this view.
     *
     * @return the index of the first byte in {@link #bytes()}
     */
    public int offset() {
        return offset;
    }

    /**
     * Returns the length of this view.
     *
     * @return the number of bytes
     */
    public int length() {
        return length;
    }

    /**
     * Tests whether this view is empty.
     *
     * @return true if the length is 0
     */
    public boolean isEmpty() {
        return length == 0;
    }

    /**
     * Returns one byte.
     *
     * @param index the index within this view
     * @return the byte
     * @throws IndexOutOfBoundsException if the index is negative or not less than {@link #length()}
     */
    public byte byteAt(int index) {
        if (index < 0 || index >= length) {
            throw new IndexOutOfBoundsException("index " + index + " in " + length + " bytes");
        }
        return bytes()[offset + index];
    }

    /**
     * Splits the text into words at whitespace: space, tab, CR, LF, FF and VT.
     *
     * @return the non-empty words, as views that expire with this view
     */
    public Iterable<Utf8> words() {
        return () -> new Tokenizers.Words(this);
    }

    /**
     * Splits the text at a separator. Empty fields are included, so n separators yield n + 1 fields.
     *
     * @param separator the separator byte
     * @return the fields, as views that expire with this view
     */
    public Iterable<Utf8> split(byte separator) {
        return () -> new Tokenizers.Fields(this, separator);
    }

    /**
     * Splits the text at an ASCII character, like {@link #split(byte)}.
     *
     * @param separator the separator, such as {@code '\t'}
     * @return the fields, as views that expire with this view
     * @throws IllegalArgumentException if the separator is not ASCII
     */
    public Iterable<Utf8> split(char separator) {
        if (separator > 127) {
            throw new IllegalArgumentException("split needs an ASCII character, not '" + separator + "'");
        }
        return split((byte) separator);
    }

    /**
     * Parses the text as a decimal integer with an optional sign.
     *
     * @return the number
     * @throws NumberFormatException if the text is not an integer or does not fit in a {@code long}
     */
    public long parseLong() {
        long number = ShortNumbers.whole(bytes(), offset, length);
        return number >= 0 ? number : parseDigitByDigit();
    }

    private long parseDigitByDigit() {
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
        long result = 0; // Accumulated as a negative number, so that Long.MIN_VALUE fits.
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
                "not a 64-bit integer: '" + PrintableText.ofLine(toString(StandardCharsets.UTF_8)) + "'");
    }

    /**
     * Tests whether the text starts with a prefix.
     *
     * @param prefix the prefix
     * @return true if the first bytes equal the prefix
     */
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

    /**
     * Tests whether the text starts with a string.
     *
     * @param prefix the prefix, which is encoded as UTF-8 on each call
     * @return true if the first bytes equal the prefix
     */
    public boolean startsWith(String prefix) {
        return startsWith(of(prefix));
    }

    /**
     * Finds the first occurrence of a byte.
     *
     * @param target the byte to find
     * @return its index, or -1
     */
    public int indexOf(byte target) {
        return indexOf(target, 0);
    }

    /**
     * Finds the first occurrence of an ASCII character.
     *
     * @param target the character to find
     * @return its index, or -1 if it does not occur or is not ASCII
     */
    public int indexOf(char target) {
        return target > 127 ? -1 : indexOf((byte) target, 0);
    }

    /**
     * Finds the first occurrence of a byte at or after an index.
     *
     * @param target the byte to find
     * @param from the index at which the search starts
     * @return its index, or -1
     */
    public int indexOf(byte target, int from) {
        int end = offset + length;
        int found = ByteScan.find(bytes(), offset + Math.min(Math.max(from, 0), length), end, target);
        return found == end ? -1 : found - offset;
    }

    /**
     * Finds the first occurrence of another text. To search for the same text in many records, {@code TextSearch} is
     * faster.
     *
     * @param target the text to find
     * @return the index of its first byte, or -1
     */
    public int indexOf(Utf8 target) {
        int found = new ByteSearch(target.toByteArray()).find(bytes(), offset, offset + length);
        return found < 0 ? -1 : found - offset;
    }

    /**
     * Tests whether a regular expression matches anywhere in the text. ASCII text is matched without decoding it. If
     * the match overflows the stack, it is repeated with a 128 MiB stack.
     *
     * @param pattern the regular expression
     * @return true if there is a match
     * @throws JobDefinitionException if the larger stack also overflows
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
        byte[] array = bytes();
        for (int at = offset; at < offset + length; at++) {
            if (array[at] < 0) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns a view of the bytes from an index to the end.
     *
     * @param from the index of the first byte
     * @return a view that expires with this view
     * @throws IndexOutOfBoundsException unless {@code 0 <= from <= length()}
     */
    public Utf8 slice(int from) {
        return slice(from, length);
    }

    /**
     * Returns a view of a range of the bytes.
     *
     * @param from the index of the first byte
     * @param to the index after the last byte
     * @return a view that expires with this view
     * @throws IndexOutOfBoundsException unless {@code 0 <= from <= to <= length()}
     */
    public Utf8 slice(int from, int to) {
        if (from < 0 || to < from || to > length) {
            throw new IndexOutOfBoundsException("slice from " + from + " to " + to + " of " + length + " bytes");
        }
        return new Utf8(this, offset + from, to - from);
    }

    /**
     * Copies the text, so that it can be kept.
     *
     * @return a view of a new array, which does not expire
     */
    public Utf8 copy() {
        byte[] copied = toByteArray();
        return new Utf8(copied, 0, copied.length);
    }

    /**
     * Copies the bytes.
     *
     * @return a new array
     */
    public byte[] toByteArray() {
        return Arrays.copyOfRange(bytes(), offset, offset + length);
    }

    /**
     * Decodes the text as UTF-8. An invalid byte becomes the unpaired surrogate U+DC00 plus the byte's value, as in
     * Python (PEP 383). Different texts therefore yield different strings. A job fails if it shuffles or writes a
     * string with such a surrogate.
     *
     * @return the string
     */
    @Override
    public String toString() {
        String text = toString(StandardCharsets.UTF_8);
        return text.indexOf(SurrogateEscapes.REPLACEMENT) < 0 ? text : SurrogateEscapes.decode(bytes(), offset, length);
    }

    /**
     * Decodes the text with a given charset. Invalid sequences become U+FFFD, so different texts can yield the same
     * string.
     *
     * @param charset the charset of the bytes
     * @return the string
     */
    public String toString(Charset charset) {
        return new String(bytes(), offset, length, charset);
    }

    /**
     * Tests whether the text equals a string.
     *
     * @param text the string, which is encoded as UTF-8 on each call
     * @return true if the bytes are equal
     */
    public boolean contentEquals(String text) {
        return equals(of(text));
    }

    /**
     * Compares the bytes of two views.
     *
     * @throws JobDefinitionException if {@code other} is a {@code String}. The answer would be false even for the same
     *     text, so the comparison is a mistake
     */
    @Override
    public boolean equals(@Nullable Object other) {
        if (other instanceof Utf8 that) {
            return Arrays.equals(
                    bytes(), offset, offset + length, that.bytes(), that.offset, that.offset + that.length);
        } else if (other instanceof String) {
            throw new JobDefinitionException(
                    "a Utf8 is compared with a String, which it never equals: use contentEquals(...) or toString()");
        }
        return false;
    }

    /**
     * Returns the hash code of {@link #toString()}. A lookup in a hash table that has the same text as a {@code String}
     * therefore reaches {@link #equals}, and fails instead of finding nothing.
     */
    @Override
    public int hashCode() {
        byte[] array = bytes();
        int hash = 0;
        for (int at = offset; at < offset + length; at++) {
            if (array[at] < 0) {
                return toString().hashCode();
            }
            hash = 31 * hash + array[at];
        }
        return hash;
    }

    @Override
    public int compareTo(Utf8 other) {
        return Arrays.compareUnsigned(
                bytes(), offset, offset + length, other.bytes(), other.offset, other.offset + other.length);
    }
}
