package dev.jangada.sql.table;

import static dev.jangada.sql.duck.SqlText.literal;

import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.TypeKind;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;

/**
 * Converts the values of a file to the type of a table's column, and fails if that loses a part of a value. The type
 * comes from a sample, and DuckDB's readers force later values into it: 1.5 becomes 2, and 007 becomes 7. Immutable.
 *
 * @param column the name of the column in the table
 */
record Conversion(Table table, String column) {
    private static final Set<TypeKind> INTEGERS = Set.of(TypeKind.BIGINT, TypeKind.UBIGINT, TypeKind.HUGEINT);

    /** A time of day, and then a zone other than UTC. */
    private static final String ZONE = literal(":\\d\\d(\\.\\d*)?\\s*([-+][0:]*[1-9]|[A-TV-Ya-tv-y]|US/)");

    /** A cast takes 25-01-20 for a day in the first century. */
    private static final String SHORT_YEAR = "%1$s LIKE '__-%%' OR %1$s LIKE '__/%%'";

    /** A number, a date or a time in any common notation. As text, 9.5 would be greater than 100.25. */
    private static final String NUMERIC = literal("\\s*[-+]?[.,]?\\d[-+\\d.,:/ eETZ]*");

    /** Returns the column as a CSV or JSON reader must deliver it, with text in place of each value that is checked. */
    Column asText(Column stored) {
        return stored.withTextFor(losses().keySet());
    }

    /** Returns the conditions under which the text {@code %1$s} does not fit, by the kind of the type. */
    private Map<TypeKind, String> losses() {
        String number = inStandardNotation("%1$s");
        String fraction = "TRY_CAST(" + number + " AS DOUBLE) <> round(TRY_CAST(" + number + " AS DOUBLE))";
        Map<TypeKind, String> losses = new EnumMap<>(TypeKind.class);
        if (table.declared().contains(column)) {
            INTEGERS.forEach(kind -> losses.put(kind, fraction));
            return losses;
        }
        // DuckDB takes a leading zero or a plus sign for text, as in a postal code or a telephone number.
        INTEGERS.forEach(
                kind -> losses.put(kind, fraction + " OR %1$s BETWEEN '00' AND '0:' OR starts_with(%1$s, '+')"));
        losses.put(TypeKind.NULL, "%1$s IS NOT NULL");
        if (table.kind() == Table.Kind.JSON) {
            losses.put(TypeKind.BOOLEAN, "TRY_CAST(%1$s AS DOUBLE) NOT IN (0, 1)");
        }
        // The lengths only save time. A reader that has a format refuses other text itself.
        losses.put(TypeKind.TIME, "strlen(%1$s) > 8 AND (contains(%1$s, '-') OR regexp_matches(%1$s, " + ZONE + "))");
        if (!table.options().has(ReaderOption.TIMESTAMPFORMAT)) {
            losses.put(TypeKind.TIMESTAMP, SHORT_YEAR + " OR strlen(%1$s) > 19 AND regexp_matches(%1$s, " + ZONE + ")");
        }
        if (!table.options().has(ReaderOption.DATEFORMAT)) {
            losses.put(
                    TypeKind.DATE,
                    SHORT_YEAR + " OR strlen(%1$s) > 10 AND TRY_CAST(%1$s AS TIMESTAMP) <> TRY_CAST(%1$s AS DATE)");
        }
        return losses;
    }

    /** Applies the options {@code thousands} and {@code decimal_separator} to the text of a number. */
    private String inStandardNotation(String number) {
        String ungrouped = table.options()
                .value(ReaderOption.THOUSANDS)
                .map(thousands -> "replace(" + number + ", " + thousands + ", '')")
                .orElse(number);
        return table.options()
                .value(ReaderOption.DECIMAL_SEPARATOR)
                .map(point -> "replace(" + ungrouped + ", " + point + ", '.')")
                .orElse(ungrouped);
    }

    /**
     * Returns an expression that converts a column as it was read. With {@code ignore_errors}, invalid text becomes
     * null.
     */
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
        String value = (table.isOn(ReaderOption.IGNORE_ERRORS) ? "TRY_" : "")
                + wanted.cast(INTEGERS.contains(wanted.type().kind()) ? inStandardNotation(read.sql()) : read.sql());
        return "CASE WHEN %s THEN error(%s || CAST(%s AS VARCHAR) || %s) ELSE %s END"
                .formatted(
                        table.kind() == Table.Kind.PARQUET
                                ? "TRY_" + read.cast(value) + " <> " + read.sql()
                                : wanted.type().anyScalar(read.sql(), losses()).orElse("false"),
                        literal("the column " + read.sql() + " has the type " + wanted.type() + ", which cannot hold "),
                        read.sql(),
                        literal(": " + remedy(wanted)),
                        value);
    }

    private String remedy(Column wanted) {
        return table.kind() == Table.Kind.PARQUET && table.isOn(ReaderOption.UNION_BY_NAME)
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
        } else if (table.kind() == Table.Kind.CSV && wanted.type().is(TypeKind.TIMESTAMP)) {
            // DuckDB notices a zone only in the first rows, however large the sample is.
            return "types={" + literal(column) + ": 'TIMESTAMPTZ'} for times with a zone, or VARCHAR for other text";
        }
        return "sample_size=-1, or give the types with " + table.name() + "." + types;
    }
}
