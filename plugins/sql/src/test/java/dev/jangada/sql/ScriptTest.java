package dev.jangada.sql;

import static dev.jangada.sql.duck.SqlText.literal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.sql.script.Copy;
import dev.jangada.sql.script.FileReferences;
import dev.jangada.sql.script.Script;
import dev.jangada.testsupport.Slow;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A script gives the result that DuckDB gives, although DuckDB sees neither its files nor its statements. */
@Slow
class ScriptTest {
    @TempDir
    private Path directory;

    /** In a script, {@code @} stands for the directory of the files. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT sum(cents) FROM '@/sales.parquet'",
                "/* é; */ SELECT 'é;', sales.year FROM '@/sales.csv' -- ;\n ORDER BY ALL;",
                "FROM read_csv('@/sales.csv', delim = ';', nullstr = 'BR', types = {year: VARCHAR, cents: 'HUGEINT'})",
                "FROM read_csv(['@/sales.csv'], names = ['a', 'b', 'c']) s WHERE s.c > 80",
                "FROM read_csv('@/sales.csv', header = false, skip := 1, sep = ';', all_varchar = true)",
                "FROM read_json('@/*.json', columns = {cents: 'DECIMAL(9, 2)', country: 'VARCHAR'})",
                "SELECT parse_filename(filename), count(*) FROM read_parquet('@/sales.parquet', filename = true) GROUP BY 1",
                "SELECT count(*) FROM '@/sales.csv' a, s: '@/sales.json' WHERE a.year IN (SELECT year FROM '@/sales.parquet')",
                "CREATE VIEW br AS FROM '@/sales.csv' WHERE country = 'BR'; SELECT sum(cents) FROM br",
                "CREATE MACRO euros(c, f := 100) AS c / f; SELECT euros(sum(cents)) FROM '@/sales.csv'",
                "CREATE TABLE t AS FROM '@/sales.csv'; CREATE OR REPLACE TABLE t AS FROM t WHERE year = 2026;"
                        + " CREATE MACRO big(n) AS TABLE FROM t WHERE cents > n; WITH q AS (FROM big(80)) FROM q",
                "CREATE TEMP TABLE r AS SELECT random() x FROM '@/sales.csv'; SELECT count(*) FROM r JOIN r b USING (x)",
                "CREATE MACRO m(x) AS x + 1; SELECT m(cents) FROM '@/sales.csv' USING SAMPLE 100%",
                "SET threads = 1; SET VARIABLE y = 2000 + 26; SET VARIABLE p = '@/sales.csv';"
                        + " SELECT cents FROM read_csv(getvariable('p')) WHERE year = getvariable('y')",
                "SET TimeZone = 'Asia/Tokyo'; SELECT hour(TIMESTAMPTZ '2026-01-01 00:00:00+00')",
                "PIVOT '@/sales.csv' ON year USING sum(cents) ORDER BY country",
                "PIVOT '@/sales.csv' ON cents USING count(*) GROUP BY year ORDER BY year",
                "WITH b AS (PIVOT '@/sales.csv' ON year, country USING sum(cents)) SELECT 1, * FROM b",
                "CREATE TABLE p AS PIVOT '@/sales.csv' ON year USING sum(cents); SELECT \"2026\" FROM p ORDER BY 1",
                "SELECT list_transform([1, 2], x -> x + cents)[2] FROM '@/sales.csv'",
                "CREATE TABLE t AS FROM '@/sales.csv'; DELETE FROM t WHERE cents < 80 OR NULL;"
                        + " UPDATE t SET cents = cents / 3, year = cents WHERE t.year = 2026; FROM t",
                "CREATE TABLE d (k VARCHAR, rate DECIMAL(4, 1)); INSERT INTO d VALUES ('BR', 1.26), ('DE', 2);"
                        + " INSERT INTO d (k) SELECT max(country) FROM '@/sales.csv'; FROM d ORDER BY ALL",
                "CREATE TABLE t AS SELECT country, cents FROM '@/sales.csv'; INSERT INTO t VALUES (7, 2.6), (NULL, 1);"
                        + " INSERT INTO t (cents) SELECT year / 3 FROM '@/sales.csv'; INSERT INTO t FROM t;"
                        + " FROM t ORDER BY ALL",
                "SET VARIABLE y = [2025]; SELECT cents FROM '@/sales.csv' WHERE year IN getvariable('y')",
                "SELECT column_name, column_type FROM (DESCRIBE FROM '@/sales.csv')",
                "SELECT $tag$a;'b$tag$, e'c\\';d', \"x;\" FROM (SELECT 1 AS \"x;\")"
            })
    void scriptGivesTheRowsOfDuckDb(String template) throws Exception {
        try (Oracle oracle = new Oracle(directory);
                FileReferences files = new FileReferences(List.of(), directory)) {
            oracle.execute("SET lambda_syntax = 'ENABLE_SINGLE_ARROW'"); // Older scripts and Ibis use it.
            String rows =
                    "COPY (FROM (VALUES ('BR', 2025, 100), ('BR', 2026, 250), ('DE', 2026, 75)) v(country, year, cents))";
            oracle.execute(rows + " TO " + literal(directory.resolve("sales.csv")) + " (DELIMITER ';')");
            oracle.execute(rows + " TO " + literal(directory.resolve("sales.json")));
            oracle.execute(rows + " TO " + literal(directory.resolve("sales.parquet")));
            String text = template.replace("@", directory.toString());

            Script script = Script.parse(text, Map.of());
            String rewritten = files.rewrite(script.macros(), script.queries());
            files.paths().forEach((table, paths) -> oracle.tables().put(table, Path.of(paths.get(0))));
            Map<String, String> options = new TreeMap<>(files.options());
            script.timeZone().ifPresent(zone -> options.put("time-zone", zone));
            List<List<String>> ours =
                    new QueryRun(2, 20, options).run(rewritten, oracle).rows();

            assertThat(ours.toString().replace("<null>", "null"))
                    .isEqualTo(oracle.execute(text).toString());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            INSERT INTO t VALUES (1); FROM t | only a table that it has created
            CREATE TABLE t (a INTEGER PRIMARY KEY); FROM t | checks no constraints
            CREATE TABLE t AS FROM u; UPDATE t SET a = b FROM v; FROM t | cannot change a table in this way
            CREATE TABLE t AS FROM u; SET TimeZone = 'UTC'; FROM t | one time zone
            CREATE VIEW v AS SELECT getvariable('k'); SET VARIABLE k = 2; FROM v | set it once
            COPY t FROM 'a.csv' | read files with CREATE TABLE
            COPY (FROM t) TO 'a.csv'; FROM t | COPY must be the last statement
            COPY (FROM t) TO 'a' (FORMAT parquet, APPEND) | use REPLACE_PARTITIONS
            SET default_order = 'desc'; FROM t | only the time zone and variables
            CREATE VIEW v AS FROM t | has no result
            SELECT $y | --param y=VALUE
            CREATE TABLE t AS FROM u; CREATE VIEW v AS FROM t; CREATE OR REPLACE TABLE t AS FROM w; FROM v | the view v uses t
            """)
    void statementThatAJobCannotRunIsRefused(String text, String advice) {
        assertThatThrownBy(() -> Script.parse(text, Map.of())).hasMessageContaining(advice);
    }

    @Test
    void secretIsNotRepeated() {
        assertThatThrownBy(() -> Script.parse("CREATE SECRET s (TYPE s3, SECRET 'hunter2'); FROM t", Map.of()))
                .hasMessageContaining("credentials")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void parametersAreReplacedOutsideQuotes() {
        assertThat(Script.parse("SELECT 1-$n, '$n', ?", Map.of("n", "-2", "1", "'a'"))
                        .queries())
                .containsExactly("SELECT 1-(-2), '$n', 'a'");
    }

    @Test
    void copyReplacesOnlyThePartitionsThatItNamesOrWrites() {
        assertThat(copy("OVERWRITE_OR_IGNORE").overwrites()).isFalse();
        assertThat(copy("OVERWRITE_OR_IGNORE").replaced()).contains(List.of());
        assertThat(copy("REPLACE_PARTITIONS").replaced()).contains(List.of());
        assertThat(copy("REPLACE_PARTITIONS ('k=1', 'k=2')").replaced()).contains(List.of("k=1", "k=2"));
        assertThat(copy("OVERWRITE").replaced()).isEmpty();
    }

    private static Copy copy(String option) {
        return Script.parse("COPY (FROM t) TO 'o' (PARTITION_BY k, " + option + ")", Map.of())
                .copy()
                .orElseThrow();
    }
}
