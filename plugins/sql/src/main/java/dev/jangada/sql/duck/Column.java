package dev.jangada.sql.duck;

import static dev.jangada.sql.duck.SqlText.identifier;
import static dev.jangada.sql.duck.SqlText.list;
import static dev.jangada.sql.duck.SqlText.literal;

import dev.jangada.api.format.FormatException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A column, with the rules for storing, measuring and sorting values of its type.
 *
 * @param type the type as DuckDB prints it
 * @param collation the collation of a text, or an empty string
 */
public record Column(String name, String type, String collation) {
    /** Parquet rounds these types, so they are stored as text. */
    private static final Pattern ROUNDED = typeNames("U?HUGEINT|INTERVAL|TIME WITH TIME ZONE");

    /** Neither Parquet nor text keeps these types. A struct without parentheses has no fields. */
    private static final Pattern NOT_STORABLE = typeNames("VARIANT|GEOMETRY|AGGREGATE_STATE|TYPE|STRUCT|TUPLE");

    /** These types have different values that are equal, such as 0 and -0, or one month and 30 days. */
    private static final Pattern EQUAL_FORMS = typeNames("FLOAT|DOUBLE|INTERVAL|VARIANT");

    private static final Pattern FIXED_WIDTH =
            Pattern.compile("(BOOLEAN|[A-Z]*INT|U?INTEGER|FLOAT|DOUBLE|DECIMAL|DATE|TIME|INTERVAL|UUID)[^\\[]*");

    public Column(String name, String type) {
        this(name, type, "");
    }

    /** Matches a whole type as group 1, or else quoted text, which is skipped. */
    private static Pattern typeNames(String names) {
        return Pattern.compile("(?<!\\w)(" + names + ")(?=[,)\\[]|$)|" + SqlType.QUOTED);
    }

    private boolean contains(Pattern types) {
        return types.matcher(type).results().anyMatch(match -> match.group(1) != null);
    }

    /** Returns the quoted name. */
    public String sql() {
        return identifier(name);
    }

    /** Returns a select list with these columns. It is never empty. */
    public static String select(Collection<Column> columns, Function<Column, String> value) {
        return columns.isEmpty()
                ? "true AS __row"
                : list(columns, column -> value.apply(column) + " AS " + column.sql());
    }

    /** Returns a query with these columns and no rows. */
    public static String noRows(Collection<Column> columns) {
        return "SELECT " + select(columns, column -> column.cast("NULL")) + " LIMIT 0";
    }

    /** Returns a schema in the form that DuckDB's readers take. */
    public static String schema(Collection<Column> columns) {
        return "{" + list(columns, column -> literal(column.name) + ": " + literal(column.type)) + "}";
    }

    /** Converts a value to the type and the collation of this column. */
    public String cast(String value) {
        return "CAST(" + value + " AS " + type + ")" + (collation.isEmpty() ? "" : " COLLATE " + collation);
    }

    /** Returns whether values can pass between tasks. */
    public boolean canBeStored() {
        return !contains(NOT_STORABLE);
    }

    /** Returns the value in a form that Parquet keeps, and that {@link #cast} restores. */
    public String stored() {
        return replacingRounded("VARCHAR");
    }

    /** Returns the value for a Parquet file that other programs read. DuckDB would round a HUGEINT, such as a sum of integers, to a double. */
    public String exported(String hugeInteger) {
        return replacingRounded(hugeInteger);
    }

    /** Refuses the columns that {@link #exported} cannot keep. As text, they would sort and compare differently. */
    public static void checkExport(List<Column> columns) throws FormatException {
        for (Column column : columns) {
            if (column.contains(typeNames("INTERVAL|TIME WITH TIME ZONE"))) {
                throw new FormatException(
                        "the result column " + column.sql() + " has the type " + column.type
                                + ", which Parquet and data sets cannot hold exactly: convert it to seconds with epoch(...), or cast it to VARCHAR");
            }
        }
    }

    private String replacingRounded(String replacement) {
        Column other = replacing(ROUNDED, replacement);
        return other.equals(this) ? sql() : "CAST(" + sql() + " AS " + other.type + ")";
    }

    private Column replacing(Pattern types, String replacement) {
        return new Column(
                name, types.matcher(type).replaceAll(match -> match.group(1) == null ? "$0" : replacement), collation);
    }

    /** Returns this column with text in place of each type that matches a pattern, at any depth. */
    public Column withTextFor(String types) {
        return replacing(typeNames(types), "VARCHAR");
    }

    /** Returns whether two equal values can differ, so that the order of rows decides which one an operator keeps. */
    public boolean hasEqualForms() {
        return !collation.isEmpty() || contains(EQUAL_FORMS);
    }

    /** Returns sort keys under which only identical values are equal. */
    public String totalOrder() {
        if (!hasEqualForms()) {
            return sql();
        }
        return sql()
                + (type.matches("FLOAT|DOUBLE")
                        ? ", signbit(" + sql() + ")"
                        : ", encode(CAST(" + sql() + " AS VARCHAR))");
    }

    /** Returns an aggregate for the lengths of all values, if they vary. Unlike the size of a file, it does not depend on their order. */
    public Optional<String> totalBytes() {
        if (FIXED_WIDTH.matcher(type).matches()) {
            return Optional.empty();
        }
        String length = type.equals("VARCHAR")
                ? "strlen(" + sql() + ")"
                : "octet_length(" + sortKey(sql() + ", 'ASC NULLS LAST'") + ")";
        return Optional.of("coalesce(sum(" + length + "), 0)");
    }

    /** Guesses the bytes of a row in memory. */
    public static int width(Collection<Column> columns) {
        return 1
                + columns.stream()
                        .mapToInt(column -> FIXED_WIDTH.matcher(column.type).matches() ? 8 : 32)
                        .sum();
    }

    /** Returns a BLOB that sorts like some pairs of a value and a direction. Without the added text, a short key would be a BIGINT. */
    public static String sortKey(String pairs) {
        return "create_sort_key(" + pairs + ", '', 'ASC NULLS LAST')";
    }
}
