package dev.jangada.sql;

import static dev.jangada.sql.duck.SqlText.literal;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.engine.task.Counter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files give DuckDB's rows however they are split. */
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
                "a\n1\n\n3\n\n4\n",
                "title\n\na,b\n1,2\n3,4\n"
            })
    void csvCanBeSplitAnywhere(String content) throws Exception {
        Files.writeString(file("1.csv"), content);
        Files.writeString(file("2.csv"), content);
        check("csv", 1, 7, 0);
    }

    @Test
    void csvColumnsAreMatchedByName() throws Exception {
        Files.writeString(file("1.csv"), "a,b\n1,x\n2,y\n");
        Files.writeString(file("2.csv"), "b,a\n\"u,v\",3\nw,4\n");
        oracle.execute("COPY (SELECT 5 AS a, 'z' AS b) TO " + literal(file("3.csv.gz")));
        check("csv", 9, 0);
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

    @Test
    void jsonKeyAfterTheSampleIsNotLost() throws Exception {
        Files.writeString(file("1.json"), "{\"s\": {\"x\": 1}}\n".repeat(40_000) + "{\"s\": {\"late\": 1}}\n");
        check("json");
        oracle.assertRefused(QueryRun.DEFAULTS, "FROM t", "1.json", "$.s.late", "sample_size=-1");
        assertThat(QueryRun.DEFAULTS
                        .with("t.sample_size", "-1")
                        .run("SELECT sum(s.late) FROM t", oracle)
                        .rows())
                .containsExactly(List.of("1"));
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
