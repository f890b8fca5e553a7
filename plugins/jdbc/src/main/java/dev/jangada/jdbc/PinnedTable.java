package dev.jangada.jdbc;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.tables.model.ColumnNames;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * A table as it was when a job began. Immutable.
 *
 * @param schema the quoted name of its schema
 * @param name its quoted name, with the schema
 * @param snapshot the transactions that had committed, as {@code pg_current_snapshot} prints them
 * @param columns those that a load may fill
 */
record PinnedTable(String schema, String name, String snapshot, List<Column> columns) {
    private static final JsonMapper JSON = new JsonMapper();

    /** A domain counts as its base type. */
    private static final String COLUMNS = """
            SELECT a.attname, coalesce(b.typname, t.typname), greatest(a.atttypmod, t.typtypmod),
                   (a.attnotnull AND NOT a.atthasdef AND a.attidentity = '' AND t.typdefault IS NULL)::int
            FROM pg_attribute a JOIN pg_type t ON t.oid = a.atttypid LEFT JOIN pg_type b ON b.oid = t.typbasetype
            WHERE a.attrelid = ?::regclass AND a.attnum > 0 AND NOT a.attisdropped AND a.attgenerated = ''
            ORDER BY a.attnum""";

    /**
     * A column.
     *
     * @param required whether each row must have a value, because there is no default
     */
    record Column(String name, ColumnType type, boolean required) {}

    /** Returns the quoted names of a table's schema and of the table itself, or empty if it does not exist. */
    static Optional<List<String>> find(Connection connection, String table) throws SQLException {
        return Database.execute(
                        connection,
                        "SELECT n.nspname, c.relname FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace"
                                + " WHERE c.oid = to_regclass(?::text) AND c.relkind IN ('r', 'p')",
                        table)
                .stream()
                .findFirst()
                .map(row -> row.stream().map(Database::quoted).toList());
    }

    static PinnedTable read(Connection connection, String table) throws SQLException, FormatException {
        List<String> names = find(connection, table)
                .orElseThrow(() -> new FormatException(
                        "there is no table " + table + ": create it first. The case of its name counts"));
        String name = String.join(".", names);
        return new PinnedTable(
                names.getFirst(),
                name,
                Database.execute(connection, "SELECT pg_current_snapshot()")
                        .getFirst()
                        .getFirst(),
                Database.execute(connection, COLUMNS, name).stream()
                        .map(row -> new Column(
                                row.get(0),
                                ColumnType.of(row.get(1), Integer.parseInt(row.get(2))),
                                row.get(3).equals("1")))
                        .toList());
    }

    static PinnedTable decode(String text) {
        try {
            return JSON.readValue(text, PinnedTable.class);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    String encode() throws JsonProcessingException {
        return JSON.writeValueAsString(this);
    }

    List<String> names() {
        return columns.stream().map(Column::name).toList();
    }

    /**
     * Returns the column that an option names.
     *
     * @throws JobDefinitionException if there is none
     */
    Column column(String wanted) {
        ColumnNames all = new ColumnNames(names());
        List<Integer> matches = all.matches(wanted);
        if (matches.size() != 1) {
            throw new JobDefinitionException(
                    name + " has no column " + PrintableText.quoted(wanted) + "; it has " + all);
        }
        return columns.get(matches.getFirst());
    }
}
