package dev.jangada.formats;

import dev.jangada.api.format.FormatException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;

/** Converts a stream of UTF-16 or UTF-32 to UTF-8, and rejects malformed input. Not thread-safe. */
final class UnicodeTranscoder extends BulkInputStream {

    private static final int BUFFER_CHARS = 8 << 10;

    /** What a byte order mark becomes in the other byte order. It is not a character. */
    private static final char SWAPPED_MARK = 0xfffe;

    /** The number of chars with two printable bytes that, with a following LF byte, are a line of ASCII. */
    private static final int ASCII_CHARS = 4;

    private final String fileName;
    private final Charset charset;
    private final Reader text;
    private final CharsetEncoder encoder = StandardCharsets.UTF_8.newEncoder();

    /** Has one spare element, so that a surrogate pair is never divided between two reads. */
    private final char[] chars = new char[BUFFER_CHARS + 1];

    private ByteBuffer pending = ByteBuffer.allocate(0);
    private int asciiChars;

    UnicodeTranscoder(String fileName, InputStream in, Charset charset) {
        this.fileName = fileName;
        this.charset = charset;
        this.text = new InputStreamReader(in, charset.newDecoder());
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        if (!fill()) {
            return -1;
        }
        int count = Math.min(length, pending.remaining());
        pending.get(buffer, offset, count);
        return count;
    }

    /** Makes at least one byte pending; returns false at the end of the text. */
    private boolean fill() throws IOException {
        if (pending.hasRemaining()) {
            return true;
        }
        try {
            int count = text.read(chars, 0, BUFFER_CHARS);
            if (count < 0) {
                return false;
            }
            if (Character.isHighSurrogate(chars[count - 1])) {
                chars[count++] = (char) text.read();
            }
            checkOneEncoding(count);
            pending = encoder.encode(CharBuffer.wrap(chars, 0, count));
            return true;
        } catch (CharacterCodingException e) {
            throw new FormatException(
                    "file " + fileName + " starts with the byte order mark of " + charset + ", but is not valid "
                            + charset + ": replace the file, or convert it to UTF-8",
                    e);
        }
    }

    /**
     * Rejects text that was appended in another encoding. Most of it is valid UTF-16, and would be read as Chinese.
     *
     * <p>In UTF-16LE, a line of ASCII looks like Chinese that runs into a letter of the Gurmukhi or Gujarati script.
     * In UTF-16BE, it looks like ordinary Chinese.
     */
    private void checkOneEncoding(int count) throws FormatException {
        boolean isLittleEndian = charset.equals(StandardCharsets.UTF_16LE);
        for (int i = 0; i < count; i++) {
            int high = chars[i] >> Byte.SIZE;
            if (chars[i] == SWAPPED_MARK || (isLittleEndian && high == '\n' && asciiChars == ASCII_CHARS)) {
                throw new FormatException("file " + fileName + " starts in " + charset
                        + ", but continues in another encoding: convert its parts to UTF-8 before you join them");
            }
            asciiChars = isPrintable(high) && isPrintable(chars[i] & 0xff) ? Math.min(ASCII_CHARS, asciiChars + 1) : 0;
        }
    }

    private static boolean isPrintable(int ascii) {
        return ascii >= ' ' && ascii <= '~';
    }
}
