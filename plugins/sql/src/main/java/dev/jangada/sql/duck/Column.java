package dev.jangada.sql.duck;

import static dev.jangada.sql.duck.SqlText.identifier;
import static dev.jangada.sql.duck.SqlText.list;
import static dev.jangada.sql.duck.SqlText.literal;

import dev.jangada.api.format.FormatException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A column, with the rules for storing, measuring and sorting values of its type.
 *
 * @param collation the collation of a text, or an empty string
 */
public record Column(String name, SqlType type, String collation) {
    /** Parquet rounds these types, so they are stored as text. */
    private static final Set<TypeKind> ROUNDED =
            Set.of(TypeKind.HUGEINT, TypeKind.UHUGEINT, TypeKind.INTERVAL, TypeKind.TIME_WITH_TIME_ZONE);

    /** Of the rounded types, these have no other type in Parquet that sorts and compares like them. */
    private static final Set<TypeKind> NOT_EXPORTABLE = Set.of(TypeKind.INTERVAL, TypeKind.TIME_WITH_TIME_ZONE);

    /** Neither Parquet nor text keeps these types. */
    private static final Set<TypeKind> NOT_STORABLE =
            Set.of(TypeKind.VARIANT, TypeKind.GEOMETRY, TypeKind.AGGREGATE_STATE, TypeKind.TYPE, TypeKind.EMPTY_STRUCT);

    /** These types have different values that are equal, such as 0 and -0, or one month and 30 days. */
    private static final Set<TypeKind> EQUAL_FORMS =
            Set.of(TypeKind.FLOAT, TypeKind.DOUBLE, TypeKind.INTERVAL, TypeKind.VARIANT);

    public Column(String name, SqlType type) {
        this(name, type, "");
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
        return !type.contains(NOT_STORABLE::contains);
    }

    /** Returns the value in a form that Parquet keeps, and that {@link #cast} restores. */
    public String stored() {
        return replacingRounded(SqlType.VARCHAR);
    }

    /**
     * Returns the value for a Parquet file that other programs read. DuckDB would round a HUGEINT, such as a sum of
     * integers, to a double.
     */
    public String exported(SqlType hugeInteger) {
        return replacingRounded(hugeInteger);
    }

    /** Refuses the columns that {@link #exported} cannot keep. As text, they would sort and compare differently. */
    public static void checkExport(List<Column> columns) throws FormatException {
        for (Column column : columns) {
            if (column.type.contains(NOT_EXPORTABLE::contains)) {
                throw new FormatException("the result column " + column.sql() + " has the type " + column.type
                        + ", which Parquet and data sets cannot hold exactly: convert it to seconds with"
                        + " epoch(...), or cast it to VARCHAR");
            }
        }
    }

    private String replacingRounded(SqlType replacement) {
        return type.contains(ROUNDED::contains)
                ? "CAST(" + sql() + " AS " + type.replacing(ROUNDED, replacement) + ")"
                : sql();
    }

    /** Returns whether two equal values can differ, so that the order of rows decides which one an operator keeps. */
    public boolean hasEqualForms() {
        return !collation.isEmpty() || type.contains(EQUAL_FORMS::contains);
    }

    /** Returns sort keys under which only identical values are equal. */
    public String totalOrder() {
        if (!hasEqualForms()) {
            return sql();
        }
        return sql()
                + (type.kind().isFloatingPoint()
                        ? ", signbit(" + sql() + ")"
                        : ", encode(CAST(" + sql() + " AS VARCHAR))");
    }

    /**
     * Returns an aggregate for the lengths of all values, if they vary. Unlike the size of a file, it does not depend
     * on their order.
     */
    public Optional<String> totalBytes() {
        if (type.kind().hasFixedWidth()) {
            return Optional.empty();
        }
        String length = type.is(TypeKind.VARCHAR)
                ? "strlen(" + sql() + ")"
                : "octet_length(" + sortKey(sql() + ", 'ASC NULLS LAST'") + ")";
        return Optional.of("coalesce(sum(" + length + "), 0)");
    }

    /** Guesses the bytes of a row in memory. */
    public static int width(Collection<Column> columns) {
        return 1
                + columns.stream()
                        .mapToInt(column -> column.type.kind().hasFixedWidth() ? 8 : 32)
                        .sum();
    }

    /**
     * Returns a BLOB that sorts like some pairs of a value and a direction. Without the added text, a short key would
     * be a BIGINT.
     */
    public static String sortKey(String pairs) {
        return "create_sort_key(" + pairs + ", '', 'ASC NULLS LAST')";
    }
}
