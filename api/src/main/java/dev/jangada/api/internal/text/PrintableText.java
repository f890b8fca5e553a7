package dev.jangada.api.internal.text;

import java.nio.charset.StandardCharsets;
import java.util.Collection;

/**
 * Escapes untrusted text, such as keys in error messages, so that it cannot control a terminal. Control characters and
 * bidirectional formatting characters are written as Java escape sequences.
 */
public final class PrintableText {
    /** Quoted text is truncated after this number of characters. */
    private static final int MAX_QUOTED_CHARS = 100;

    private PrintableText() {}

    /** Escapes a text, including its line breaks and tabs. */
    public static String ofLine(CharSequence text) {
        return escape(text, false);
    }

    /** Escapes a text, but keeps its line breaks and tabs. */
    public static String ofLines(CharSequence text) {
        return escape(text, true);
    }

    /** Returns a range of UTF-8 bytes for an error message: escaped, truncated if it is long, and in single quotes. */
    public static String quoted(byte[] text, int from, int to) {
        String begin = SecretMask.current()
                .apply(new String(text, from, Math.min(to - from, 4 * MAX_QUOTED_CHARS), StandardCharsets.UTF_8));
        String shown = begin.length() <= MAX_QUOTED_CHARS ? begin : begin.substring(0, MAX_QUOTED_CHARS) + "...";
        return "'" + ofLine(shown) + "'";
    }

    /** Returns a string for an error message: escaped, truncated if it is long, and in single quotes. */
    public static String quoted(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return quoted(bytes, 0, bytes.length);
    }

    /** Joins the first names for a message, and counts the others, as in "a, b and 3 more". */
    public static String list(Collection<String> names, int shown, String separator) {
        return String.join(separator, names.stream().limit(shown).toList())
                + (names.size() > shown ? " and " + (names.size() - shown) + " more" : "");
    }

    private static String escape(CharSequence text, boolean keepsLines) {
        StringBuilder shown = null;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean stays = !isControl(c) || (keepsLines && (c == '\n' || c == '\t' || isBeforeNewline(text, i)));
            if (!stays && shown == null) {
                shown = new StringBuilder(text.length() + 16).append(text, 0, i);
            }
            if (shown != null) {
                shown.append(stays ? String.valueOf(c) : escaped(c));
            }
        }
        return shown == null ? text.toString() : shown.toString();
    }

    /** A CR before an LF is a harmless Windows line ending. */
    private static boolean isBeforeNewline(CharSequence text, int i) {
        return text.charAt(i) == '\r' && i + 1 < text.length() && text.charAt(i + 1) == '\n';
    }

    private static boolean isControl(char c) {
        return c < ' '
                || (c >= 0x7f && c < 0xa0)
                || c == 0x061c // Arabic letter mark
                || c == 0x200e // left-to-right and right-to-left mark
                || c == 0x200f
                || (c >= 0x2028 && c <= 0x202e) // line and paragraph separators, embeddings, overrides
                || (c >= 0x2066 && c <= 0x2069) // isolates
                || c == 0xfeff; // byte order mark
    }

    private static String escaped(char c) {
        return switch (c) {
            case '\n' -> "\\n";
            case '\t' -> "\\t";
            case '\r' -> "\\r";
            default -> String.format("\\u%04x", (int) c);
        };
    }
}
