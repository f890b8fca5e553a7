package dev.jangada.tables.csv;

import dev.jangada.api.format.FormatException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the readings of the layout of a file, each with the option that chooses it. */
final class Ambiguity {
    private Ambiguity() {}

    /**
     * A reading.
     *
     * @param meaning what holds in it, as a clause
     * @param name the option of Python, SQL and the command line
     * @param value its value
     * @param method the call that does the same in Java
     */
    record Option(String meaning, String name, String value, String method) {
        static Option separator(String meaning, char separator) {
            String literal = separator == '\t' ? "'\\t'" : "'" + separator + "'";
            return new Option(
                    meaning, "separator", separator == '\t' ? "tab" : "" + separator, "separator(" + literal + ")");
        }

        static Option skipLines(String meaning, int lines) {
            return new Option(meaning, "skip_lines", String.valueOf(lines), "skipLines(" + lines + ")");
        }

        static Option header(String meaning, boolean hasHeader) {
            return new Option(meaning, "header", String.valueOf(hasHeader), hasHeader ? "header()" : "columns(...)");
        }

        static Option quotes(String meaning, boolean hasQuotes) {
            return new Option(
                    meaning, "no_quotes", String.valueOf(!hasQuotes), hasQuotes ? "doubledQuotes()" : "noQuotes()");
        }

        static Option totalRow(String meaning, String action) {
            return new Option(meaning, "total_row", action, action + "TotalRow()");
        }

        private String in(CsvDialect dialect) {
            return meaning + " with " + dialect.spelling().spell(name, value, method);
        }
    }

    /** Returns the exception for a file. {@code problem} continues the sentence "file NAME ...". */
    static FormatException in(CsvDialect dialect, String fileName, String problem, Option one, Option other) {
        return new FormatException(describe(dialect, "file " + fileName + " " + problem, one, other));
    }

    static String describe(CsvDialect dialect, String problem, Option... options) {
        return problem + ". Choose a reading: "
                + Stream.of(options).map(option -> option.in(dialect)).collect(Collectors.joining("; or "))
                + dialect.spelling().place();
    }
}
