package dev.jangada.examples.tpch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.examples.EngineRun;
import dev.jangada.testing.LocalRun;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the 22 queries with the generator's expected results, and with DuckDB, which runs the generator's SQL. */
class TpchIT {

    private static final List<String> TABLES =
            List.of("region", "nation", "supplier", "customer", "part", "partsupp", "orders", "lineitem");

    @TempDir
    private static Path directory;

    static IntStream queries() {
        return IntStream.rangeClosed(1, 22);
    }

    /** Generates the tables on first use. */
    private static Path data(String scale, String format) throws Exception {
        Path place = directory.resolve(format + "-" + scale);
        if (!Files.exists(place)) {
            new EngineRun(Files.createDirectory(place), 1, 0)
                    .run(new TpchGenerator(), Map.of("scale", scale, "format", format), place);
        }
        return place.resolve("out");
    }

    /** Runs a query with small splits and three reducers. */
    private static List<List<String>> run(int query, Path data, long splitBytes) throws Exception {
        EngineRun run = new EngineRun(Files.createTempDirectory(directory, "q"), 3, splitBytes)
                .run(new Tpch(), Map.of("query", String.valueOf(query)), data, ".");
        List<List<String>> rows = new ArrayList<>();
        for (Path part : run.partFiles()) {
            rows.addAll(parse(Files.readAllLines(part)));
        }
        return rows;
    }

    /** Parses CSV with a header. No answer contains a quote or a line break. */
    private static List<List<String>> parse(List<String> lines) {
        return lines.stream()
                .skip(1)
                .map(line -> Stream.of(line.split(",(?=([^\"]*\"[^\"]*\")*[^\"]*$)", -1))
                        .map(field -> field.replace("\"", ""))
                        .toList())
                .toList();
    }

    private static String resource(String name) throws IOException {
        try (InputStream in =
                Objects.requireNonNull(TpchIT.class.getResourceAsStream("/io/trino/tpch/queries/" + name))) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private static List<List<String>> expected(int query) throws IOException {
        return resource("q" + query + ".result")
                .lines()
                .filter(line -> !line.startsWith("--") && !line.isBlank())
                .map(line -> List.of(line.equals("null") ? new String[] {""} : line.split("\\|")))
                .toList();
    }

    /** Sums must be equal. A quotient is compared in the digits that the expected value has, and at most in 13. */
    private static void assertSame(int query, List<List<String>> actual, List<List<String>> expected) {
        assertThat(actual).hasSameSizeAs(expected);
        for (int row = 0; row < actual.size(); row++) {
            assertThat(actual.get(row)).hasSameSizeAs(expected.get(row));
            for (int column = 0; column < actual.get(row).size(); column++) {
                String ours = actual.get(row).get(column);
                String theirs = expected.get(row).get(column);
                boolean isQuotient = (query == 1 && column >= 6 && column <= 8)
                        || (query == 8 && column == 1)
                        || query == 14
                        || query == 17;
                if (!theirs.matches("-?[0-9.]+")) {
                    assertThat(ours.strip()).as("row %d", row).isEqualTo(theirs.strip());
                    continue;
                }
                BigDecimal wanted = new BigDecimal(theirs);
                BigDecimal tolerance = isQuotient
                        ? wanted.ulp()
                                .divide(BigDecimal.valueOf(2))
                                .max(wanted.abs().movePointLeft(13))
                        : BigDecimal.ZERO;
                assertThat(new BigDecimal(ours).subtract(wanted).abs())
                        .as("row %d: %s, not %s", row, ours, theirs)
                        .isLessThanOrEqualTo(tolerance);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("queries")
    void parquetGivesTheExpectedResult(int query) throws Exception {
        assertSame(query, run(query, data("0.01", "parquet"), 1 << 20), expected(query));
    }

    @LongForm
    @ParameterizedTest
    @MethodSource("queries")
    void csvGivesTheExpectedResultAlsoInLocalRun(int query) throws Exception {
        Path data = data("0.01", "csv");
        assertSame(query, run(query, data, 1 << 20), expected(query));

        LocalRun local = LocalRun.of(new Tpch()).arg("query", String.valueOf(query));
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.filter(each -> each.toString().endsWith(".csv"))
                    .sorted()
                    .toList()) {
                local.file(file.toString(), Files.readAllBytes(file));
            }
        }
        assertSame(query, parse(local.run().output()), expected(query));
    }

    @LongForm
    @ParameterizedTest
    @MethodSource("queries")
    void bothFormatsGiveTheResultOfDuckDb(int query) throws Exception {
        Path parquet = data("0.1", "parquet");
        List<List<String>> expected = duckDb(query, parquet);

        assertThat(expected).isNotEmpty();
        assertSame(query, run(query, parquet, 16 << 20), expected);
        assertSame(query, run(query, data("0.1", "csv"), 16 << 20), expected);
    }

    private static List<List<String>> duckDb(int query, Path data) throws Exception {
        List<List<String>> rows = new ArrayList<>();
        try (Connection duck = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = duck.createStatement()) {
            for (String table : TABLES) {
                statement.execute("CREATE VIEW " + table + " AS SELECT * FROM '" + data.resolve(table) + "/*.parquet'");
            }
            String sql = resource("q" + query + ".sql").replaceAll("--.*", "").replaceAll("decimal '(.*?)'", "$1");
            // Query 11 leaves the order of equal values open. Jangada breaks ties by the first column.
            for (String each :
                    sql.replace("value DESC", "value DESC, ps_partkey").strip().split(";")) {
                statement.execute(each);
            }
            try (ResultSet result = statement.getResultSet()) {
                while (result.next()) {
                    List<String> row = new ArrayList<>();
                    for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                        row.add(result.getString(i));
                    }
                    rows.add(row);
                }
            }
        }
        return rows;
    }
}
