package dev.jangada.scripts.json;

import dev.jangada.api.internal.text.ByteScan;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Converts between bytes and JSON strings. Unlike a JSON library, it passes on bytes that are not UTF-8. Malformed text
 * causes an {@link IllegalArgumentException}. Thread-safe.
 */
public final class JsonStrings {
    private static final String ESCAPED = "\"\\/bfnrt";
    private static final String UNESCAPED = "\"\\/\b\f\n\r\t";
    private static final int UNICODE_ESCAPE_BYTES = 6;

    private JsonStrings() {}

    private static IllegalArgumentException malformed(byte[] json, int at, int end) {
        return new IllegalArgumentException("malformed JSON at " + PrintableText.quoted(json, at, end));
    }

    /** Appends any bytes as a JSON string. Only quotes, backslashes and control characters are escaped. */
    public static void writeString(Utf8 content, ByteSink out) {
        byte[] text = content.bytes();
        int from = content.offset();
        int to = from + content.length();
        out.write((byte) '"');
        int plain = from;
        for (int at = from; at < to; at++) {
            byte b = text[at];
            if (b == '"' || b == '\\' || (b < ' ' && b >= 0)) {
                out.write(text, plain, at - plain);
                plain = at + 1;
                int index = UNESCAPED.indexOf(b);
                out.write((byte) '\\');
                if (index >= 0) {
                    out.write((byte) ESCAPED.charAt(index));
                } else {
                    out.writeAscii("u00" + HexFormat.of().toHexDigits(b));
                }
            }
        }
        out.write(text, plain, to - plain);
        out.write((byte) '"');
    }

    /** Appends the content of a JSON string. */
    public static void readString(Utf8 string, ByteSink out) {
        byte[] json = string.bytes();
        int at = string.offset() + 1;
        int end = string.offset() + string.length() - 1;
        while (true) {
            int escape = ByteScan.find(json, at, end, (byte) '\\');
            out.write(json, at, escape - at);
            if (escape == end) {
                return;
            }
            int index = ESCAPED.indexOf(json[escape + 1]);
            if (index >= 0) {
                out.write((byte) UNESCAPED.charAt(index));
                at = escape + 2;
            } else {
                at = readUnicodeEscape(json, escape, end, out);
            }
        }
    }

    private static int readUnicodeEscape(byte[] json, int at, int end, ByteSink out) {
        char first = codeUnit(json, at, end);
        int next = at + UNICODE_ESCAPE_BYTES;
        if (!Character.isSurrogate(first)) {
            out.writeUtf8(String.valueOf(first));
            return next;
        } else if (next + 1 < end && json[next] == '\\' && json[next + 1] == 'u') {
            char second = codeUnit(json, next, end);
            if (Character.isSurrogatePair(first, second)) {
                out.writeUtf8(new String(new char[] {first, second}));
                return next + UNICODE_ESCAPE_BYTES;
            }
        }
        throw new IllegalArgumentException("a string has the unpaired surrogate \\u" + Integer.toHexString(first)
                + ", which UTF-8 cannot encode: split strings only between code points");
    }

    private static char codeUnit(byte[] json, int at, int end) {
        if (at + UNICODE_ESCAPE_BYTES > end || json[at + 1] != 'u') {
            throw malformed(json, at, end);
        }
        return (char) HexFormat.fromHexDigits(new String(json, at + 2, 4, StandardCharsets.US_ASCII));
    }

    /** Appends a text unchanged. */
    public static void append(Utf8 text, ByteSink out) {
        out.write(text.bytes(), text.offset(), text.length());
    }

    /** Returns a view of the content of a buffer. It is valid until the buffer changes. */
    public static Utf8 view(ByteSink buffer) {
        return Utf8.wrap(buffer.bytes(), 0, buffer.length());
    }
}
