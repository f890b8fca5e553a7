package dev.jangada.sql.table;

import static dev.jangada.sql.duck.SqlText.literal;

import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.SqlType;
import java.util.Map;
import java.util.TreeMap;

/**
 * Converts the values of a file to the type of a table's column, and fails if that loses a part of a value. The type comes from a
 * sample, and DuckDB's readers force later values into it: 1.5 becomes 2, and 007 becomes 7. Immutable.
 *
 * @param column the name of the column in the table
 */
record Conversion(Table table, String column) {
    private static final String INTEGERS = "U?BIGINT|HUGEINT";

    /** A time of day, and then a zone other than UTC. */
    private static final String ZONE = literal(":\\d\\d(\\.\\d*)?\\s*([-+][0:]*[1-9]|[A-TV-Ya-tv-y]|US/)");

    /** A cast takes 25-01-20 for a day in the first century. */
    private static final String SHORT_YEAR = "%1$s LIKE '__-%%' OR %1$s LIKE '__/%%'";

    /** A number, a date or a time in any common notation. As text, 9.5 would be greater than 100.25. */
    private static final String NUMERIC = literal("\\s*[-+]?[.,]?\\d[-+\\d.,:/ eETZ]*");

    /** Returns the column as a CSV or JSON reader must deliver it, with text in place of each value that is checked. */
    Column asText(Column stored) {
        return stored.withTextFor(String.join("|", losses().keySet()));
    }

    /** Returns the conditions under which the text {@code %1$s} does not fit, by a pattern for the type. */
    private Map<String, String> losses() {
        String number = inStandardNotation("%1$s");
        String fraction = "TRY_CAST(" + number + " AS DOUBLE) <> round(TRY_CAST(" + number + " AS DOUBLE))";
        if (table.declared().contains(column)) {
            return Map.of(INTEGERS, fraction);
        }
        Map<String, String> losses = new TreeMap<>();
        // DuckDB takes a leading zero or a plus sign for text, as in a postal code or a telephone number.
        losses.put(INTEGERS, fraction + " OR %1$s BETWEEN '00' AND '0:' OR starts_with(%1$s, '+')");
        losses.put("\"NULL\"", "%1$s IS NOT NULL");
        if (table.kind() == Table.Kind.JSON) {
            losses.put("BOOLEAN", "TRY_CAST(%1$s AS DOUBLE) NOT IN (0, 1)");
        }
        // The lengths only save time. A reader that has a format refuses other text itself.
        losses.put("TIME", "strlen(%1$s) > 8 AND (contains(%1$s, '-') OR regexp_matches(%1$s, " + ZONE + "))");
        if (!table.options().containsKey("timestampformat")) {
            losses.put("TIMESTAMP", SHORT_YEAR + " OR strlen(%1$s) > 19 AND regexp_matches(%1$s, " + ZONE + ")");
        }
        if (!table.options().containsKey("dateformat")) {
            losses.put(
                    "DATE",
                    SHORT_YEAR + " OR strlen(%1$s) > 10 AND TRY_CAST(%1$s AS TIMESTAMP) <> TRY_CAST(%1$s AS DATE)");
        }
        return losses;
    }

    /** Applies the options {@code thousands} and {@code decimal_separator} to the text of a number. */
    private String inStandardNotation(String number) {
        String thousands = table.options().get("thousands");
        String point = table.options().get("decimal_separator");
        String ungrouped = thousands == null ? number : "replace(" + number + ", " + thousands + ", '')";
        return point == null ? ungrouped : "replace(" + ungrouped + ", " + point + ", '.')";
    }

    /** Returns an expression that converts a column as it was read. With {@code ignore_errors}, invalid text becomes null. */
    String of(Column read, Column wanted) {
        if (table.undetected().contains(column)) {
            return "CASE WHEN regexp_full_match(%1$s, %2$s) THEN error(%3$s || %1$s || %4$s) ELSE %1$s END"
                    .formatted(
                            read.sql(),
                            NUMERIC,
                            literal("the column " + read.sql()
                                    + " is text only because its type could not be detected, but has the value "),
                            literal(": " + table.remedyForUndetected(column)));
        } else if (read.type().equals(wanted.type())) {
            return read.sql();
        }
        String value = (table.isSet("ignore_errors") ? "TRY_" : "")
                + wanted.cast(wanted.type().matches(INTEGERS) ? inStandardNotation(read.sql()) : read.sql());
        return "CASE WHEN %s THEN error(%s || CAST(%s AS VARCHAR) || %s) ELSE %s END"
                .formatted(
                        table.kind() == Table.Kind.PARQUET
                                ? "TRY_" + read.cast(value) + " <> " + read.sql()
                                : SqlType.of(wanted)
                                        .anyScalar(read.sql(), losses())
                                        .orElse("false"),
                        literal("the column " + read.sql() + " has the type " + wanted.type() + ", which cannot hold "),
                        read.sql(),
                        literal(": " + remedy(wanted)),
                        value);
    }

    private String remedy(Column wanted) {
        return table.kind() == Table.Kind.PARQUET && table.isSet("union_by_name")
                ? "give the files of each type as separate tables, and cast the column before UNION ALL"
                : "give the option " + table.name() + "." + option(wanted);
    }

    private String option(Column wanted) {
        if (table.kind() == Table.Kind.PARQUET) {
            return "union_by_name=true";
        }
        String types = table.kind() == Table.Kind.CSV ? "types" : "columns";
        if (table.declared().contains(column)) {
            return types + " another type for it";
        } else if (table.kind() == Table.Kind.CSV && wanted.type().equals("TIMESTAMP")) {
            // DuckDB notices a zone only in the first rows, however large the sample is.
            return "types={" + literal(column) + ": 'TIMESTAMPTZ'} for times with a zone, or VARCHAR for other text";
        }
        return "sample_size=-1, or give the types with " + table.name() + "." + types;
    }
}
