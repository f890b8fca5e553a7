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
final class UnicodeTranscoder extends InputStream {

    private static final int BUFFER_CHARS = 8 << 10;

    private final String fileName;
    private final Charset charset;
    private final Reader text;
    private final CharsetEncoder encoder = StandardCharsets.UTF_8.newEncoder();

    /** Has one spare element, so that a surrogate pair is never divided between two reads. */
    private final char[] chars = new char[BUFFER_CHARS + 1];

    private ByteBuffer pending = ByteBuffer.allocate(0);

    UnicodeTranscoder(String fileName, InputStream in, Charset charset) {
        this.fileName = fileName;
        this.charset = charset;
        this.text = new InputStreamReader(in, charset.newDecoder());
    }

    @Override
    public int read() throws IOException {
        return fill() ? pending.get() & 0xff : -1;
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
            pending = encoder.encode(CharBuffer.wrap(chars, 0, count));
            return true;
        } catch (CharacterCodingException e) {
            throw new FormatException(
                    "file " + fileName + " starts with the byte order mark of " + charset + ", but is not valid "
                            + charset + ": replace the file, or convert it to UTF-8",
                    e);
        }
    }
}
