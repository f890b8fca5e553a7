package dev.jangada.sql.script;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** The tokens of a piece of SQL, by the lexical rules of DuckDB. Comments are no tokens. Immutable. */
final class Tokens {
    private final String text;
    private final List<Token> tokens;

    enum Kind {
        WORD,
        QUOTED_NAME,
        STRING,
        PARAMETER,
        SYMBOL
    }

    /** A token. Brackets have the depth of the text around them. */
    private record Token(Kind kind, int start, int end, int depth) {}

    private Tokens(String text, List<Token> tokens) {
        this.text = text;
        this.tokens = tokens;
    }

    /** Never fails. An unclosed quote extends to the end, and DuckDB reports it. */
    static Tokens of(String text) {
        List<Token> tokens = new ArrayList<>();
        int depth = 0;
        for (int at = afterSpace(text, 0); at < text.length(); ) {
            char first = text.charAt(at);
            depth -= ")]}".indexOf(first) >= 0 ? 1 : 0;
            Token token = next(text, at, depth);
            depth += "([{".indexOf(first) >= 0 ? 1 : 0;
            tokens.add(token);
            at = afterSpace(text, token.end);
        }
        return new Tokens(text, tokens);
    }

    private static Token next(String text, int at, int depth) {
        char first = text.charAt(at);
        if (first == '\'' || first == '"') {
            return new Token(first == '"' ? Kind.QUOTED_NAME : Kind.STRING, at, afterQuote(text, at, false), depth);
        } else if ((first == 'e' || first == 'E') && text.startsWith("'", at + 1)) {
            return new Token(Kind.STRING, at, afterQuote(text, at + 1, true), depth);
        } else if (first == '$') {
            int end = afterWord(text, at + 1, false);
            if (!text.startsWith("$", end)) {
                return new Token(Kind.PARAMETER, at, end, depth);
            }
            int closing = text.indexOf(text.substring(at, end + 1), end + 1);
            return new Token(Kind.STRING, at, closing < 0 ? text.length() : closing + end + 1 - at, depth);
        }
        int end = afterWord(text, at, true);
        return new Token(
                end > at ? Kind.WORD : first == '?' ? Kind.PARAMETER : Kind.SYMBOL, at, Math.max(end, at + 1), depth);
    }

    private static int afterWord(String text, int from, boolean allowsDollar) {
        int at = from;
        while (at < text.length()
                && (Character.isLetterOrDigit(text.charAt(at))
                        || text.charAt(at) == '_'
                        || (text.charAt(at) > 0x7f && !isSpace(text.charAt(at)))
                        || (allowsDollar && text.charAt(at) == '$'))) {
            at++;
        }
        return at;
    }

    private static int afterQuote(String text, int opening, boolean hasEscapes) {
        char quote = text.charAt(opening);
        int at = opening + 1;
        while (at < text.length()) {
            if (text.charAt(at) == quote && !text.startsWith("" + quote, at + 1)) {
                return at + 1;
            }
            at += text.charAt(at) == quote || (hasEscapes && text.charAt(at) == '\\') ? 2 : 1;
        }
        return text.length();
    }

    private static boolean isSpace(char next) {
        return Character.isWhitespace(next) || Character.isSpaceChar(next) || next == '\ufeff';
    }

    private static int afterSpace(String text, int from) {
        int at = from;
        int comments = 0;
        while (at < text.length()) {
            if (text.startsWith("/*", at) || (comments > 0 && text.startsWith("*/", at))) {
                comments += text.charAt(at) == '/' ? 1 : -1;
                at += 2;
            } else if (comments == 0 && text.startsWith("--", at)) {
                while (at < text.length() && text.charAt(at) != '\n' && text.charAt(at) != '\r') {
                    at++;
                }
            } else if (comments > 0 || isSpace(text.charAt(at))) {
                at++;
            } else {
                break;
            }
        }
        // An unclosed comment would hide the rest of the script, so it stays for DuckDB to report.
        return comments > 0 ? text.indexOf("/*", from) : at;
    }

    int size() {
        return tokens.size();
    }

    Kind kind(int index) {
        return index >= 0 && index < size() ? tokens.get(index).kind : Kind.SYMBOL;
    }

    int depth(int index) {
        return tokens.get(index).depth;
    }

    /** Returns a token as it is written, or an empty string beyond the ends. */
    String text(int index) {
        return index < 0 ? "" : text(index, Math.min(index + 1, size()));
    }

    /** Returns the text from one token up to another. */
    String text(int from, int to) {
        return from >= to ? "" : text.substring(tokens.get(from).start, tokens.get(to - 1).end);
    }

    /** Returns the content of a name or of a plain string. */
    String content(int index) {
        String token = text(index);
        boolean isQuoted = token.length() > 1 && (token.startsWith("'") || token.startsWith("\""));
        String quote = token.substring(0, isQuoted ? 1 : 0);
        return isQuoted ? token.substring(1, token.length() - 1).replace(quote + quote, quote) : token;
    }

    /** Returns whether a token is one of some keywords or symbols. */
    boolean is(int index, String... words) {
        String token = text(index);
        for (String word : words) {
            if (token.equalsIgnoreCase(word)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the index after some consecutive words if they start at an index, and otherwise that index. */
    int skip(int index, String... words) {
        return IntStream.range(0, words.length).allMatch(i -> is(index + i, words[i])) ? index + words.length : index;
    }

    /** Returns the index of the first of some words at the depth of a token, or of the end of its brackets. */
    int find(int from, String... words) {
        int at = from;
        while (at < size() && depth(at) >= depth(from) && !(depth(at) == depth(from) && is(at, words))) {
            at++;
        }
        return at;
    }

    /** Returns the index after the bracket that closes the one at an index. */
    int afterBrackets(int opening) {
        return Math.min(size(), find(opening, ")", "]", "}") + 1);
    }

    /** Returns the tokens from one index up to another. */
    Tokens slice(int from, int to) {
        return of(text(from, to));
    }

    /** Returns the pieces between the separators that are outside brackets. It leaves out empty ones. */
    List<Tokens> split(String separator) {
        List<Tokens> pieces = new ArrayList<>();
        for (int from = 0, to = 0; to <= size(); to++) {
            if (to == size() || (depth(to) <= 0 && is(to, separator))) {
                pieces.add(slice(from, to));
                from = to + 1;
            }
        }
        return pieces.stream().filter(piece -> piece.size() > 0).toList();
    }

    /** Returns the index of the token at an offset in the UTF-8 form of the text, which is how DuckDB counts. */
    int atByte(int offset) {
        int start = new String(text.getBytes(UTF_8), 0, offset, UTF_8).length();
        return (int) tokens.stream().takeWhile(token -> token.start < start).count();
    }

    /** Replaces the tokens from one index up to another. */
    record Edit(int from, int to, String text) {}

    /** Returns the text after some edits that do not overlap. */
    String edited(List<Edit> edits) {
        StringBuilder result = new StringBuilder(text);
        edits.stream()
                .sorted(Comparator.comparingInt(Edit::from).reversed())
                .forEach(edit -> result.replace(tokens.get(edit.from).start, tokens.get(edit.to - 1).end, edit.text));
        return result.toString();
    }

    @Override
    public String toString() {
        return text;
    }
}
