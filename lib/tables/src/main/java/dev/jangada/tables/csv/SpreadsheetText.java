package dev.jangada.tables.csv;

import java.util.regex.Pattern;

/**
 * Keeps a spreadsheet from taking a field of a CSV file for a formula, as OWASP advises against CSV injection. The
 * expressions also suit DuckDB, and the Python package has the same ones.
 */
public final class SpreadsheetText {
    /** Without this mark at the start of a file, Excel does not read it as UTF-8. */
    public static final String BYTE_ORDER_MARK = "\ufeff";

    /** The start of a formula. Some locales accept the full-width signs, and some programs skip spaces. */
    public static final String FORMULA = "^([\t\r\n]| *[-+=@\uff0d\uff0b\uff1d\uff20])";

    /** A field that starts like a formula, and is a number. */
    public static final String NEGATIVE = "-[0-9]+([.][0-9]+)?([eE][-+]?[0-9]+)?";

    private static final Pattern UNSAFE = Pattern.compile("(?!" + NEGATIVE + "\\z)" + FORMULA);

    private SpreadsheetText() {}

    /** Puts an apostrophe before a field that would be a formula. */
    public static String of(String field) {
        return UNSAFE.matcher(field).lookingAt() ? "'" + field : field;
    }
}
