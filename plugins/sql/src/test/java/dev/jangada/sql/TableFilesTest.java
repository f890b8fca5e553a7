package dev.jangada.sql;

import static dev.jangada.sql.duck.SqlText.literal;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.engine.task.Counter;
import dev.jangada.testsupport.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files give DuckDB's rows however they are split, and a value beyond the sample is never changed. */
@Slow
class TableFilesTest {

    private static final QueryRun SAMPLING_ONE_ROW = QueryRun.DEFAULTS.with("t.sample", "1");

    @TempDir
    private Path directory;

    private Oracle oracle;

    @BeforeEach
    void start() throws Exception {
        oracle = new Oracle(directory);
    }

    @AfterEach
    void stop() throws SQLException {
        oracle.close();
    }

    private Path file(String name) throws IOException {
        Path file = directory.resolve("t").resolve(name);
        Files.createDirectories(file.getParent());
        return file;
    }

    private void check(String format, long... splitBytes) throws Exception {
        oracle.table("t", directory.resolve("t"), format, "");
        for (long bytes : splitBytes) {
            oracle.check(QueryRun.hashing(bytes), "SELECT *, typeof(COLUMNS(*)) FROM t", true);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a,b\n1,\"x\n2,y\"\n3,\"\"\"\"\n4,z",
                "\ufeffa;b\r\n1;31/01/2020\r\n2;01/02/2020\r\n",
                "1\t2\n3\t4\n5\t6\n",
                "a\n1\n3\n4\n"
            })
    void csvCanBeSplitAnywhere(String content) throws Exception {
        Files.writeString(file("1.csv"), content);
        Files.writeString(file("2.csv"), content);
        check("csv", 1, 7, 0);
    }

    @Test
    void csvColumnsAreMatchedByName() throws Exception {
        Files.writeString(file("1.csv"), "a,b\na1,x\na2,y\n");
        Files.writeString(file("2.csv"), "b,a\n\"u,v\",a3\nw,a4\n");
        oracle.execute("COPY (SELECT 'a5' AS a, 'z' AS b) TO " + literal(file("3.csv.gz")));
        check("csv", 9, 0);
        oracle.check(QueryRun.DEFAULTS, "SELECT last(a) FROM t", true);
        oracle.check(QueryRun.DEFAULTS, "SELECT last(a), list(a) FROM t GROUP BY a <> b", true);
    }

