package dev.jangada.tables.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.internal.text.ByteScan;
import dev.jangada.api.text.Utf8;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Skips the parts of a JSON text in place, and checks their syntax. It accepts only what Jackson accepts. Owned by one
 * thread.
 *
 * <p>A method takes the index at which a part starts, and returns the index after it. If the part is invalid or
 * unusual, it returns an index beyond the end of the text. So does any call with such an index, so a caller checks only
 * the last result.
 */
final class JsonScanner {
    /** These limits are within Jackson's limits on nesting, on numbers and on names. */
    private static final int MAX_DEPTH = 100;

    private static final int MAX_NUMBER_BYTES = 100;
    private static final int MAX_TEXT_BYTES = 50_000;

    private static final String ESCAPES = "\"\\/bfnrtu";
    private static final String ESCAPED = "\"\\/\b\f\n\r\t";
    private static final long EACH = 0x0101010101010101L;
    private static final long HIGH = 0x8080808080808080L;
    private static final byte[][] LITERALS = {padded(Utf8.of("null")), padded(Utf8.of("true")), padded(Utf8.of("false"))
    };

    private byte[] bytes = {};
    private int end;
    private boolean isTrusted;

    /** Moves to a text, and returns whether its length and its encoding allow scanning it. */
    boolean reset(Utf8 text) {
        isTrusted = false;
        bytes = text.bytes();
        end = text.offset() + text.length();
        return text.length() <= MAX_TEXT_BYTES && JsonFormat.isUtf8(text);
    }

    /** Accepts the unusual parts of the current text too, because Jackson has checked it. */
    void trust() {
        isTrusted = true;
    }

    /** Returns the byte at an index, or 0 beyond the text. */
    byte peek(int at) {
        return at < end ? bytes[at] : 0;
    }

    int unusual() {
        return end + 1;
    }

    /** Copies a text for {@link #skip}, which compares whole words. */
    static byte[] padded(Utf8 text) {
        return Arrays.copyOfRange(text.toByteArray(), 0, text.length() + Long.BYTES);
    }

    /** Skips an expected text that is not empty. */
    int skip(int start, byte[] padded) {
        int length = padded.length - Long.BYTES;
        for (int done = 0; start + length <= end; done += Long.BYTES) {
            long difference = ByteScan.word(bytes, start + done) ^ ByteScan.word(padded, done);
            if (difference != 0 || length - done <= Long.BYTES) {
                return Long.numberOfTrailingZeros(difference) / Byte.SIZE >= length - done ? start + length : unusual();
            }
        }
        return unusual();
    }

    int space(int start) {
        int at = start;
        for (byte next = peek(at); next <= ' ' && (next == ' ' || next == '\t' || next == '\r' || next == '\n'); ) {
            next = peek(++at);
        }
        return at;
    }

    /** Skips a character and the white space around it. */
    int symbol(int start, char symbol) {
        int at = space(start);
        return peek(at) == symbol ? space(at + 1) : unusual();
    }

    /** Skips the name of a member. A name with an escape is unusual. */
    int name(int start) {
        int at = plainText(start + 1);
        return peek(start) == '"' && peek(at) == '"' ? at + 1 : isTrusted ? value(start, 0) : unusual();
    }

    int value(int start, int depth) {
        byte first = peek(start);
        if (first == '"') {
            int at = plainText(start + 1);
            while (peek(at) == '\\') {
                at = plainText(escape(at + 1));
            }
            return peek(at) == '"' ? at + 1 : unusual();
        } else if (first == '{' || first == '[') {
            return depth < MAX_DEPTH || isTrusted ? container(start, first == '{' ? '}' : ']', depth) : unusual();
        } else if (isTrusted) { // The value may be a word such as NaN.
            int at = start;
            while (peek(at) > ' ' && ",]}".indexOf(peek(at)) < 0) {
                at++;
            }
            return at;
        }
        return first <= '9' ? number(start) : skip(start, LITERALS[first == 'n' ? 0 : first == 't' ? 1 : 2]);
    }

    private int container(int start, char close, int depth) {
        int at = space(start + 1);
        for (boolean isFirst = true; at < end && peek(at) != close; isFirst = false) {
            at = isFirst ? at : symbol(at, ',');
            at = space(value(close == '}' ? symbol(name(at), ':') : at, depth + 1));
        }
        return at + 1;
    }

    /** Skips to a quote, a backslash or a control character. Only the lowest mark in a word is exact. */
    private int plainText(int start) {
        for (int at = start; at < end; at += Long.BYTES) {
            long word = ByteScan.word(bytes, at);
            long marks = ((word ^ ('"' * EACH)) - EACH) | ((word ^ ('\\' * EACH)) - EACH) | (word - ' ' * EACH);
            if ((marks & ~word & HIGH) != 0) {
                return at + (Long.numberOfTrailingZeros(marks & ~word & HIGH) >>> 3);
            }
        }
        return unusual();
    }

    private int escape(int start) {
        boolean isValid = ESCAPES.indexOf(peek(start)) >= 0;
        int after = start + (peek(start) == 'u' ? 5 : 1);
        for (int at = start + 1; at < after; at++) {
            isValid &= HexFormat.isHexDigit(peek(at) & 0xff);
        }
        return isValid ? after : unusual();
    }

    private int number(int start) {
        int first = peek(start) == '-' ? start + 1 : start;
        int at = digits(first);
        boolean hasLeadingZero = peek(first) == '0' && at > first + 1;
        at = peek(at) == '.' ? digits(at + 1) : at;
        if (peek(at) == 'e' || peek(at) == 'E') {
            at = digits(peek(at + 1) == '-' || peek(at + 1) == '+' ? at + 2 : at + 1);
        }
        return hasLeadingZero || at - start > MAX_NUMBER_BYTES ? unusual() : at;
    }

    private int digits(int start) {
        int at = start;
        for (int count = Long.BYTES; count == Long.BYTES; at += count) {
            long values = ByteScan.word(bytes, at) ^ ('0' * EACH);
            count = Long.numberOfTrailingZeros(((values + (0x7f - 9) * EACH) | values) & HIGH) >>> 3;
        }
        return at > start ? at : unusual();
    }

    /** Decodes the valid text between the quotes of a string. */
    static String unescape(byte[] bytes, int start, int end) {
        String raw = new String(bytes, start, end - start, UTF_8);
        StringBuilder text = new StringBuilder(raw.length());
        int done = 0;
        for (int at = raw.indexOf('\\'); at >= 0; at = raw.indexOf('\\', done)) {
            char kind = raw.charAt(at + 1);
            text.append(raw, done, at);
            done = at + (kind == 'u' ? 6 : 2);
            text.append(
                    kind == 'u'
                            ? (char) HexFormat.fromHexDigits(raw, at + 2, done)
                            : ESCAPED.charAt(ESCAPES.indexOf(kind)));
        }
        return done == 0 ? raw : text.append(raw, done, raw.length()).toString();
    }
}
