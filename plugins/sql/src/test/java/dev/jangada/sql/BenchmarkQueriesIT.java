package dev.jangada.sql;

import static dev.jangada.sql.duck.SqlText.list;
import static dev.jangada.sql.duck.SqlText.literal;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Tier;
import io.trino.tpcds.Results;
import io.trino.tpcds.Session;
import io.trino.tpcds.Table;
import io.trino.tpch.TpchEntity;
import io.trino.tpch.TpchTable;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * TPC-H, TPC-DS and ClickBench give DuckDB's answers, with hashed joins and with broadcasts, and without a fallback.
 */
class BenchmarkQueriesIT {
    private static final Pattern LAST_LIMIT = Pattern.compile("(?is)\\bLIMIT\\s+\\d+(\\s+OFFSET\\s+\\d+)?\\s*;?\\s*$");

    @TempDir
    private Path directory;

    /**
     * Ties make the rows at a limit arbitrary. All rows must then agree, and the limit must cut our own order. The
     * order must be DuckDB's once further sort keys break the ties.
     */
    private static void check(Oracle oracle, String query, long splitBytes) throws Exception {
        for (QueryRun run : List.of(QueryRun.hashing(splitBytes), QueryRun.broadcasting(splitBytes))) {
            QueryRun.Result result = run.run(query, oracle);
            assertThat(result.fellBack()).as("%s", result.notes()).isFalse();
            if (oracle.difference(query, result.rows(), true).isPresent()) {
                List<List<String>> all = oracle.check(
                                run, LAST_LIMIT.matcher(query).replaceFirst(""), false)
                        .rows();
                assertThat(result.rows()).hasSameSizeAs(oracle.answer(query));
                if (query.toUpperCase(Locale.ROOT).contains("ORDER BY")) {
                    int offset = Integer.parseInt(query.replaceFirst("(?is).*OFFSET (\\d+).*|.*", "0$1"));
                    assertThat(result.rows())
                            .isEqualTo(all.stream()
                                    .skip(offset)
                                    .limit(result.rows().size())
                                    .toList());
                    oracle.check(run, withoutTies(query, all.get(0).size()), true);
                } else {
                    assertThat(new HashSet<>(all).containsAll(result.rows())).isTrue();
                }
            }
        }
    }

    /** Adds all columns of the result to the last {@code ORDER BY}. */
    private static String withoutTies(String query, int columns) {
        String keys = "\n, " + list(IntStream.rangeClosed(1, columns).boxed().toList(), String::valueOf);
        return query.replaceFirst(LAST_LIMIT.pattern() + "|;?\\s*$", keys + " $0");
    }

    private void load(Oracle oracle, String name, Stream<String> lines) throws Exception {
        Path text = Files.write(directory.resolve("rows.txt"), (Iterable<String>) lines::iterator);
        oracle.execute("COPY " + name + " FROM " + literal(text)
                + " (DELIMITER '|', HEADER false, QUOTE ''); ALTER TABLE " + name + " RENAME TO loaded");
        oracle.table(name, "FROM loaded", 3).execute("DROP TABLE loaded");
    }

    @TestFactory
    Stream<DynamicTest> tpch() throws Exception {
        Oracle oracle = new Oracle(directory);
        for (TpchTable<?> table : TpchTable.getTables()) {
            String columns = list(
                    table.getColumns(),
                    column -> column.getColumnName() + " "
                            + column.getType()
                                    .getBase()
                                    .name()
                                    .replace("IDENTIFIER", "BIGINT")
                                    .replace("DOUBLE", "DECIMAL(15, 2)"));
            oracle.execute("CREATE TABLE " + table.getTableName() + "(" + columns + ")");
            load(
                    oracle,
                    table.getTableName(),
                    StreamSupport.stream(table.createGenerator(0.01, 1, 1).spliterator(), false)
                            .map(TpchEntity::toLine)
                            .map(line -> line.substring(0, line.length() - 1)));
        }
        return IntStream.rangeClosed(1, 22)
                .mapToObj(number -> DynamicTest.dynamicTest("q" + number, () -> {
                    try (InputStream in =
                            requireNonNull(TpchTable.class.getResourceAsStream("queries/q" + number + ".sql"))) {
                        String query = new String(in.readAllBytes(), UTF_8)
                                .replaceFirst("(?is)CREATE OR REPLACE VIEW (\\w+) AS(.*?);", "WITH $1 AS ($2)");
                        for (QueryRun run : Tier.variants(
                                query, List.of(QueryRun.hashing(400_000), QueryRun.broadcasting(400_000)))) {
                            assertThat(oracle.check(run, query, true).notes()).isEmpty();
                        }
                    }
                }));
    }

    @TestFactory
    @LongForm
    Stream<DynamicTest> tpcds() throws Exception {
        Path source = DuckDbSource.resolve("extension/tpcds/dsdgen");
        Oracle oracle = new Oracle(directory);
        for (Table table : Table.getBaseTables()) {
            if (table != Table.DBGEN_VERSION) {
                oracle.execute(Files.readString(source.resolve("schema/" + table.getName() + ".sql")));
                Session session = Session.getDefaultSession().withScale(0.1).withTable(table);
                load(
                        oracle,
                        table.getName(),
                        StreamSupport.stream(
                                        Results.constructResults(table, session).spliterator(), false)
                                .map(rows -> String.join(
                                        "|",
                                        rows.get(0).stream()
                                                .map(value -> value == null ? "" : value)
                                                .toList())));
            }
        }
        return IntStream.rangeClosed(1, 99)
                .mapToObj(number -> DynamicTest.dynamicTest(
                        "q" + number,
                        () -> check(
                                oracle,
                                Files.readString(source.resolve("queries/%02d.sql".formatted(number))),
                                1_500_000)));
    }

    /** The real table cannot be a dependency. These rows have its columns, and values that the queries look for. */
    @TestFactory
    @LongForm
    Stream<DynamicTest> clickBench() throws Exception {
        Path source = DuckDbSource.resolve("benchmark/clickbench/queries");
        Oracle oracle = new Oracle(directory);
        oracle.execute(Files.readString(source.resolve("load.sql")).split(";", 2)[0]);
        String values = list(
                oracle.execute("DESCRIBE hits"),
                column -> "CAST("
                        + (switch (column.get(1)) {
                                    case "VARCHAR" ->
                                        "['', 'http://www.google.com/' || H % 3000, 'https://example.org/Google' ||"
                                                + " H % 50000, 'https://example.org/'][1 + H // 7 % 4]";
                                    case "DATE", "TIMESTAMP" -> "TIMESTAMP '2013-07-13' + to_seconds(H % 300000)";
                                    case "BIGINT" ->
                                        "[435090932899640449, 3594120000172545465, 2868770270353813622, -H %"
                                                + " 5000][1 + H // 7 % 4]";
                                    case "INTEGER" -> "if(H % 3 > 0, 62, H % 200)";
                                    default -> "[0, 0, 0, -1, H % 900][1 + H // 7 % 5]";
                                })
                                .replace("H", "CAST(hash(i || '" + column.get(0) + "') >> 1 AS BIGINT)")
                        + " AS " + column.get(1) + ") AS " + column.get(0));
        oracle.execute("DROP TABLE hits");
        oracle.table("hits", "SELECT " + values + " FROM range(300000) t(i)", 4);
        return IntStream.range(0, 43)
                .mapToObj(number -> DynamicTest.dynamicTest(
                        "q" + number,
                        () -> check(
                                oracle, Files.readString(source.resolve("q%02d.sql".formatted(number))), 10_000_000)));
    }
}
