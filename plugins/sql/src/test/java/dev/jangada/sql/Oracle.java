package dev.jangada.sql;

import static dev.jangada.sql.duck.SqlText.identifier;
import static dev.jangada.sql.duck.SqlText.literal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.engine.task.InputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.duckdb.DuckDBDriver;

/** One DuckDB with its default optimizers, which writes the files of tables and answers queries on them. */
final class Oracle implements AutoCloseable {
    private static final Pattern FRACTION = Pattern.compile("-?\\d+(\\.\\d+(e[-+]?\\d+)?|e[-+]\\d+)");

    private final Path directory;
    private final Connection connection = new DuckDBDriver().connect("jdbc:duckdb:", new Properties());
    private final Map<String, Path> tables = new TreeMap<>();

    Oracle(Path directory) throws SQLException {
        this.directory = directory;
        execute("SET threads = 1; SET autoinstall_known_extensions = false; SET memory_limit = '4GiB'; SET"
                + " temp_directory = "
                + literal(directory.resolve("spill")));
    }

    Path directory() {
        return directory;
    }

    Map<String, Path> tables() {
        return tables;
    }

    /** Runs statements, and returns the rows of the last one. */
    List<List<String>> execute(String sql) throws SQLException {
        List<List<String>> rows = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            for (ResultSet result = statement.execute(sql) ? statement.getResultSet() : null;
                    result != null && result.next(); ) {
                List<String> row = new ArrayList<>();
                for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                    row.add(result.getString(i));
                }
                rows.add(row);
            }
        }
        return rows;
    }

    /** Writes the rows of a query to several Parquet files, in their order, and returns their directory. */
    Path write(String query, int files) throws SQLException, IOException {
        Path place = Files.createTempDirectory(directory, "table");
        execute("CREATE OR REPLACE TEMP TABLE written AS SELECT *, ntile(" + files + ") OVER () AS __file FROM ("
                + query + ")");
        for (int file = 1; file <= files; file++) {
            execute("COPY (SELECT * EXCLUDE (__file) FROM written WHERE __file = " + file + ") TO "
                    + literal(place.resolve(file + ".parquet")));
        }
        execute("DROP TABLE written");
        return place;
    }

    Oracle table(String name, String query, int files) throws SQLException, IOException {
        return table(name, write(query, files), "parquet", "");
    }

    /** Adds all files below a directory as a table. */
    Oracle table(String name, Path place, String format, String options) throws SQLException {
        execute("CREATE OR REPLACE VIEW " + identifier(name) + " AS FROM read_" + format + "(" + literal(place + "/**")
                + options + ")");
        tables.put(name, place);
        return this;
    }

    static String asText(String table) {
        return "SELECT coalesce(CAST(COLUMNS(*) AS VARCHAR), '<null>') FROM " + table;
    }

    List<List<String>> answer(String query) throws SQLException {
        return execute(asText("query(" + literal(query) + ")"));
    }

    /** Runs a query as a job, and requires DuckDB's rows. */
    QueryRun.Result check(QueryRun run, String query, boolean inOrder) throws Exception {
        QueryRun.Result result = run.run(query, this);
        assertThat(difference(query, result.rows(), inOrder))
                .as("%s with %s in %s", query, run, result.names())
                .isEmpty();
        return result;
    }

    /** Describes the first row that is not DuckDB's. Only floating-point numbers may differ, in their last digits. */
    Optional<String> difference(String query, List<List<String>> rows, boolean inOrder) throws SQLException {
        List<Boolean> isRounded = execute("DESCRIBE FROM query(" + literal(query) + ")").stream()
                .map(column -> column.get(1).matches(".*(DOUBLE|FLOAT).*"))
                .toList();
        List<List<String>> expected = inOrder ? answer(query) : sorted(answer(query));
        List<List<String>> actual = inOrder ? rows : sorted(rows);
        for (int row = 0; row < Math.min(actual.size(), expected.size()); row++) {
            for (int column = 0; column < isRounded.size(); column++) {
                String ours = actual.get(row).get(column);
                String theirs = expected.get(row).get(column);
                if (!ours.equals(theirs) && !(isRounded.get(column) && isClose(ours, theirs))) {
                    return Optional.of("row " + row + " is " + actual.get(row) + " instead of " + expected.get(row));
                }
            }
        }
        return Optional.of(actual.size() + " rows instead of " + expected.size())
                .filter(text -> actual.size() != expected.size());
    }

    private static List<List<String>> sorted(List<List<String>> rows) {
        return rows.stream()
                .map(row -> Map.entry(
                        FRACTION.matcher(row.toString())
                                        .replaceAll(number -> String.valueOf(Float.parseFloat(number.group()) + 0f))
                                + row,
                        row))
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .toList();
    }

    private static boolean isClose(String ours, String theirs) {
        Iterator<Double> wanted = FRACTION.matcher(theirs)
                .results()
                .map(number -> Double.valueOf(number.group()))
                .iterator();
        return FRACTION.matcher(ours)
                        .replaceAll("#")
                        .equals(FRACTION.matcher(theirs).replaceAll("#"))
                && FRACTION.matcher(ours)
                        .results()
                        .map(number -> Double.valueOf(number.group()))
                        .allMatch(number -> Math.abs(number - wanted.next()) <= 1e-10 * (1 + Math.abs(number)));
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }

    /** Requires a failure that is not retried. */
    void assertRefused(QueryRun run, String query, String... words) {
        assertThatThrownBy(() -> run.run(query, this))
                .isInstanceOf(InputException.class)
                .hasMessageContainingAll(words);
    }
}
