package dev.jangada.sql;

import static dev.jangada.sql.duck.SqlText.literal;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.engine.task.Counter;
import dev.jangada.testsupport.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files give DuckDB's rows however they are split. */
@Slow
class TableFilesTest {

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
                "a,b\n1, \"x\n1,y\"\n2, \"x\n2,y\"\n",
                "a\n1\n\n3\n\n4\n",
                "2.2.2;1.2.20\n",
                "title\n\na,b\n1,2\n3,4\n"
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

    @ParameterizedTest
    @ValueSource(strings = {"d;c\n2020-01-14;x\n", "title\na,c\n1,x\n2,y\n", "a,d\n2,25-01-20\n", "1,2\n3,4\n"})
    void unionByNameRefusesAnotherDialect(String other) throws Exception {
        QueryRun union = QueryRun.hashing(9).with("t.union_by_name", "true");
        Files.writeString(file("1.csv"), "a,d\n1,2020-01-13\n");
        Files.writeString(file("2.csv"), "c,a\nx,2.5\n");
        oracle.table("t", directory.resolve("t"), "csv", ", union_by_name = true")
                .check(union, "FROM t", true);
        Files.writeString(file("3.csv"), other);
        oracle.assertRefused(union, "FROM t", "differ in");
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
    @CsvSource(delimiter = '|', textBlock = """
            csv  | v | # | v
            json |   | {"v": #} | v
            json |   | {"v": [{"w": #}]} | v[1].w
            """)
    void fractionAfterTheSampleIsNotRounded(String format, @Nullable String header, String row, String value)
            throws Exception {
        String start = (header == null ? "" : header + "\n") + (row.replace("#", "1") + "\n").repeat(40_000);
        String query = "SELECT sum(" + value + ") FROM t";
        Files.writeString(file("1." + format), start + row.replace("#", "2.0"));
        oracle.table("t", directory.resolve("t"), format, "").check(QueryRun.DEFAULTS, query, true);
        Files.writeString(file("1." + format), start + row.replace("#", "2.5"));
        oracle.assertRefused(QueryRun.DEFAULTS, query, "1." + format, "2.5", "t.sample_size=-1");
        assertThat(QueryRun.DEFAULTS
                        .with("t.sample_size", "-1")
                        .run(query, oracle)
                        .rows())
                .containsExactly(List.of("40002.5"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            csv  | ignore_errors=true | #;x | none | 2.5
            json | ignore_errors=true | {"v": #} | "none" | 2.5
            csv  | thousands=, | #;x | 2,000 | 2,000.5
            csv  | decimal_separator=, | #;x | 2 | 2.500
            csv  | decimal_separator=, thousands=. | #;x | 2.500 | 2.000,5
            csv  | decimal_separator=, ignore_errors=true | #;x | none | 2,5
            """)
    void noOptionOfAReaderLetsItRoundOrDropAFraction(
            String format, String options, String row, String accepted, String fraction) throws Exception {
        QueryRun run = QueryRun.DEFAULTS;
        for (String option : options.split(" ", -1)) {
            String[] parts = option.split("=", -1);
            run = run.with("t." + parts[0], parts[1]);
        }
        String start = (format.equals("csv") ? "v;w\n" : "") + (row.replace("#", "1") + "\n").repeat(40_000);
        String query = "SELECT count(*), sum(v) FROM t";
        Files.writeString(file("1." + format), start + row.replace("#", accepted));
        oracle.table("t", directory.resolve("t"), format, options.replaceAll("(\\w+)=(\\S+)", ", $1 = '$2'"))
                .check(run, query, true);
        Files.writeString(file("1." + format), start + row.replace("#", fraction));
        oracle.assertRefused(run, query, "1." + format, fraction, "sample_size=-1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            1 | 2::DOUBLE | 2.5::DOUBLE
            1.5 | 2.50 | 2.55
            [1] | [2::DOUBLE, NULL] | [2.5::DOUBLE]
            {x: 1, y: 1} | {y: 1, X: 2::DOUBLE} | {y: 1, x: 2.5::DOUBLE}
            [{x: 1, y: 1}] | [{x: 2::DOUBLE}] | [{x: 2.5::DOUBLE}]
            MAP {1: {x: 1, y: 1}} | MAP {2.0: {x: 2::DOUBLE}} | MAP {1: {x: 2.5::DOUBLE}}
            DATE '2020-01-01' | TIMESTAMP '2020-01-02' | TIMESTAMP '2020-01-02 10:00:00'
            TIMESTAMP '2020-01-01' | TIMESTAMP_NS '2020-01-02' | TIMESTAMP_NS '2020-01-02 10:00:00.000000001'
            """)
    void valueOfAnotherTypeInALaterFileIsNotRounded(String first, String exact, String inexact) throws Exception {
        oracle.execute("COPY (SELECT " + first + " AS v) TO " + literal(file("1.parquet")));
        oracle.execute("COPY (SELECT " + exact + " AS V) TO " + literal(file("2.parquet")));
        check("parquet", 0);
        oracle.execute("COPY (SELECT " + inexact + " AS v) TO " + literal(file("3.parquet")));
        oracle.assertRefused(QueryRun.DEFAULTS, "FROM t", "3.parquet", "t.union_by_name=true");
        oracle.table("t", directory.resolve("t"), "parquet", ", union_by_name = true")
                .check(QueryRun.DEFAULTS.with("t.union_by_name", "true"), "FROM t", true);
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
    @ValueSource(strings = {"t.sample_size=-1", "t.union_by_name=True"})
    void keyOfALateFileIsFoundOnRequest(String option) throws Exception {
        for (int number = 100; number < 200; number++) {
            Files.writeString(file(number + ".json"), number == 190 ? "{\"late\": 7}" : "{\"a\": 1}");
        }
        oracle.tables().put("t", directory.resolve("t"));
        String[] parts = option.split("=", -1);
        assertThat(QueryRun.DEFAULTS
                        .with(parts[0], parts[1])
                        .run("SELECT sum(a), sum(late) FROM t", oracle)
                        .rows())
                .containsExactly(List.of("99", "7"));
    }

    @Test
    void jsonRowsNeedNotBeRecords() throws Exception {
        Files.writeString(file("1.json"), "{\"a\": 1}\n".repeat(9) + "[1]\n");
        check("json", 30, 0);
        String keys = IntStream.range(0, 300).mapToObj(i -> "\"k" + i + "\": 1").collect(joining(", ", "{", "}"));
        for (String row : List.of(
                "{}",
                "[[]]",
                keys,
                "{\"map\": " + keys + "}",
                "{\"json\": 1}",
                "{\"a\": 1, \"a_1\": 2}",
                "{\"\": 0, \"a\": 1}")) {
            Files.writeString(file("1.json"), row);
            check("json", 0);
        }
    }

    @Test
    void sparseJsonDateInAnotherFormatIsRefused() throws Exception {
        Files.writeString(file("1.json"), "{\"a\": 1}\n".repeat(9_000) + "{\"d\": \"25-01-20\"}\n");
        check("json");
        oracle.assertRefused(QueryRun.DEFAULTS, "FROM t", "t.dateformat");
    }

    @Test
    void jsonKeyThatDuckDbRenamesIsRefused() throws Exception {
        Files.writeString(file("1.json"), "{\"id\": 1}");
        Files.writeString(file("2.json"), "{\"ID\": 2}");
        oracle.table("t", directory.resolve("t"), "json", "");
        oracle.assertRefused(QueryRun.DEFAULTS, "SELECT #2 FROM t", "differ only in case", "t.columns");
    }

    @Test
    void ignoredErrorsDoNotDependOnSplitsOrHideAnotherDialect() throws Exception {
        QueryRun ignoring = QueryRun.hashing(200).with("t.ignore_errors", "true");
        Files.writeString(file("1.csv"), "a,b\n" + "1,\"x\"\"\"\n".repeat(50) + "2,\"open\n" + "3,z\n".repeat(99));
        oracle.table("t", directory.resolve("t"), "csv", ", ignore_errors = true");
        oracle.check(ignoring, "FROM t", true);
        Files.writeString(file("2.csv"), "a;b\n1;x\n");
        oracle.assertRefused(ignoring, "FROM t", "differ in");
    }

    /** The second value fits the type of the first, and the third does not. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            csv  | # | 12345 | 0 | 00701
            csv  | # | 12345 | -5 | +15550100
            csv  | # | 2020-01-01 | 2020-01-02 | 2020-01-02 10:30:00
            csv  | # | 2020-01-01 10:00:00 | 2020-01-02T10:00:00.5Z | 2020-01-02 10:00:00+03
            csv  | # | 2020-01-01 10:00:00 | 2020-01-02 10:00:00+00:00 | 2020-01-02 10:00:00 America/Lima
            csv  | # | 10:00:00 | 10:00:00.5 | 10:00:00+03
            csv  | # | `` | 12 Main Street | 100.25
            csv  | # | `` | text | -5
            csv  | # | `` | text | 31/01/2020
            json | "#" | 2020-01-01 | 2020-01-02 | 2020-01-02 10:30:00
            json | {"order": 1, "a, (\\"b": [["#"]], "s": "10:00:00+03"} | 2020-01-01 10:00:00 | 2020-01-02 10:00:00 | 2020-01-02 10:00:00-00:30
            json | "#" | 2020-01-01 | 2020-01-02 | 25/01/20
            json | {"b": #} | true | 0 | 77
            json | # | null | null | 77
            json | [{"NULL": 1, "w": #}] | null | null | 77
            """)
    void noPartOfAValueAfterTheSampleIsLost(String format, String value, String first, String fits, String late)
            throws Exception {
        String header = format.equals("csv") ? "k,v\n" : "";
        String row = format.equals("csv") ? "1," + value + "\n" : "{\"k\": 1, \"v\": " + value + "}\n";
        String start = header + row.replace("#", first).repeat(32_000);
        String query = "SELECT DISTINCT v FROM t";
        Files.writeString(file("1." + format), start + row.replace("#", fits));
        oracle.table("t", directory.resolve("t"), format, "").check(QueryRun.DEFAULTS, query, false);
        Files.writeString(file("1." + format), start + row.replace("#", late));
        String remedy = format.equals("csv") && first.contains(" ") ? "types={'v': 'TIMESTAMPTZ'}" : "sample_size=-1";
        oracle.assertRefused(QueryRun.DEFAULTS, query, "1." + format, late, remedy);
        String[] option = remedy.split("=", -1);
        oracle.table("t", directory.resolve("t"), format, ", " + option[0] + " = " + option[1])
                .check(QueryRun.DEFAULTS.with("t." + option[0], option[1]), query, false);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.csv", "3.csv"})
    void csvColumnThatStartsEmptyInOneFileIsNotComparedAsText(String sparse) throws Exception {
        String empty = "k,v\n" + "1,\n".repeat(25_000);
        Files.writeString(file(sparse), empty);
        Files.writeString(file("2.csv"), "k,v\n2,9.5\n3,100.25\n");
        oracle.table("t", directory.resolve("t"), "csv", "");
        oracle.check(QueryRun.DEFAULTS, "SELECT sum(k) FROM t", true);
        String query = "SELECT max(v) FROM t";
        oracle.assertRefused(QueryRun.DEFAULTS, query, "2.csv", "9.5", "t.sample_size=-1");
        for (String option : List.of("t.ignore_errors", "t.union_by_name")) {
            oracle.assertRefused(QueryRun.DEFAULTS.with(option, "true"), query, "9.5", "t.sample_size=-1");
        }
        oracle.assertRefused(
                QueryRun.DEFAULTS, "SELECT sum(V) FROM t", "could not be detected", "t.types", "sum(VARCHAR)");
        for (var answer : Map.of("sample_size=-1", "100.25", "types={'v': 'VARCHAR'}", "9.5", "all_varchar=true", "9.5")
                .entrySet()) {
            String[] option = answer.getKey().split("=", -1);
            assertThat(QueryRun.DEFAULTS
                            .with("t." + option[0], option[1])
                            .run(query, oracle)
                            .rows())
                    .as(answer.getKey())
                    .containsExactly(List.of(answer.getValue()));
        }
        Files.writeString(file(sparse), empty.replaceFirst("1,", "1,text"));
        oracle.check(QueryRun.DEFAULTS, query, true);
    }

    @ParameterizedTest
    @ValueSource(ints = {20_478, 20_479, 20_480, 20_481})
    void firstCsvNumberMayBeAtTheEndOfTheSample(int empty) throws Exception {
        Files.writeString(file("1.csv"), "k,v\n" + "1,\n".repeat(empty) + "2,9.5\n".repeat(5_000));
        oracle.table("t", directory.resolve("t"), "csv", "");
        String query = "SELECT max(v), typeof(max(v)) FROM t";
        if (oracle.answer(query).toString().contains("VARCHAR")) {
            oracle.assertRefused(QueryRun.DEFAULTS, query, "9.5");
        } else {
            oracle.check(QueryRun.DEFAULTS, query, true);
        }
    }

    @Test
    void numbersAreNotComparedAsTextIfAnotherCsvFileHasTextInTheirPosition() throws Exception {
        Files.writeString(file("1.csv"), "Name of it,v\nx,9\n");
        Files.writeString(file("2.csv"), "v,name of it\n100,7\n200,y\n");
        oracle.table("t", directory.resolve("t"), "csv", ", union_by_name = true");
        oracle.assertRefused(QueryRun.DEFAULTS, "SELECT max(v) FROM t", "t.union_by_name=true");
        oracle.check(QueryRun.DEFAULTS, "SELECT min(#1) FROM t", true);
        oracle.check(QueryRun.DEFAULTS.with("t.union_by_name", "true"), "SELECT max(v) FROM t", true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"NA", "['NA', '-']"})
    void emptyCsvFieldsBesideAnotherNullDoNotTurnNumbersIntoText(String nulls) throws Exception {
        Files.writeString(file("1.csv"), "k,v\na,\n,9\nb,NA\nNA,100\n");
        oracle.table("t", directory.resolve("t"), "csv", ", nullstr = 'NA'");
        oracle.check(QueryRun.DEFAULTS.with("t.nullstr", nulls), "SELECT count(k) FROM t", true);
        String query = "SELECT max(v) FROM t";
        oracle.assertRefused(QueryRun.DEFAULTS.with("t.nullstr", nulls), query, "t.nullstr=['NA', '']");
        assertThat(QueryRun.DEFAULTS
                        .with("t.nullstr", "['NA', '']")
                        .run(query, oracle)
                        .rows())
                .containsExactly(List.of("100"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"00701", "10.0.0.1", "555-0100"})
    void csvTextThatLooksLikeANumberStaysText(String value) throws Exception {
        Files.writeString(file("1.csv"), "k,v\n1,\n");
        Files.writeString(file("2.csv"), "k,v\n" + ("2," + value + "\n").repeat(25_000));
        check("csv");
        oracle.check(QueryRun.DEFAULTS, "SELECT max(v) FROM t", true);
    }

    /** The plan decides whether DuckDB casts the text of a field or its value. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            true  | SELECT x::VARCHAR, k FROM t
            true  | SELECT TRY_CAST(x AS VARCHAR) FROM t ORDER BY k LIMIT 1
            true  | SELECT x::VARCHAR FROM t ORDER BY 1 LIMIT 1
            true  | SELECT DISTINCT x::VARCHAR FROM t
            true  | SELECT max(y) FROM (SELECT x::VARCHAR AS y FROM t)
            true  | SELECT x FROM t UNION ALL SELECT 'a'::VARCHAR
            true  | SELECT y FROM (SELECT x::VARCHAR AS y, k FROM t) LEFT JOIN range(3) ON k = range
            true  | SELECT upper(y) FROM (SELECT x::VARCHAR AS y, k + 1 FROM t)
            true  | SELECT x::VARCHAR FROM t WHERE year = 2026
            true  | SELECT x::VARCHAR FROM t LIMIT 100000
            true  | WITH c AS MATERIALIZED (SELECT x::VARCHAR AS y FROM t) FROM c
            false | SELECT x::VARCHAR FROM t WHERE k > 0
            false | SELECT '$' || x FROM t
            false | SELECT y FROM (SELECT x::VARCHAR AS y, k FROM t) JOIN range(3) ON k = range
            false | SELECT x::VARCHAR FROM t LIMIT 1
            false | SELECT x::VARCHAR, x FROM t
            false | SELECT x::VARCHAR, x::INTEGER FROM t
            false | SELECT x::VARCHAR, k + 1 FROM t
            false | SELECT x::VARCHAR FROM t GROUP BY ALL
            false | SELECT max(x::VARCHAR) FROM t
            false | SELECT year::VARCHAR, x::DECIMAL(9, 2) FROM t
            """)
    void castIsRefusedOnlyIfDuckDbWouldGiveAnotherAnswer(boolean isRefused, String query) throws Exception {
        Files.writeString(file("year=2026/1.csv"), "k,x\n1,1.50\n");
        check("csv");
        if (isRefused) {
            assertThat(oracle.answer(query).toString()).contains("1.50");
            oracle.assertRefused(QueryRun.DEFAULTS, query, "t.types={'x': 'VARCHAR'}");
            Files.writeString(file("year=2026/1.csv"), "k,x\n1,1.5\n");
        }
        oracle.check(QueryRun.DEFAULTS, query, false);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            12345678901234567.89 | DECIMAL(20, 2) | DOUBLE | 12345678901234567.89 | 12345678901234567.68
            1.005 | DECIMAL(9, 2) | DOUBLE | 1.01 | 1.00
            yes | VARCHAR | BOOLEAN | yes | true
            2020-01-01T10:00:00 | VARCHAR | TIMESTAMP | 2020-01-01T10:00:00 | 2020-01-01 10:00:00
            """)
    void declaredTypeDecidesWhatACastSees(String field, String target, String detected, String ofText, String ofValue)
            throws Exception {
        Files.writeString(file("1.csv"), "k,x\n1," + field + "\n");
        check("csv");
        String query = "SELECT k::INTEGER, x::" + target + " FROM t";
        oracle.assertRefused(QueryRun.DEFAULTS, query, "{'x': 'VARCHAR'}", "{'x': '" + detected + "'}");
        for (var answer : Map.of("VARCHAR", ofText, detected, ofValue).entrySet()) {
            QueryRun declared = QueryRun.DEFAULTS.with("t.types", "{'x': '" + answer.getKey() + "'}");
            assertThat(declared.run(query, oracle).rows()).containsExactly(List.of("1", answer.getValue()));
        }
    }

    @Test
    void castThatOnlyTheValueAllowsIsNotRefused() throws Exception {
        Files.writeString(file("1.csv"), "k,x\n1,yes\n");
        check("csv");
        assertThat(QueryRun.DEFAULTS.run("SELECT x::INTEGER FROM t", oracle).rows())
                .containsExactly(List.of("1"));
    }

    @Test
    void valuesOfAMapAreChecked() throws Exception {
        Files.writeString(file("1.json"), "{\"m\": {\"a\": 1}}\n{\"m\": {\"b\": 2.5}}\n");
        check("json");
        oracle.assertRefused(QueryRun.DEFAULTS.with("t.columns", "{m: 'MAP(VARCHAR, BIGINT)'}"), "FROM t", "2.5");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            sample_size | -1 | 007
            types | {ZIP: 'BIGINT'} | 7
            types | {"zip": "VARCHAR"} | 007
            types | [BIGINT] | 7
            columns | {zip: 'BIGINT', n: 'BIGINT'} | 7
            """)
    void eachRemedyHelpsWithALateCsvFile(String option, String value, String last) throws Exception {
        for (int number = 10; number < 50; number++) {
            Files.writeString(file(number + ".csv"), "zip,n\n" + (number < 49 ? "123" : "007") + ",1\n");
        }
        check("csv");
        String query = "SELECT last(zip) FROM t";
        oracle.assertRefused(QueryRun.DEFAULTS, query, "49.csv", "007");
        assertThat(QueryRun.DEFAULTS
                        .with("t." + option, value)
                        .run(query, oracle)
                        .rows())
                .containsExactly(List.of(last));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            false | comment | `# the end` | 2,Apt #4
            true | comment | `# the end` | 2,Apt #4
            true | escape | 1,"a\\"b" | 2,"C:\\\\x,y"
            true | quote | 1,'a,b' | 2,'s morgens
            """)
    void specialCharacterOfOneFileDoesNotChangeAnother(String union, String option, String first, String second)
            throws Exception {
        Files.writeString(file("1.csv"), "id,s\n1,a\n" + first + "\n");
        Files.writeString(file("2.csv"), "id,s\n" + second + "\n");
        oracle.tables().put("t", directory.resolve("t"));
        oracle.assertRefused(QueryRun.DEFAULTS.with("t.union_by_name", union), "FROM t", "differ in '" + option);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2,\"b\"\n", "2,\"\"\n", "2,\"b\n3,c\"\n", "2,\"b\" c\n"})
    void quotesAfterTheSampleThatMayBeTextAreRefused(String late) throws Exception {
        Files.writeString(file("1.csv"), "id,s\n" + "1,a\n".repeat(32_000) + late);
        check("csv");
        String query = "SELECT count(*), last(s) FROM t";
        oracle.assertRefused(QueryRun.DEFAULTS, query, "1.csv", "t.quote");
        oracle.assertRefused(QueryRun.DEFAULTS.with("t.ignore_errors", "true"), query, "1.csv", "t.quote");
        oracle.check(QueryRun.DEFAULTS.with("t.quote", ""), query, true);
    }

    @ParameterizedTest
    @ValueSource(ints = {20_479, 20_480, 25_000})
    void quotesJustAfterTheSampleAreRefused(int rows) throws Exception {
        Files.writeString(file("1.csv"), "id,s\n" + "1,a\n".repeat(rows) + "2,\"b\"\n");
        check("csv");
        oracle.assertRefused(QueryRun.DEFAULTS, "SELECT last(s) FROM t", "1.csv", "t.quote");
    }

    @Test
    void quotesInALaterFileAreRefusedOnlyIfTheAnswerDependsOnThem() throws Exception {
        Files.writeString(file("1.csv"), "id,s,size\n1,a,b\n");
        Files.writeString(file("2.csv"), "id,s,size\n2,\"b\",5\" disk\n");
        check("csv");
        oracle.check(QueryRun.DEFAULTS, "SELECT id, size FROM t", true);
        oracle.check(QueryRun.DEFAULTS, "SELECT count(*) FROM t", true);
        String query = "SELECT last(s) FROM t";
        oracle.assertRefused(QueryRun.DEFAULTS, query, "2.csv", "t.quote");
        assertThat(QueryRun.DEFAULTS.with("t.quote", "\"").run(query, oracle).rows())
                .containsExactly(List.of("b"));
    }

    @Test
    void quotesAfterTheSampleThatCannotBeTextEncloseFields() throws Exception {
        Files.writeString(file("1.csv"), "id,s,n\n" + "1,a,x\n".repeat(32_000) + "2,\"b,c\",y\n");
        check("csv");
        assertThat(QueryRun.DEFAULTS.run("SELECT last(s) FROM t", oracle).rows())
                .containsExactly(List.of("b,c"));
    }

    @Test
    void jsonKeyAfterTheSampleIsNotLost() throws Exception {
        Files.writeString(file("1.json"), "{\"s\": {\"x\": 1}}\n".repeat(40_000) + "{\"s\": {\"late\": 1}}\n");
        check("json");
        oracle.assertRefused(QueryRun.DEFAULTS, "FROM t", "1.json", "field s.late,", "sample_size=-1");
        assertThat(QueryRun.DEFAULTS
                        .with("t.sample_size", "-1")
                        .run("SELECT sum(s.late) FROM t", oracle)
                        .rows())
                .containsExactly(List.of("1"));
    }

    /**
     * A query is refused if its answer could depend on a field that only a late file has. The first value names that
     * field.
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
    void fieldOfALateFileIsNotLost(@Nullable String field, String query) throws Exception {
        for (String format : List.of("json", "parquet")) {
            String copy = "COPY (SELECT %1$d AS k, {x: 1, n: {y: 2, z: 3%2$s}} AS s, [{p: 1, q: 2%2$s}] AS l%2$s) TO ";
            Path first = file(format + "/10." + format);
            oracle.execute(copy.formatted(1, "") + literal(first));
            for (int number = 11; format.equals("json") && number < 45; number++) {
                Files.copy(first, first.resolveSibling(number + ".json"));
            }
            oracle.execute(copy.formatted(2, ", late: 7") + literal(first.resolveSibling("99." + format)));
            oracle.table("t", directory.resolve("t/" + format), format, ", union_by_name = true");
            QueryRun run = QueryRun.DEFAULTS;
            if (field != null) {
                String[] remedy = (format.equals("json") ? "t.sample_size=-1" : "t.union_by_name=true").split("=", -1);
                oracle.assertRefused(run, query, "99." + format, "field " + field + ",", String.join("=", remedy));
                run = run.with(remedy[0], remedy[1]);
            }
            oracle.check(run, query, false);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "parquet"})
    void addedColumnFailsOnlyAQueryForWholeRows(String format) throws Exception {
        oracle.execute("COPY (SELECT 1 AS a, 2 AS b) TO " + literal(file("d=1/1." + format)));
        oracle.execute("COPY (SELECT 3 AS B, 4 AS a, 2 AS d) TO " + literal(file("d=2/2." + format)));
        check(format, 0);
        oracle.execute("COPY (SELECT 5 AS a, 6 AS b, 7 AS c) TO " + literal(file("d=3/3." + format)));
        oracle.check(QueryRun.DEFAULTS, "SELECT a, B, d FROM t", true);
        oracle.check(QueryRun.DEFAULTS, "FROM t WHERE d < 3", true);
        for (String query : List.of("FROM t ORDER BY a, b", "SELECT to_json(t) FROM t")) {
            oracle.assertRefused(QueryRun.DEFAULTS, query, "3." + format, "field c,", "t.union_by_name=true");
        }
    }

    /** pandas writes integers as doubles in a file that has a missing value. */
    @Test
    void commonTypeOfParquetFilesDoesNotRound() throws Exception {
        QueryRun union = QueryRun.DEFAULTS.with("t.union_by_name", "true");
        oracle.execute("COPY (SELECT 5::DOUBLE AS id) TO " + literal(file("1.parquet")));
        oracle.execute("COPY (SELECT 9007199254740992 AS id) TO " + literal(file("2.parquet")));
        oracle.table("t", directory.resolve("t"), "parquet", ", union_by_name = true")
                .check(union, "FROM t", true);
        oracle.execute("COPY (SELECT 9007199254740993 AS id) TO " + literal(file("3.parquet")));
        oracle.assertRefused(union, "FROM t", "3.parquet", "9007199254740993", "separate tables");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            parquet | {a: NULL} | {a: 1.5} | v.a | union_by_name | true | 1.5
            csv | '01/02/2026' | '01/13/2026' | v | dateformat | %m/%d/%Y | 2026-01-13
            json | {a: 1} | {A: 2} | v.A | maximum_depth | 1 | 2
            csv | 1 | 2 | parse_filename(filename) | filename | true | 2.csv
            """)
    void refusalNamesAnOptionThatHelps(
            String format, String first, String second, String selected, String option, String value, String last)
            throws Exception {
        oracle.execute("COPY (SELECT " + first + " AS v) TO " + literal(file("1." + format)));
        oracle.execute("COPY (SELECT " + second + " AS v) TO " + literal(file("2." + format)));
        oracle.tables().put("t", directory.resolve("t"));
        String query = "SELECT last(" + selected + ") FROM t";
        oracle.assertRefused(QueryRun.DEFAULTS, query, "." + option);
        assertThat(QueryRun.DEFAULTS
                        .with("t." + option, value)
                        .run(query, oracle)
                        .rows())
                .containsExactly(List.of(last));
    }

    @Test
    void addedFieldOfTheValuesOfAMapIsNotLost() throws Exception {
        oracle.execute("COPY (SELECT MAP {'a': {x: 1}} AS m) TO " + literal(file("1.parquet")));
        oracle.execute("COPY (SELECT MAP {'b': {x: 1, y: 2}} AS m) TO " + literal(file("2.parquet")));
        check("parquet");
        oracle.check(QueryRun.DEFAULTS, "SELECT m['b'].x FROM t", true);
        oracle.assertRefused(QueryRun.DEFAULTS, "SELECT m['b'] FROM t", "2.parquet", "field m.y,");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1 -2",
                "01 12",
                "1.5 2",
                "2020-01-01 2020-1-2",
                "2020-01-01%2010%3A00%3A00 NULL",
                "a%2Fb __HIVE_DEFAULT_PARTITION__",
                "true false",
                "7 null",
                "a NULL",
                "[a] *",
                "inf epoch"
            })
    void directoriesAreColumns(String values) throws Exception {
        for (String value : values.split(" ", -1)) {
            oracle.execute("COPY (SELECT 1 AS n) TO " + literal(file("z=1/k=" + value + "/1.parquet")));
        }
        check("parquet", 0);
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
}
