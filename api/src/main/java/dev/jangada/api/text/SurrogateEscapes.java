package dev.jangada.api.text;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;

/** Escapes the bytes of a text that are not UTF-8 as lone surrogates, which no text has (PEP 383, "surrogateescape"). */
public final class SurrogateEscapes {
    /** What the JDK puts for all of them alike. */
    public static final char REPLACEMENT = '\ufffd';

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

    /** The byte that a lone surrogate stands for, or -1. */
    static int byteOf(char surrogate) {
        return surrogate >= BASE + 0x80 && surrogate <= BASE + 0xff ? surrogate - BASE : -1;
    }
}
