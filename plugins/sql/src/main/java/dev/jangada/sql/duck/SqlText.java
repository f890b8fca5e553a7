package dev.jangada.sql.duck;

import java.util.Collection;
import java.util.List;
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

    /** Returns a query for the rows of some queries, in any order. */
    public static String union(List<String> queries) {
        return "(" + String.join(") UNION ALL (", queries) + ")";
    }

    /**
     * Returns a query for the rows of some queries, one after the other. DuckDB keeps the order of a union for
     * {@code row_number}, but not for an aggregate or for a window with partitions.
     */
    public static String orderedUnion(List<String> queries) {
        return queries.size() == 1
                ? queries.get(0)
                : "SELECT * EXCLUDE (__order) FROM (SELECT *, row_number() OVER () AS __order FROM (" + union(queries)
                        + ")) ORDER BY __order";
    }
}
