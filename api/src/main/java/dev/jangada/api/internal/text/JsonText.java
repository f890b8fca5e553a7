package dev.jangada.api.internal.text;

import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses JSON for {@code JsonValue}, because this module has no dependencies. A failure is an {@link
 * IllegalArgumentException} whose message has no subject. Owned by one thread.
 */
public final class JsonText {

    private static final int MAX_DEPTH = 1_000;
    private static final Pattern LITERAL =
            Pattern.compile("true|false|null|-?(?:0|[1-9][0-9]*+)(?:\\.[0-9]++)?(?:[eE][+-]?[0-9]++)?");

    /** The letters that follow a backslash, and the characters that they stand for. */
    private static final String ESCAPES = "\"\\bfnrt/";

    private static final String ESCAPED = "\"\\\b\f\n\r\t/";

    private final String text;
    private final Matcher literal;
    private int at;

    public JsonText(String text) {
        this.text = text;
        this.literal = LITERAL.matcher(text);
    }

    /** Reads a value, and returns its compact text. */
    public String value() {
        StringBuilder out = new StringBuilder();
        copy(out, 0);
        return out.toString();
    }

    private void copy(StringBuilder out, int depth) {
        char first = peek();
        if (first == '"') {
            quote(string(), out);
        } else if (first == '{' || first == '[') {
            if (depth == MAX_DEPTH) {
                throw new IllegalArgumentException("is nested more than " + MAX_DEPTH + " deep");
            }
            char last = first == '{' ? '}' : ']';
            out.append(first);
            for (boolean hasMore = open(last); hasMore; out.append(hasMore ? "," : "")) {
                if (first == '{') {
                    quote(name(), out).append(':');
                }
                copy(out, depth + 1);
                hasMore = more(last);
            }
            out.append(last);
        } else {
            expect(literal.region(at, text.length()).lookingAt(), "a value");
            out.append(text, at, literal.end());
            at = literal.end();
        }
    }

    /** Enters the object or array that ends with {@code last}, and returns whether it has an entry. */
    public boolean open(char last) {
        at++;
        return !take(last);
    }

    /** Moves past the comma or the bracket after an entry, and returns whether another entry follows. */
    public boolean more(char last) {
        boolean hasMore = take(',');
        expect(hasMore || take(last), "a comma or " + last);
        return hasMore;
    }

    /** Reads the name of a member and the colon. */
    public String name() {
        String name = string();
        expect(take(':'), "a colon");
        return name;
    }

    /** Reads a string, and returns its content. */
    public String string() {
        expect(take('"'), "a string");
        StringBuilder content = new StringBuilder();
        while (true) {
            expect(at < text.length() && text.charAt(at) >= ' ', "a closing quote");
            char next = text.charAt(at++);
            if (next == '"') {
                return content.toString();
            }
            content.append(next == '\\' ? escaped() : next);
        }
    }

    private char escaped() {
        if (text.startsWith("u", at) && at + 5 <= text.length()) {
            expect(text.substring(at + 1, at + 5).chars().allMatch(HexFormat::isHexDigit), "hexadecimal digits");
            at += 5;
            return (char) HexFormat.fromHexDigits(text, at - 4, at);
        }
        expect(at < text.length() && ESCAPES.indexOf(text.charAt(at)) >= 0, "an escape");
        return ESCAPED.charAt(ESCAPES.indexOf(text.charAt(at++)));
    }

    /** Checks that only white space is left. */
    public void end() {
        peek();
        expect(at == text.length(), "the end");
    }

    private char peek() {
        while (at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
        return at < text.length() ? text.charAt(at) : '\0';
    }

    private boolean take(char wanted) {
        boolean isNext = peek() == wanted;
        at += isNext ? 1 : 0;
        return isNext;
    }

    private void expect(boolean holds, String expected) {
        if (!holds) {
            throw new IllegalArgumentException("is not JSON (expected " + expected + " at character " + (at + 1) + ")");
        }
    }

    /**
     * Appends a string, and returns {@code out}. An unpaired surrogate is escaped, so that the result has a UTF-8 form.
     */
    public static StringBuilder quote(String content, StringBuilder out) {
        out.append('"');
        for (int i = 0; i < content.length(); i += Character.charCount(content.codePointAt(i))) {
            int next = content.codePointAt(i);
            int escape = next == '/' ? -1 : ESCAPED.indexOf(next);
            if (escape >= 0) {
                out.append('\\').append(ESCAPES.charAt(escape));
            } else if (next < ' ' || (next >= Character.MIN_SURROGATE && next <= Character.MAX_SURROGATE)) {
                out.append("\\u").append(HexFormat.of().toHexDigits((char) next));
            } else {
                out.appendCodePoint(next);
            }
        }
        return out.append('"');
    }
}