    @Test
    void jsonMayBeLinesOrAnArray() throws Exception {
        Files.writeString(
                file("1.json"), "{\"a\": 1, \"d\": \"2020-01-31\"}\n\n{\"s\": {\"x\": [1, 2]}}\r\n{\"a\": null}");
        Files.writeString(file("2.json"), "[\n{\"a\": 2},\n{\"a\": 3}\n]");
        check("json", 3, 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv.gz", "csv.zst", "json.gz", "json.zst"})
    void textMayBeCompressed(String extension) throws Exception {
        oracle.execute("COPY (FROM range(40000)) TO " + literal(file("1." + extension)));
        oracle.execute("COPY (FROM range(3)) TO " + literal(file("2." + extension))
                + (extension.startsWith("json") ? " (ARRAY)" : ""));
        check(extension.split("\\.", -1)[0], 9_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"a\": #}", "[{\"a\": #, \"b\": 1}]", "{\n\"a\": #\n}"})
    void tableMayHaveManyJsonFiles(String content) throws Exception {
        for (int number = 100; number < 170; number++) {
            Files.writeString(file(number + ".json"), content.replace("#", String.valueOf(number)));
        }
        oracle.table("t", directory.resolve("t"), "json", "");
        oracle.check(QueryRun.DEFAULTS.with("memory", "128MiB"), "FROM t", true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"00701", "10.0.0.1", "555-0100"})
    void csvTextThatLooksLikeANumberStaysText(String value) throws Exception {
        Files.writeString(file("1.csv"), "k,v\n1,\n");
        Files.writeString(file("2.csv"), "k,v\n" + ("2," + value + "\n").repeat(25_000));
        check("csv");
        oracle.check(QueryRun.DEFAULTS, "SELECT max(v) FROM t", true);
    }

    @Test
    void quotesAfterTheSampleThatCannotBeTextEncloseFields() throws Exception {
        Files.writeString(file("1.csv"), "id,s,n\n" + "1,a,x\n".repeat(32_000) + "2,\"b,c\",y\n");
        check("csv");
        assertThat(QueryRun.DEFAULTS.run("SELECT last(s) FROM t", oracle).rows())
                .containsExactly(List.of("b,c"));
    }

    /**
     * A query is refused if its answer could depend on a field that only a row beyond the sample has. The first value
     * names that field.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            s.n.late | SELECT s FROM t
            s.n.late | SELECT k, s.n FROM t
            s.n.late | SELECT n.* FROM (SELECT s.n FROM t)
            s.n.late | SELECT unnest(s.n) FROM t WHERE s.n.y < s.n.z
            s.n.late | SELECT n.* EXCLUDE (z) FROM (SELECT s.n FROM t)
            s.n.late | SELECT to_json(s) FROM t
            s.n.late | SELECT s::VARCHAR FROM t
            s.n.late | SELECT count(DISTINCT s) FROM t
            s.n.late | SELECT count(*) FROM t GROUP BY s.n
            s.n.late | SELECT count(*) FROM (SELECT DISTINCT s FROM t)
            s.n.late | SELECT count(*) FROM t a JOIN t b ON a.s = b.s
            s.n.late | SELECT count(*) FROM (SELECT s FROM t EXCEPT SELECT s FROM t WHERE k = 1)
            l.late   | SELECT [l[1], {p: 1, other: 2}] FROM t
            s.n.late | SELECT to_json(s) FROM (SELECT s FROM t) POSITIONAL JOIN range(2)
            l.late   | SELECT unnest(l) FROM t
            l.late   | SELECT unnest(l, recursive := true) FROM t
            l.late   | SELECT [to_json(e) FOR e IN l] FROM t
            l.late   | SELECT to_json(list_filter(l, lambda e: e.p > 0)) FROM t
            late     | SELECT * EXCLUDE (s, t.l) FROM t
            late     | SELECT to_json(u) FROM (SELECT * EXCLUDE (s, l) FROM t) u
                     | SELECT k, s.x, s.n.y, s.n.z FROM t
                     | SELECT count(s), max(len(l)) FROM t WHERE s.n IS NOT NULL
                     | SELECT l[1].p, s['x'] FROM t
                     | SELECT sum(e.p) FROM t, unnest(l) u(e)
                     | SELECT [e.p FOR e IN l IF e.q > 0] FROM t
                     | WITH c AS MATERIALIZED (SELECT k, s FROM t) SELECT a.s.x FROM c a JOIN c b USING (k)
            """)
    void fieldOfALateRowIsNotLost(@Nullable String field, String query) throws Exception {
        String copy = "COPY (SELECT %1$d AS k, {x: 1, n: {y: 2, z: 3%2$s}} AS s, [{p: 1, q: 2%2$s}] AS l%2$s) TO ";
        for (String format : List.of("json", "parquet")) {
            oracle.execute(copy.formatted(1, "") + literal(file(format + "/1." + format)));
            oracle.execute(copy.formatted(2, ", late: 7") + literal(file(format + "/2." + format)));
            oracle.table("t", directory.resolve("t/" + format), format, ", union_by_name = true");
            oracle.check(QueryRun.DEFAULTS, query, false);
        }
        Path lines = file("json/1.json");
        Files.writeString(lines, Files.readString(lines) + Files.readString(file("json/2.json")));
        Files.delete(file("json/2.json"));
        oracle.table("t", Objects.requireNonNull(lines.getParent()), "json", "");
        if (field == null) {
            oracle.check(SAMPLING_ONE_ROW, query, false);
        } else {
            oracle.assertRefused(SAMPLING_ONE_ROW, query, "1.json", "member " + field + ",", "sample to all");
        }
    }

    /** pandas writes integers as doubles in a file that has a missing value. */
    @Test
    void commonTypeOfParquetFilesDoesNotRound() throws Exception {
        QueryRun union = QueryRun.DEFAULTS;
        oracle.execute("COPY (SELECT 5::DOUBLE AS id) TO " + literal(file("1.parquet")));
        oracle.execute("COPY (SELECT 9007199254740992 AS id) TO " + literal(file("2.parquet")));
        oracle.table("t", directory.resolve("t"), "parquet", ", union_by_name = true")
                .check(union, "FROM t", true);
        oracle.execute("COPY (SELECT 9007199254740993 AS id) TO " + literal(file("3.parquet")));
        oracle.assertRefused(union, "FROM t", "3.parquet", "9007199254740993", "separate tables");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"1 -2", "001 012", "1.5 2", "2020-01-01 2020-01-02", "a%2Fb __HIVE_DEFAULT_PARTITION__", "[a] *"
            })
    void directoriesAreColumns(String values) throws Exception {
        for (String value : values.split(" ", -1)) {
            oracle.execute("COPY (SELECT 1 AS n) TO " + literal(file("a=1/k=" + value + "/1.parquet")));
        }
        check("parquet", 0);
    }

    @Test
    void valueOfADirectoryIsNeverSql() throws Exception {
        for (String value : List.of("a%00b", "it's%27); --", "%25s$1")) {
            oracle.execute("COPY (SELECT 1 AS n) TO " + literal(file("k=" + value + "/1.parquet")));
        }
        check("parquet", 0);
        oracle.check(QueryRun.DEFAULTS, "SELECT hex(k) FROM t WHERE k LIKE 'a%'", true);
    }

    @Test
    void filtersSkipDirectoriesAndRowGroups() throws Exception {
        for (String name : List.of("k=1/1.parquet", "k=2/1.parquet")) {
            oracle.execute(
                    "COPY (SELECT range AS n FROM range(20480)) TO " + literal(file(name)) + " (ROW_GROUP_SIZE 2048)");
        }
        check("parquet");
        assertThat(oracle.check(QueryRun.hashing(30_000), "FROM t WHERE k = 2 AND n BETWEEN 2047 AND 2048", true)
                        .counters()
                        .get(Counter.MAP_INPUT_RECORDS))
                .isEqualTo(4_096);
        oracle.check(QueryRun.hashing(30_000), "SELECT count(*) FROM t WHERE k = 3", true);
    }

    @Test
    void patternMustSayWhetherItIncludesANameWithAnUnderscore() throws Exception {
        Files.writeString(file("1.csv"), "a\n1\n");
        Files.writeString(file("_SUCCESS"), "");
        oracle.execute("CREATE VIEW t AS FROM " + literal(file("1.csv")));
        oracle.tables().put("t", file("*.csv"));
        oracle.check(QueryRun.DEFAULTS, "FROM t", true);
        Files.writeString(file("_2.csv"), "a\n2\n");
        oracle.assertRefused(QueryRun.DEFAULTS, "FROM t", "_2.csv", "[!_]*.csv");
        oracle.tables().put("t", file("[!_]*.csv"));
        oracle.check(QueryRun.DEFAULTS, "FROM t", true);
    }

    @Test
    void damagedFileIsNamed() throws Exception {
        oracle.table("t", "SELECT range AS n FROM range(1000)", 3);
        Path damaged = requireNonNull(oracle.tables().get("t")).resolve("2.parquet");
        byte[] bytes = Files.readAllBytes(damaged);
        Arrays.fill(bytes, 4, 60, (byte) -1);
        for (int length : new int[] {bytes.length, bytes.length - 9, 0}) {
            Files.write(damaged, Arrays.copyOf(bytes, length));
            oracle.assertRefused(QueryRun.DEFAULTS, "SELECT sum(n) FROM t", damaged.toString());
        }
    }

    private List<List<String>> rows(QueryRun run, String query) throws Exception {
        oracle.tables().put("t", directory.resolve("t"));
        return run.run(query, oracle).rows();
    }

    /** The second value fits the type of the first, and the third does not. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            csv  | # | 1 | -5 | 2.5
            csv  | # | 12345 | 0 | 00701
            csv  | # | 12345 | -5 | +15550100
            csv  | # | 1.5 | 2 | 9007199254740993
            csv  | # | true | False | 1
            csv  | # | 2020-01-01 | 2020-01-02 | 2020-01-02 10:30:00
            csv  | # | 31/01/2020 | 1/2/2020 | 01/31/2020
            csv  | # | 2020-01-01 10:00:00 | 2020-01-02T10:00:00.5 | 2020-01-02 10:00:00+03
            csv  | # | 2020-01-01 10:00:00 | 2020-01-02T10:00:00.5 | 2020-01-02 10:00:00.000000001
            csv  | # | 10:00:00 | 10:00:00.5 | 10:00:00+03
            csv  | # | `` | Main Street | 100.25
            json | # | 1 | 2 | 2.5
            json | # | 1 | 2 | "3"
            json | # | "a" | "b" | 3
            json | [{"w": #}] | 1 | 2 | 2.5
            json | "#" | 2020-01-01 | 2020-01-02 | 2020-01-02 10:30:00
            json | {"b": #} | true | false | 77
            """)
    void noPartOfAValueAfterTheSampleIsLost(String format, String value, String first, String fits, String late)
            throws Exception {
        String header = format.equals("csv") ? "k,v\n" : "";
        String row = format.equals("csv") ? "1," + value + "\n" : "{\"k\": 1, \"v\": " + value + "}\n";
        String start = header + row.replace("#", first);
        Files.writeString(file("1." + format), start + row.replace("#", fits));
        assertThat(rows(SAMPLING_ONE_ROW, "FROM t")).hasSize(2);
        Files.writeString(file("1." + format), start + row.replace("#", late));
        String line = "line " + (header.isEmpty() ? 2 : 3);
        oracle.assertRefused(SAMPLING_ONE_ROW, "FROM t", "1." + format, line, late.replace("\"", ""), "sample=all");
        assertThat(rows(SAMPLING_ONE_ROW, "SELECT count(k) FROM t")).containsExactly(List.of("2"));
        assertThat(rows(SAMPLING_ONE_ROW.with("t.on_error", "skip"), "SELECT count(k) FROM t"))
                .containsExactly(List.of("1"));
        assertThat(rows(QueryRun.DEFAULTS.with("t.sample", "all"), "FROM t")).hasSize(2);
    }

    @Test
    void valuesAsPeopleSaveThemAreNumbers() throws Exception {
        Files.writeString(file("1.csv"), "n;price;usd;na\n950;9,50;$9.39;9\n1.200;100,25;$44.25;100\n12.500;3;$1;NA\n");
        assertThat(rows(QueryRun.DEFAULTS, "SELECT sum(n), max(price), max(usd), max(na) FROM t"))
                .isEqualTo(List.of(List.of("14650", "100.25", "44.25", "100")));
    }

    @Test
    void columnWithSeveralReadingsFailsOnlyAQueryThatUsesIt() throws Exception {
        Files.writeString(file("1.csv"), "day,k\n01/12/2025,1\n01/02/2026,2\n");
        assertThat(rows(QueryRun.DEFAULTS, "FROM t WHERE k = 2")).containsExactly(List.of("01/02/2026", "2"));
        assertThat(rows(QueryRun.DEFAULTS, "SELECT sum(k) AS day FROM t ORDER BY day"))
                .containsExactly(List.of("3"));
        assertThat(rows(QueryRun.DEFAULTS, "SELECT t.day FROM t WHERE k = 2")).containsExactly(List.of("01/02/2026"));
        for (String query : List.of(
                "SELECT day FROM t ORDER BY day",
                "FROM t u ORDER BY u",
                "SELECT day AS d FROM t ORDER BY d",
                "SELECT day, count(*) FROM t GROUP BY ALL",
                "FROM t WHERE day >= '2026-01-01'",
                "SELECT year(day) FROM t",
                "FROM t ORDER BY 1",
                "SELECT DISTINCT * FROM t",
                "SELECT max(COLUMNS(*)) FROM t",
                "SELECT max(a) FROM (FROM t) u(a, b)")) {
            oracle.assertRefused(QueryRun.DEFAULTS, query, "2025-12-01 with patterns = 'd/M/yyyy'");
        }
        assertThat(rows(QueryRun.DEFAULTS.with("t.patterns", "d/M/yyyy"), "SELECT k FROM t WHERE day >= '2026-01-01'"))
                .containsExactly(List.of("2"));
    }

    @Test
    void jsonNumbersAmongStringsAreNotSortedAsText() throws Exception {
        Files.writeString(file("1.json"), "{\"n\": 9}\n{\"n\": 100}\n{\"n\": \"NA\"}\n");
        assertThat(rows(QueryRun.DEFAULTS.with("t.types", "n:json"), "SELECT max(TRY_CAST(n AS INT)) FROM t"))
                .containsExactly(List.of("100"));
        oracle.assertRefused(QueryRun.DEFAULTS, "SELECT max(n) FROM t", "types = {'n': 'JSON'}");

        Files.writeString(file("1.json"), "{\"n\": 70}\n{\"n\": \"9.5\"}\n{\"n\": \"100\"}\n");
        oracle.assertRefused(QueryRun.DEFAULTS, "SELECT max(n) FROM t", "types = {'n': 'DOUBLE'}");
        assertThat(rows(QueryRun.DEFAULTS.with("t.types", "n:double"), "SELECT max(n) FROM t"))
                .containsExactly(List.of("100.0"));
    }

    @Test
    void lastRowWithAnotherCommaIsNamed() throws Exception {
        Files.writeString(file("1.csv"), "id,name\n" + "1,ana\n".repeat(1_000) + "1000,Smith, Jo\n");
        oracle.tables().put("t", directory.resolve("t"));
        oracle.assertRefused(
                QueryRun.hashing(900), "SELECT count(*) FROM t", "1.csv", "line 1002", "Smith, Jo", "on_error");
    }

    @Test
    void columnWithoutValuesHasAnyType() throws Exception {
        oracle.execute("CREATE TABLE t (id VARCHAR, n BIGINT, day DATE)");
        oracle.tables().put("t", directory.resolve("t"));
        Files.writeString(file("1.csv"), "id,n,day\n");
        oracle.check(QueryRun.DEFAULTS, "SELECT count(*), sum(n) FROM t", true);
        oracle.check(QueryRun.DEFAULTS, "SELECT id, avg(n) FROM t WHERE day > DATE '2026-01-01' GROUP BY id", true);

        oracle.execute("INSERT INTO t VALUES ('a', NULL, NULL)");
        Files.writeString(file("1.csv"), "id,n,day\na,,\n");
        oracle.check(QueryRun.DEFAULTS, "SELECT id, count(*), sum(n), max(day) FROM t GROUP BY id", true);

        oracle.execute("UPDATE t SET id = 'NA'");
        Files.writeString(file("1.csv"), "id,n,day\nNA,NA,\n");
        oracle.check(QueryRun.DEFAULTS, "SELECT id, sum(n) FROM t GROUP BY id", true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"b;e\n2;x\n", "1,2\n3,4\n", "a,renamed\n1,x\n"})
    void csvFileWithOtherColumnsIsRefused(String other) throws Exception {
        Files.writeString(file("1.csv"), "a,d\n1,x\n");
        Files.writeString(file("2.csv"), other);
        oracle.tables().put("t", directory.resolve("t"));
        oracle.assertRefused(QueryRun.DEFAULTS, "SELECT count(*) FROM t", "2.csv", "has the columns");
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "json", "parquet"})
    void laterFileMayAddAColumnOrWidenOne(String format) throws Exception {
        oracle.execute("COPY (SELECT 1::BIGINT AS a, 2::BIGINT AS b) TO " + literal(file("d=1/1." + format)));
        oracle.execute(
                "COPY (SELECT 3::BIGINT AS b, 4.5::DOUBLE AS a, 'x' AS c) TO " + literal(file("d=2/2." + format)));
        oracle.table("t", directory.resolve("t"), format, ", union_by_name = true")
                .check(QueryRun.hashing(9), "SELECT *, typeof(COLUMNS(*)) FROM t", true);
    }

    @Test
    void columnOfTwoTypesFailsOnlyAQueryThatReadsIt() throws Exception {
        oracle.execute("COPY (SELECT 1 AS k, 2 AS v) TO " + literal(file("1.parquet")));
        oracle.execute("COPY (SELECT 3 AS k, 'x' AS v) TO " + literal(file("2.parquet")));
        assertThat(rows(QueryRun.DEFAULTS, "SELECT sum(k) FROM t")).containsExactly(List.of("4"));
        oracle.assertRefused(QueryRun.DEFAULTS, "FROM t", "1.parquet", "2.parquet", "separate tables");
    }
}
