package dev.jangada.examples.web;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.util.function.Consumer;

/**
 * Extracts the links of an HTML page: the {@code href} attribute of every {@code a} and {@code area} tag. Names are
 * case-insensitive, and quotes are optional. Comments, scripts, styles and empty targets are skipped. Malformed HTML is
 * never an error.
 *
 * <p>The scanner works on bytes, so it supports any ASCII-compatible encoding. Like a browser, it strips whitespace
 * around a target and removes tabs and line breaks within it. Use an instance once, from one thread.
 */
final class HtmlLinks {

    private static final Utf8 COMMENT_END = Utf8.of("-->");
    private static final Utf8 AMPERSAND = Utf8.of("&amp;");

    private final Utf8 page;
    private int position;

    HtmlLinks(Utf8 page) {
        this.page = page;
    }

    /**
     * Passes each link target to the consumer in page order, including duplicates. A target is valid only during the
     * call.
     */
    void forEach(Consumer<Utf8> targets) {
        while (true) {
            int tag = page.indexOf((byte) '<', position);
            if (tag < 0) {
                return;
            }
            position = tag + 1;
            if (page.slice(position).startsWith("!--")) {
                int end = page.slice(position).indexOf(COMMENT_END);
                position = end < 0 ? page.length() : position + end + COMMENT_END.length();
            } else if (isLetter(peek())) {
                tag(targets);
            }
        }
    }

    private void tag(Consumer<Utf8> targets) {
        Utf8 name = name();
        boolean isLink = equalsIgnoreCase(name, "a") || equalsIgnoreCase(name, "area");
        boolean found = false;
        while (nextAttribute()) {
            Utf8 attribute = name();
            Utf8 value = value();
            if (isLink && !found && equalsIgnoreCase(attribute, "href")) {
                found = true;
                Utf8 target = clean(value);
                if (!target.isEmpty()) {
                    targets.accept(target);
                }
            }
        }
        if (equalsIgnoreCase(name, "script") || equalsIgnoreCase(name, "style")) {
            skipToEndOf(name);
        }
    }

    /** Advances to the next attribute name and returns true, or advances past the end of the tag and returns false. */
    private boolean nextAttribute() {
        while (position < page.length()) {
            byte b = peek();
            if (b == '>') {
                position++;
                return false;
            }
            if (b != '/' && !isSpace(b)) {
                return true;
            }
            position++;
        }
        return false;
    }

    /** Reads a tag or attribute name. It always consumes a byte, so a stray {@code =} cannot stall the scan. */
    private Utf8 name() {
        int start = position++;
        while (position < page.length() && !isSpace(peek()) && peek() != '=' && peek() != '>' && peek() != '/') {
            position++;
        }
        return page.slice(start, position);
    }

    /** Reads the value that follows an attribute name. Returns an empty value if there is none. */
    private Utf8 value() {
        skipSpace();
        if (position == page.length() || peek() != '=') {
            return page.slice(position, position);
        }
        position++;
        skipSpace();
        if (position == page.length()) {
            return page.slice(position, position);
        }
        byte quote = peek();
        if (quote == '"' || quote == '\'') {
            int start = position + 1;
            int end = page.indexOf(quote, start);
            end = end < 0 ? page.length() : end;
            position = Math.min(end + 1, page.length());
            return page.slice(start, end);
        }
        int start = position;
        while (position < page.length() && !isSpace(peek()) && peek() != '>') {
            position++;
        }
        return page.slice(start, position);
    }

    private void skipToEndOf(Utf8 element) {
        while (true) {
            int tag = page.indexOf((byte) '<', position);
            if (tag < 0) {
                position = page.length();
                return;
            }
            position = tag + 1;
            if (position < page.length() && peek() == '/') {
                int end = Math.min(position + 1 + element.length(), page.length());
                if (equalsIgnoreCase(page.slice(position + 1, end), element.toString())) {
                    return;
                }
            }
        }
    }

    private static Utf8 clean(Utf8 value) {
        ByteSink target = new ByteSink(value.length());
        int index = 0;
        while (index < value.length()) {
            byte b = value.byteAt(index);
            if (b == '&' && value.slice(index).startsWith(AMPERSAND)) {
                index += AMPERSAND.length() - 1;
            }
            boolean leading = target.length() == 0 && isSpace(b);
            if (!leading && (b == ' ' || !isSpace(b))) {
                target.write(b);
            }
            index++;
        }
        int end = target.length();
        while (end > 0 && target.bytes()[end - 1] == ' ') {
            end--;
        }
        return Utf8.wrap(target.bytes(), 0, end);
    }

    private byte peek() {
        return position < page.length() ? page.byteAt(position) : 0;
    }

    private void skipSpace() {
        while (position < page.length() && isSpace(peek())) {
            position++;
        }
    }

    private static boolean isSpace(byte b) {
        return b == ' ' || (b >= '\t' && b <= '\r');
    }

    private static boolean isLetter(byte b) {
        return (b >= 'a' && b <= 'z') || (b >= 'A' && b <= 'Z');
    }

    private static boolean equalsIgnoreCase(Utf8 name, String lower) {
        if (name.length() != lower.length()) {
            return false;
        }
        for (int i = 0; i < lower.length(); i++) {
            byte b = name.byteAt(i);
            int folded = b >= 'A' && b <= 'Z' ? b + ('a' - 'A') : b;
            if (folded != Character.toLowerCase(lower.charAt(i))) {
                return false;
            }
        }
        return true;
    }
}
