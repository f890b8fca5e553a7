package dev.jangada.api.text;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;

/**
 * Represents invalid UTF-8 bytes as unpaired surrogates, which never occur in valid text (PEP 383, "surrogateescape").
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
