package dev.jangada.sql.duck;

import dev.jangada.api.format.FormatException;

/** Recognizes DuckDB's errors in the exceptions of {@link Duck}. Its JDBC driver reports no error codes. */
public final class DuckErrors {
    private DuckErrors() {}

    /** Returns whether a reader has met text that is invalid in its dialect or for its types. */
    public static boolean isInvalidText(FormatException e) {
        return text(e).startsWith("Invalid Input Error") || text(e).startsWith("Conversion Error");
    }

    /** Returns whether a value does not fit the type of its column. */
    public static boolean isTypeMismatch(FormatException e) {
        return text(e).startsWith("Conversion Error") || text(e).contains("JSON transform error");
    }

    /** Returns whether a reader has failed on a date or a timestamp, given that a value does not fit its type. */
    public static boolean namesDateType(FormatException e) {
        return text(e).contains("'DATE'") || text(e).contains("'TIMESTAMP'");
    }

    /** Returns whether a query has failed on the type VARCHAR. */
    public static boolean namesTextType(FormatException e) {
        return text(e).lines().findFirst().orElse("").contains("VARCHAR");
    }

    /** Returns whether DuckDB suggests {@code union_by_name}, because the files have different columns. */
    public static boolean suggestsUnionByName(FormatException e) {
        return text(e).contains("union_by_name");
    }

    private static String text(FormatException e) {
        return String.valueOf(e.getMessage());
    }
}
