package dev.jangada.sql.script;

import static dev.jangada.sql.duck.SqlText.identifier;
import static dev.jangada.sql.duck.SqlText.list;

import dev.jangada.api.error.JobDefinitionException;
import java.util.List;

/** Turns INSERT, UPDATE and DELETE into a query for the new rows of a table, which reads its old rows. */
final class TableChange {
    private static final String[] CONSTRAINTS = {
        "primary",
        "unique",
        "not",
        "null",
        "check",
        "default",
        "references",
        "foreign",
        "constraint",
        "generated",
        "as",
        "collate"
    };

    private TableChange() {}

    /** A column of {@code CREATE TABLE}, with its type as SQL. */
    record Declared(String name, String type) {
        String cast(String value) {
            return "CAST(" + value + " AS " + type + ") AS " + identifier(name);
        }
    }

    /** Parses the text between the parentheses of {@code CREATE TABLE}. */
    static List<Declared> columns(Tokens columns) {
        if (columns.find(0, CONSTRAINTS) < columns.size()) {
            throw Script.refusal(
                    "a job checks no constraints, and has no defaults: give each column only a name and a type",
                    columns);
        }
        return columns.split(",").stream()
                .map(column -> new Declared(column.content(0), column.text(1, column.size())))
                .toList();
    }

    /** Returns a query with some columns and no rows. */
    static String empty(List<Declared> columns) {
        return "SELECT " + list(columns, column -> column.cast("NULL")) + " WHERE false";
    }

    /** Returns the name of the table that a statement changes. */
    static String tableOf(Tokens statement) {
        if (statement.is(1, "or") || statement.find(0, "returning", "conflict") < statement.size()) {
            throw unsupported(statement);
        }
        return statement.content(statement.is(0, "update") ? 1 : 2);
    }

    /**
     * Returns the query for the rows after a statement.
     *
     * @param columns the declared columns of the table, or an empty list if a query has created it
     */
    static String query(Tokens statement, List<Declared> columns) {
        String table = identifier(tableOf(statement));
        if (statement.is(0, "insert")) {
            return "FROM " + table + " UNION ALL " + inserted(statement, table, columns);
        }
        int where = statement.find(0, "where");
        String condition = where < statement.size() ? statement.text(where + 1, statement.size()) : "true";
        if (statement.is(0, "delete") && where == 3) {
            return "FROM " + table + " WHERE (" + condition + ") IS NOT TRUE";
        } else if (!statement.is(2, "set") || hasFrom(statement.slice(3, where))) {
            throw unsupported(statement);
        }
        return "SELECT * REPLACE (" + list(statement.slice(3, where).split(","), each -> assigned(each, condition))
                + ") FROM " + table;
    }

    private static boolean hasFrom(Tokens assignments) {
        return assignments.find(0, "from") < assignments.size();
    }

    private static String assigned(Tokens assignment, String condition) {
        if (!assignment.is(1, "=")) {
            throw unsupported(assignment);
        }
        return "CASE WHEN (%2$s) THEN cast_to_type(%3$s, %1$s) ELSE %1$s END AS %1$s"
                .formatted(identifier(assignment.content(0)), condition, assignment.text(2, assignment.size()));
    }

    private static String inserted(Tokens statement, String table, List<Declared> columns) {
        if (statement.is(3, "by", "default", "as")) {
            throw unsupported(statement);
        }
        boolean hasNames = statement.is(3, "(") && !statement.is(4, "select", "from", "with", "values", "(");
        int start = hasNames ? statement.afterBrackets(3) : 3;
        List<String> names = hasNames
                ? statement.slice(4, start - 1).split(",").stream()
                        .map(name -> name.content(0))
                        .toList()
                : columns.stream().map(Declared::name).toList();
        String rows = statement.text(start, statement.size());
        if (columns.isEmpty()) {
            return castLike(table, names, rows);
        } else if (!names.stream()
                .allMatch(name -> columns.stream().anyMatch(column -> column.name.equalsIgnoreCase(name)))) {
            throw Script.refusal("INSERT names a column that the table lacks", statement.slice(0, start));
        }
        String values = list(
                columns,
                column -> column.cast(
                        names.stream().anyMatch(column.name::equalsIgnoreCase) ? identifier(column.name) : "NULL"));
        return "SELECT " + values + " FROM " + named(rows, names);
    }

    /**
     * Casts rows to the types of a table whose columns only DuckDB knows. A plain union would widen those of the table.
     *
     * @param names the columns that the rows have, or an empty list for all
     */
    private static String castLike(String table, List<String> names, String rows) {
        String cast = "cast_to_type(%s, (SELECT %s FROM %s AS old_row LIMIT 0))";
        if (names.isEmpty()) {
            return "SELECT unnest(" + cast.formatted("row(*COLUMNS(*))", "old_row", table) + ") FROM (" + rows + ")";
        }
        String values = list(
                names.stream().map(name -> identifier(name)).toList(),
                name -> cast.formatted(name, "old_row." + name, table) + " AS " + name);
        return "BY NAME SELECT " + values + " FROM " + named(rows, names);
    }

    /** An alias may name fewer columns than its query has. The union makes DuckDB compare their numbers. */
    private static String named(String rows, List<String> names) {
        return "(SELECT * FROM (" + rows + ") UNION ALL SELECT " + list(names, name -> "NULL")
                + " WHERE false) AS inserted(" + list(names, name -> identifier(name)) + ")";
    }

    static JobDefinitionException unsupported(Tokens statement) {
        return Script.refusal(
                "a script cannot change a table in this way: use CREATE OR REPLACE TABLE name AS and a query",
                statement);
    }
}
