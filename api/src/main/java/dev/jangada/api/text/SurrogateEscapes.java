package dev.jangada.api.text;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;

/**
 * Represents invalid UTF-8 bytes as unpaired surrogates, which never occur in valid text (PEP 383, "surrogateescape").
 *
 * <p>The JDK maps all invalid bytes to one character, so different names in a Latin-1 file would silently become one
 * key. Encoding rejects unpaired surrogates, so a job fails only if it emits or writes such a string. Throwing in
 * {@code toString()} would also fail a job over a bad byte in a field that it never uses.
 */
final class SurrogateEscapes {
    /** The character that the JDK substitutes for any invalid sequence. */
    static final char REPLACEMENT = '\ufffd';

    private static final int BASE = 0xdc00;

    private SurrogateEscapes() {}

    static String decode(byte[] bytes, int offset, int length) {
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes, offset, length);
        CharBuffer out = CharBuffer.allocate(length);
        while (decoder.decode(in, out, true).isError()) {
            out.put((char) (BASE + Byte.toUnsignedInt(in.get())));
        }
        return out.flip().toString();
    }

    /** Returns the byte that an unpaired surrogate represents, or -1. */
    static int byteOf(char surrogate) {
        return surrogate >= BASE + 0x80 && surrogate <= BASE + 0xff ? surrogate - BASE : -1;
    }
}
