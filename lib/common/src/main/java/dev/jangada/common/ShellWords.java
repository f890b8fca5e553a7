package dev.jangada.common;

import java.util.regex.Pattern;

/** Quotes the values in a command that a message offers for copying. Thread-safe. */
public final class ShellWords {
    /** No shell gives these characters a meaning, except that zsh expands a leading {@code =}. */
    private static final Pattern PLAIN = Pattern.compile("[\\w./:,@+-][\\w./:,@+=-]*");

    private ShellWords() {}

    /** Returns the text of a value as one word of this system's shell. It has quotes only if it needs them. */
    public static String quote(Object value) {
        String text = value.toString();
        if (Platform.isWindows()) {
            return PLAIN.matcher(Platform.withSlashes(text)).matches() ? text : '"' + text.replace("\"", "\"\"") + '"';
        }
        return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
