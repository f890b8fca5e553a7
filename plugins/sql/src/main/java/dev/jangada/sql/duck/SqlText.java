package dev.jangada.sql.duck;

import java.util.Collection;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Writes pieces of SQL. */
public final class SqlText {
    private SqlText() {}

    /** Returns a string constant. */
    public static String literal(Object text) {
        return "'" + text.toString().replace("'", "''") + "'";
    }

    /** Returns a quoted name. */
    public static String identifier(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    /** Returns the texts of some items, separated by commas. */
    public static <T> String list(Collection<T> items, Function<? super T, String> text) {
        return items.stream().map(text).collect(Collectors.joining(", "));
    }
}
