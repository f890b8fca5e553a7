package dev.jangada.tables;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.Schema;
import dev.jangada.api.type.Type;
import dev.jangada.tables.Samples.Clock;
import dev.jangada.tables.Samples.Flat;
import dev.jangada.tables.Samples.Nested;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** DuckDB reads each format that we write with equal values, and we read what DuckDB writes from them. */
class DuckDbExchangeIT {

    /** Text has no types, so DuckDB is told them, as its user would. */
    private static final Map<Class<?>, String> COLUMNS = Map.of(
            Flat.class,
            "{id: 'BIGINT', text: 'VARCHAR', note: 'VARCHAR', number: 'INTEGER', small: 'SMALLINT', tiny:"
                    + " 'TINYINT', ratio: 'DOUBLE',"
                    + " single: 'FLOAT', flag: 'BOOLEAN', price: 'DECIMAL(9,2)', amount: 'DECIMAL(18,4)', huge:"
                    + " 'DECIMAL(38,10)',"
                    + " day: 'DATE', local: 'TIMESTAMP', moment: 'TIMESTAMPTZ', uuid: 'UUID', color: 'VARCHAR'}",
            Clock.class,
            "{id: 'BIGINT', time: 'TIME'}",
            Nested.class,
            "{id: 'BIGINT', numbers: 'BIGINT[]', path: 'STRUCT(x INTEGER, label VARCHAR)[]', tags: 'MAP(VARCHAR,"
                    + " VARCHAR[])',"
                    + " home: 'STRUCT(x INTEGER, label VARCHAR)'}");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"csv", "jsonl", "parquet"})
    void valuesSurviveBothDirections(String extension) throws Exception {
        try (Connection duck = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = duck.createStatement()) {
            statement.execute("SET autoinstall_known_extensions = false");
            exchange(duck, extension, Clock.class, Samples.CLOCKS);
            // DuckDB reads every JSON number through a double, so the decimals are shortened to digits that a double
            // keeps.
            exchange(
                    duck,
                    extension,
                    Flat.class,
                    Samples.FLAT.stream()
                            .map(row -> extension.equals("jsonl") ? withShortDecimals(row) : row)
                            .toList());
            if (!extension.equals("csv")) {
                exchange(duck, extension, Nested.class, Samples.NESTED);
            }
        }
    }

    private static Flat withShortDecimals(Flat row) {
        RecordType<Flat> type = Type.record(Flat.class);
        List<Schema.Field> fields = type.schema().fields();
        return type.construct(IntStream.range(0, fields.size())
                .mapToObj(i -> switch (fields.get(i).name()) {
                    case "amount" -> row.amount().map(amount -> row.price());
                    case "huge" -> row.price();
                    default -> type.component(row, i);
                })
                .toArray());
    }

    private <R extends Record> void exchange(Connection duck, String extension, Class<R> type, List<R> records)
            throws Exception {
        Path ours = Files.write(
                directory.resolve("ours." + extension), TableFiles.write(Samples.output(extension), type, records));
        String select = "SELECT * FROM "
                + switch (extension) {
                    case "csv" ->
                        "read_csv('" + ours + "', header = true, allow_quoted_nulls = false, columns = "
                                + COLUMNS.get(type) + ")";
                    case "jsonl" -> "read_json('" + ours + "', columns = " + COLUMNS.get(type) + ")";
                    default -> "read_" + extension + "('" + ours + "')";
                };
        assertThat(Canonical.query(duck, select)).isEqualTo(Canonical.of(records));

        Path theirs = directory.resolve("theirs." + extension);
        try (Statement statement = duck.createStatement()) {
            statement.execute(
                    "COPY (" + select + ") TO '" + theirs + "' (FORMAT " + extension.replace("jsonl", "json") + ")");
        }
        assertThat(Canonical.of(TableFiles.read(AnyTable.of(type), theirs.toString(), Files.readAllBytes(theirs))))
                .isEqualTo(Canonical.of(records));
    }
}
