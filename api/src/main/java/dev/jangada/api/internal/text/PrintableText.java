package dev.jangada.api.internal.text;

import java.nio.charset.StandardCharsets;

/**
 * Shows text that holds data, such as keys in messages, so that it can't command a terminal: control characters, and those that
 * turn the direction of what follows, appear as Java writes them in a literal.
 */
public final class PrintableText {
    /** Of what is quoted. */
    private static final int MAX_QUOTED_CHARS = 100;

    private PrintableText() {}

    /** The text on one line: line ends and tabs are shown, too. */
    public static String ofLine(CharSequence text) {
        return escape(text, false);
    }

    /** The text with its lines and tabs as they are. */
    public static String ofLines(CharSequence text) {
        return escape(text, true);
    }

    /** A range of UTF-8 as messages quote it: on one line, and shortened when it is long. */
    public static String quoted(byte[] text, int from, int to) {
        String begin = new String(text, from, Math.min(to - from, 4 * MAX_QUOTED_CHARS), StandardCharsets.UTF_8);
        String shown = begin.length() <= MAX_QUOTED_CHARS ? begin : begin.substring(0, MAX_QUOTED_CHARS) + "...";
        return "'" + ofLine(shown) + "'";
    }

    /** A short text as messages quote it. */
    public static String quoted(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return quoted(bytes, 0, bytes.length);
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

    /** A CR there only ends a line as Windows does. */
    private static boolean isBeforeNewline(CharSequence text, int i) {
        return text.charAt(i) == '\r' && i + 1 < text.length() && text.charAt(i + 1) == '\n';
    }

    private static boolean isControl(char c) {
        return c < ' '
                || (c >= 0x7f && c < 0xa0)
                || c == 0x061c // Arabic letter mark
                || c == 0x200e // left-to-right and right-to-left mark
                || c == 0x200f
                || (c >= 0x2028 && c <= 0x202e) // separators of lines and paragraphs, embeddings, overrides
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
