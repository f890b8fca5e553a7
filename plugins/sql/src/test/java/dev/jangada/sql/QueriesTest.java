package dev.jangada.sql;

import static dev.jangada.sql.duck.SqlText.identifier;
import static dev.jangada.sql.duck.SqlText.list;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Slow;
import dev.jangada.testsupport.Tier;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The order of rows, types, fallbacks, sizes and mistakes. */
@Slow
class QueriesTest {
    private static final QueryRun SPLIT = QueryRun.hashing(600);
    private static final List<QueryRun> RUNS = List.of(SPLIT, QueryRun.broadcasting(600), QueryRun.DEFAULTS);

    @TempDir
    private Path directory;

    private Oracle oracle;

    @BeforeEach
    void start() throws Exception {
        oracle = new Oracle(directory)
                .table("t", "SELECT (range * 37 % 60)::INTEGER AS n, range % 4 AS k FROM range(60)", 3);
    }

    @AfterEach
    void stop() throws SQLException {
        oracle.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "FROM t WHERE n IN (1, 5, 9, 20, 33, 47, 58)",
                "FROM t LIMIT 5 OFFSET 18",
                "FROM (FROM t UNION ALL SELECT -n, k FROM t) ORDER BY n LIMIT 3",
                "SELECT unnest([max(n), min(n)]) FROM t",
                "FROM t ORDER BY n DESC",
                "WITH pg_columns AS (DESCRIBE t) FROM pg_columns",
                "SELECT n, row_number() OVER (), lag(n) OVER () FROM t",
                "SELECT k, first(n), last(n), list(n) FROM t GROUP BY k ORDER BY k",
                "SELECT DISTINCT ON (k) * FROM t ORDER BY k",
                "SELECT k, string_agg(n) FROM (FROM t ORDER BY n DESC) GROUP BY k ORDER BY k",
                "WITH s AS MATERIALIZED (FROM t ORDER BY -n) SELECT list(n) FROM s",
                "SELECT max(n) FROM t UNION ALL SELECT min(n) FROM t UNION ALL SELECT n FROM t LIMIT 4",
                "SELECT n FROM (FROM t ORDER BY n DESC) WHERE n > (SELECT min(n) FROM t) LIMIT 3",
                "WITH s AS (FROM t ORDER BY -n) FROM s WHERE n > (SELECT avg(n) FROM s) LIMIT 3",
                "SELECT list(n), first(n) FROM t WHERE n < (SELECT max(n) FROM t) AND k > (SELECT min(k) FROM t)",
                "SELECT n, row_number() OVER () FROM t WHERE k = (SELECT k FROM t WHERE n = 1)",
                "SELECT n, n / (SELECT sum(n) FROM t) FROM (FROM t UNION ALL SELECT -n, k FROM t)",
                "SELECT t.n FROM t JOIN (FROM t ORDER BY n DESC LIMIT 1) USING (k)",
                "SELECT k, count(*), list(n) FROM t WHERE n < 0 GROUP BY ROLLUP (k)"
            })
    void rowsHaveTheOrderThatDuckDbGivesThem(String query) throws Exception {
        oracle.check(SPLIT, query, true);
        oracle.check(QueryRun.DEFAULTS, query, true);
    }

    /** One DuckDB keeps this order only if it probes with the sorted side. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "s JOIN t ON s.n = t.n + 1",
                "t JOIN s ON s.n = t.n + 1 JOIN t u ON u.n = t.n",
                "s LEFT JOIN t ON s.n = t.n + 30",
                "t RIGHT JOIN s ON s.n = t.n + 30",
                "s JOIN t ON s.n > t.n + 50",
                "s WHERE n IN (SELECT n + 1 FROM t WHERE k = 1)",
                "s WHERE n NOT IN (SELECT n + 1 FROM s WHERE k = 1)",
                "s WHERE n > (SELECT avg(n) FROM t WHERE t.k = s.k)"
            })
    void orderOfASortedSubquerySurvivesAJoin(String from) throws Exception {
        for (String limit : List.of("", " LIMIT 20")) {
            String query = "WITH s AS (FROM t ORDER BY n DESC" + limit + ") SELECT s.n FROM " + from;
            List<List<String>> sorted = oracle.answer(query + " ORDER BY s.n DESC");
            for (QueryRun run : Tier.variants(query, RUNS)) {
                assertThat(run.run(query, oracle).rows())
                        .as("%s with %s", query, run)
                        .isEqualTo(sorted);
            }
            assertThat(SPLIT.run(query + " LIMIT 2", oracle).rows()).isEqualTo(sorted.subList(0, 2));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT unnest(list(n ORDER BY n DESC)) FROM t WHERE k = 1 GROUP BY k",
                "SELECT k, list(e) FROM (SELECT k, unnest([max(n), 0, 7]) AS e FROM t GROUP BY k) GROUP BY"
                        + " k ORDER BY k",
                "SELECT n, list(e) FROM (SELECT DISTINCT n, [n, 0, 7] AS l FROM t), unnest(l) u(e) GROUP BY"
                        + " n ORDER BY n",
                "SELECT (SELECT first(n) FROM (FROM t WHERE k = g ORDER BY n DESC LIMIT 3)) FROM range(4)"
                        + " r(g) ORDER BY g",
                "SELECT (SELECT list(n) FROM (FROM t WHERE k = g ORDER BY n DESC OFFSET 1)) FROM range(4)"
                        + " r(g) ORDER BY g",
                "SELECT (SELECT n FROM (FROM t WHERE k = g ORDER BY n DESC LIMIT 3) LIMIT 1) FROM range(4)"
                        + " r(g) ORDER BY g",
                "SELECT string_agg(e) FROM t, unnest(['z', 'a', 'm']) u(e) WHERE n = 1",
                "SELECT n, rank() OVER (ORDER BY n DESC) FROM t LIMIT 3",
                "SELECT k, sum(n) OVER (ORDER BY nullif(-n, -5) NULLS FIRST) FROM t",
                "SELECT n, lag(n) OVER (PARTITION BY k ORDER BY n DESC) FROM t WHERE k = 1",
                "SELECT k, list(n) FROM (FROM t QUALIFY lag(n) OVER (PARTITION BY k ORDER BY -n) > 9) GROUP BY"
                        + " k ORDER BY k"
            })
    void listsAndWindowsGiveRowsTheirOrder(String query) throws Exception {
        rowsHaveTheOrderThatDuckDbGivesThem(query);
    }

    /** One DuckDB reverses this order if it builds its hash table from the subquery. */
    @Test
    void aggregatesSeeTheOrderOfALateralSubquery() throws Exception {
        String query =
                "SELECT g, list(%s) FROM range(4) r(g), LATERAL (FROM t WHERE k = g ORDER BY n DESC LIMIT 3) GROUP"
                        + " BY g ORDER BY g";
        for (QueryRun run : List.of(SPLIT, QueryRun.DEFAULTS)) {
            assertThat(run.run(query.formatted("n"), oracle).rows())
                    .isEqualTo(oracle.answer(query.formatted("n ORDER BY n DESC")));
        }
    }

    @Test
    void tiedRowsFollowTheirRowNumbers() throws Exception {
        assertThat(SPLIT.run("SELECT n, row_number() OVER (ORDER BY k) FROM t", oracle)
                        .rows())
                .extracting(row -> Integer.parseInt(row.get(1)))
                .isSorted();
    }

    /** Each of these clauses keeps all rows of the table, so it must not change a value that depends on their order. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "t JOIN range(4) d(k) USING (k) JOIN t u USING (n, k)",
                "t LEFT JOIN (VALUES (1)) d(k) USING (k)",
                "t LEFT JOIN (SELECT 500 - range AS n FROM range(480)) USING (n)",
                "(SELECT k, max(n) AS m FROM t GROUP BY k) JOIN t USING (k)",
                "t WHERE n IN (SELECT 59 - n FROM t)",
                "t WHERE n NOT IN (SELECT n + 60 FROM t)",
                "t WHERE n <= (SELECT max(n) FROM t u WHERE u.k = t.k)",
                "t QUALIFY count(*) OVER (PARTITION BY k) > 1"
            })
    void valuesThatDependOnOrderSurviveALookup(String from) throws Exception {
        for (String query : List.of(
                "SELECT k, first(n), last(n), list(n) FROM (FROM %s) GROUP BY k ORDER BY k",
                "SELECT k, json_group_array(n) FROM (FROM %s) GROUP BY k ORDER BY k",
                "SELECT DISTINCT ON (k) k, n FROM (FROM %s) ORDER BY k",
                "SELECT n, lag(n) OVER () FROM (FROM %s) WHERE k = 1")) {
            for (QueryRun run : Tier.variants(query + from, RUNS)) {
                assertThat(run.run(query.formatted(from), oracle).rows())
                        .as("%s with %s", query.formatted(from), run)
                        .isEqualTo(oracle.answer(query.formatted("t")));
            }
        }
    }

    /** Each query gives what DuckDB gives with the parts in angle brackets, which state the order of the files. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT p, lag(n) OVER w, lead(n, 2) OVER w, ntile(7) OVER w FROM e WINDOW w AS (PARTITION BY k"
                        + " <ORDER BY p>) <ORDER BY p>",
                "SELECT p FROM e QUALIFY row_number() OVER (PARTITION BY k <ORDER BY p>) = 2 <ORDER BY p>",
                "SELECT p FROM e QUALIFY row_number() OVER (PARTITION BY k <ORDER BY p>) = 1 <ORDER BY p>",
                "SELECT sum(n) OVER (PARTITION BY k <ORDER BY p> ROWS 2 PRECEDING), rank() OVER (PARTITION BY k"
                        + " ROWS 2 PRECEDING) FROM e <ORDER BY p>",
                "SELECT last_value(n <ORDER BY p>) OVER w, hash(list(n <ORDER BY p>) OVER w), sum(n) OVER w FROM e"
                        + " WINDOW w AS (PARTITION BY k) <ORDER BY p>",
                "SELECT list(n) OVER w, sum(DISTINCT n) OVER w, list(n ORDER BY n) OVER w, rank(ORDER BY n) OVER w,"
                        + " any_value(n) OVER w FROM e WINDOW w AS (PARTITION BY k <ORDER BY p> ROWS 3 PRECEDING) <ORDER BY p>",
                "SELECT x, y FROM e, unnest([l, [k, 0]]) WITH ORDINALITY a(x, i) LEFT JOIN unnest(x) WITH"
                        + " ORDINALITY b(y, j) ON true <ORDER BY p, i, j>",
                "SELECT list(d.k <ORDER BY e.p, i>) FROM e, unnest([n + 9, 3, n]) WITH ORDINALITY u(x, i) JOIN e"
                        + " d ON d.p = x",
                "SELECT x, list(p <ORDER BY p>) FROM e JOIN (SELECT x, y FROM range(2) a(x), range(x, 7, 2) b(y))"
                        + " ON k = y GROUP BY x ORDER BY x",
                "(SELECT n FROM e ORDER BY n DESC) UNION SELECT -1 <ORDER BY n DESC>",
                "SELECT count(*) OVER (PARTITION BY k ROWS 2 PRECEDING EXCLUDE TIES) FROM e",
                "SELECT rank() OVER (ORDER BY n), lag(n) OVER (PARTITION BY k <ORDER BY p>), lag(k) OVER (PARTITION"
                        + " BY n <ORDER BY p>) FROM e ORDER BY p",
                "SELECT list(n <ORDER BY p>) FROM (FROM e QUALIFY n = max(n) OVER (PARTITION BY k))",
                "SELECT list(x <ORDER BY p, i>) FROM e, unnest(l) WITH ORDINALITY u(x, i)",
                "SELECT x, i FROM e LEFT JOIN unnest(l) WITH ORDINALITY u(x, i) ON true <ORDER BY p, i>",
                "SELECT x FROM e, unnest(split(n || ' a ' || k, ' ')) <WITH ORDINALITY> u(x) <ORDER BY p, ordinality>",
                "SELECT x FROM e, unnest([{a: n, b: l}, NULL]) <WITH ORDINALITY> u(x) <ORDER BY p, ordinality>",
                "SELECT x, y FROM e, unnest(l) WITH ORDINALITY u(x, i), range(x % 3, 0, -1) r(y) <ORDER BY"
                        + " p, i, y DESC>",
                "SELECT (SELECT list(x <ORDER BY i>) FROM unnest(l) WITH ORDINALITY u(x, i) WHERE x != 3) FROM e"
                        + " <ORDER BY p>",
                "SELECT j.key, j.value FROM e, json_each(json_object('z', n, 'a', k)) j <ORDER BY p, j.id>",
                "SELECT k, max(d) FROM e, range(DATE '2024-01-01', DATE '2024-04-01', if(k = 1, INTERVAL 1 MONTH,"
                        + " INTERVAL 30 DAY)) r(d) GROUP BY k ORDER BY k",
                "SELECT DISTINCT n FROM (FROM e ORDER BY p DESC) <ORDER BY p DESC> LIMIT 5",
                "SELECT DISTINCT ON (n) n, k FROM e <ORDER BY p>",
                "SELECT list(n) FROM (SELECT DISTINCT n FROM e <ORDER BY p>)"
            })
    void anOrderThatIsNotStatedIsThatOfTheInput(String query) throws Exception {
        // DuckDB's sorts are stable for a few rows.
        oracle.table(
                "e",
                "SELECT range AS p, (hash(p) % 50)::INTEGER AS n, p % 7 AS k, if(p % 9 = 0, NULL, [n, 3, NULL,"
                        + " 1][:p % 5]) AS l FROM range(3000)",
                3);
        checkAgainst(query.replaceAll("<.*?>", ""), query.replaceAll("[<>]", ""), 30_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"k", "()", "ROLLUP (k)"})
    void distinctValuesOfASortedSubqueryComeInItsOrder(String keys) throws Exception {
        String query = "SELECT %s FROM (FROM t ORDER BY n DESC) GROUP BY " + keys + " ORDER BY 1, 2";
        checkAgainst(
                query.formatted("0, list(DISTINCT n // 3)"),
                query.formatted("0, list_reverse_sort(list(DISTINCT n // 3))"),
                600);
        checkAgainst(
                query.formatted("sum(n), list(DISTINCT n // 9), string_agg(DISTINCT n // 7) FILTER (n % 3 = 0)"),
                query.formatted("sum(n), list_reverse_sort(list(DISTINCT n // 9)),"
                        + " array_to_string(list_reverse_sort(list(DISTINCT n // 7) FILTER (n % 3 = 0)), ',')"),
                600);
    }

    /** Checks that a query is distributed, and that it has the rows and the order that DuckDB gives for another. */
    private void checkAgainst(String query, String explicit, int taskBytes) throws Exception {
        List<List<String>> expected = oracle.answer(explicit);
        List<QueryRun> runs = List.of(QueryRun.hashing(taskBytes), QueryRun.broadcasting(taskBytes), QueryRun.DEFAULTS);
        for (QueryRun run : Tier.variants(query, runs)) {
            var result = run.run(query, oracle);
            assertThat(result.names()).as(query).noneMatch(name -> name.contains("compute in one task"));
            assertThat(result.rows()).as("%s with %s", query, run).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"n", "any_value(n)", "list(n ORDER BY n)", "sum(n::DOUBLE) OVER ()", "lag(n) OVER (ORDER BY n)"})
    void joinDoesNotRestoreTheOrderOfFilesForOtherValues(String value) throws Exception {
        assertThat(SPLIT.run("SELECT " + value + " FROM t JOIN t u USING (n)", oracle)
                        .names())
                .noneMatch(name -> name.contains("restore order"));
    }

    /** DuckDB passes the inputs of a union to a grouping in an order of its own. */
    @ParameterizedTest
    @ValueSource(strings = {"()", "k", "ROLLUP (k)"})
    void aggregatesSeeTheInputsOfAUnionInOrder(String keys) throws Exception {
        String query =
                "WITH c AS MATERIALIZED (FROM t ORDER BY n) SELECT first(n), last(n), list(n) FROM (%s) GROUP BY "
                        + keys + " ORDER BY ALL";
        String union = "FROM c WHERE n < 20 UNION ALL FROM c WHERE n BETWEEN 20 AND 39 UNION ALL FROM c WHERE n > 39";
        for (QueryRun run : List.of(SPLIT, QueryRun.DEFAULTS)) {
            assertThat(run.run(query.formatted(union), oracle).rows())
                    .isEqualTo(oracle.answer(query.formatted("FROM c").replace("(n)", "(n ORDER BY n)")));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            128MiB ; 1500000 ; last(n) = k + 1500000
            238MiB ;  500000 ; first(n) = k AND starts_with(string_agg(n), k || ',')
            """)
    void aggregatesSeeRowsInOrderIfTheGroupingSpills(String memory, String groups, String isRight) throws Exception {
        String query =
                "SELECT count_if(#1) FROM (SELECT %s FROM (SELECT n, n %% %s AS k FROM range(3000000) r(n)) GROUP BY k)"
                        .formatted(isRight, groups);
        assertThat(QueryRun.DEFAULTS.with("memory", memory).run(query, oracle).rows())
                .containsExactly(List.of(groups));
    }

    /** With a thread for reads, the input of the union whose read ended first came first. */
    @Test
    void partInOneTaskRepeatsItsResult() throws Exception {
        oracle.table("u", "SELECT range AS n FROM range(20000)", 1);
        String union = IntStream.range(0, 12)
                .mapToObj(i -> "FROM u WHERE n % 12 = " + i)
                .collect(joining(" UNION ALL "));
        String query = "SELECT hash(list(n))::VARIANT FROM (" + union + ") GROUP BY n % 5";
        QueryRun.Result first = QueryRun.DEFAULTS.run(query, oracle);
        assertThat(first.fellBack()).isTrue();
        for (int run = 0; run < 10; run++) {
            assertThat(QueryRun.DEFAULTS.run(query, oracle).rows()).isEqualTo(first.rows());
        }
    }

    @Test
    void joinDoesNotRestoreAnOrderThatNothingNeeds() throws Exception {
        String query = "SELECT sum(n) FROM t WHERE k = (SELECT max(k) FROM t)";
        assertThat(oracle.check(SPLIT, query, true).names()).noneMatch(name -> name.contains("restore order"));
        assertThat(oracle.check(SPLIT, query.replace("sum", "list"), true).names())
                .anyMatch(name -> name.contains("restore order"));
    }

    @Test
    void everyTypeSurvivesAnExchangeAlsoWhenNested() throws Exception {
        List<String> fellBack = new ArrayList<>();
        for (List<String> column : oracle.execute("DESCRIBE FROM test_all_types()")) {
            // The text is all that may reach the plan, because test_all_types() also has types that cannot be stored.
            String values = list(
                    oracle.answer("SELECT " + identifier(column.get(0)) + " FROM test_all_types()"),
                    row -> "decode(unhex('"
                            + HexFormat.of().formatHex(row.get(0).getBytes(UTF_8)) + "'))");
            String value = "CAST(nullif([" + values + "][k], '<null>') AS " + column.get(1) + ")";
            String query = "WITH v AS MATERIALIZED (SELECT " + value
                    + " AS v, [{\"a HUGEINT,\": v}] AS nested FROM t) SELECT DISTINCT * FROM v";
            if (oracle.check(SPLIT, query, false).fellBack()) {
                fellBack.add(column.get(0));
            }
        }
        assertThat(fellBack).containsExactly("empty_struct", "geometry");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "WITH RECURSIVE r(n) AS (SELECT 1 UNION SELECT t.n FROM r JOIN t ON t.n = 2 * r.n) FROM r",
                "SELECT count(*) FROM t USING SAMPLE 7",
                "FROM t POSITIONAL JOIN (FROM t ORDER BY n)",
                "SELECT chr(65 + n) COLLATE nocase FROM t WHERE n < 26 INTERSECT SELECT chr(97 + n) FROM t",
                "SELECT n::VARIANT, k FROM t ORDER BY n LIMIT 3"
            })
    void otherPartsRunInOneTaskAndSaySo(String query) throws Exception {
        assertThat(oracle.check(SPLIT, query, false).fellBack()).isTrue();
    }

    @Test
    void randomValuesAreDrawnOnceAndAllTasksHaveTheSameTime() throws Exception {
        oracle.check(
                SPLIT,
                "WITH r AS MATERIALIZED (SELECT n, random() AS x, now() AS moment FROM t) SELECT count(*),"
                        + " count(DISTINCT a.moment) FROM r a JOIN r b USING (x)",
                true);
        assertThat(SPLIT.run("SELECT random() AS x FROM t ORDER BY x", oracle).rows().stream()
                        .map(row -> Double.valueOf(row.get(0)))
                        .toList())
                .isSorted();
    }

    @Test
    void sideThatIsFarLargerThanItsEstimateIsNotBroadcast() throws Exception {
        oracle.table("big", "SELECT range AS id FROM range(50000)", 2);
        QueryRun run = new QueryRun(0, 100_000, Map.of("broadcast-limit", "20KiB"));
        String query = "SELECT count(*) FROM big JOIN (SELECT unnest(range(n, n + %d)) AS id FROM t) USING (id)";
        assertThat(oracle.check(run, query.formatted(1), true).names().toString())
                .contains("broadcast join");
        assertThat(oracle.check(run, query.formatted(100), true).names().toString())
                .contains("hash join")
                .doesNotContain("broadcast");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT count(*) FROM small a, small b",
                "SELECT count(*) FROM small a JOIN small b ON a.id + b.id < 9",
                "SELECT count(*) FROM range(11000) a(n) LEFT JOIN range(11000) b(n) ON a.n + b.n < 9"
            })
    void smallInputsWithManyPairsAreJoinedInManyTasks(String query) throws Exception {
        oracle.table("small", "SELECT range::INTEGER AS id FROM range(11000)", 1);
        assertThat(oracle.check(QueryRun.DEFAULTS, query, true).stages())
                .filteredOn(stage -> stage.outline().name().contains("join"))
                .singleElement()
                .matches(stage -> stage.tasks() > 1);
    }

    @Test
    @LongForm
    void joinAndSortOfTenTimesTheMemoryFinish() throws Exception {
        oracle.table("wide", "SELECT range AS id, md5(range::VARCHAR) AS text FROM range(5500000)", 4);
        QueryRun run = QueryRun.DEFAULTS.with("memory", "128MiB");
        String wide = "WITH w AS MATERIALIZED (SELECT id, repeat(text, 8) AS text FROM wide) "; // 1,390 MiB
        assertThat(run.run(wide + "SELECT count(*) FROM w a JOIN w b ON a.id = b.id + 1 AND a.text <> b.text", oracle)
                        .rows())
                .containsExactly(List.of("5499999"));
        assertThat(run.run(
                                wide
                                        + "SELECT count(*), count_if(text < before) FROM (SELECT text, lag(text)"
                                        + " OVER () AS before FROM (FROM w ORDER BY text))",
                                oracle)
                        .rows())
                .containsExactly(List.of("5500000", "0"));
    }

    @Test
    void deepExpressionDoesNotOverflowTheNativeStack() throws Exception {
        assertThat(QueryRun.DEFAULTS
                        .run("SELECT max(k" + "+k".repeat(699) + ") FROM t", oracle)
                        .rows())
                .containsExactly(List.of("2100"));
    }

    @Test
    void longRowsPassThroughAnExchangeThatIsLargerThanTheMemory() throws Exception {
        String query =
                "WITH w AS MATERIALIZED (SELECT repeat(md5(range::VARCHAR), 100) AS text FROM range(60000)) SELECT"
                        + " sum(length(text)) FROM w";
        assertThat(SPLIT.with("memory", "128MiB").run(query, oracle).rows()).containsExactly(List.of("192000000"));
    }

    @Test
    void partThatCannotSpillNamesTheOption() {
        oracle.assertRefused(
                QueryRun.DEFAULTS.with("memory", "128MiB"),
                "SELECT list(range) FROM range(100000000)",
                "does not fit",
                "--memory");
    }

    @Test
    void mistakeHasDuckDbsMessageAndPosition() {
        oracle.assertRefused(SPLIT, "SELECT n,\n nope FROM t", "Binder Error", "LINE 2:  nope FROM t", "^");
        oracle.assertRefused(SPLIT, "SELECT nn FROM t", ". Candidate bindings: \"n\"");
        oracle.assertRefused(SPLIT, "SELECT n FROM t WHERE WHERE", "Parser Error", "LINE 1:");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "WITH d AS (DELETE FROM t RETURNING *) FROM d",
                "FROM read_text('/etc/passwd')",
                "FROM 'sales.csv'",
                "FROM query('SELECT 1')",
                "SHOW TABLES",
                "FROM information_schema.columns",
                "FROM t WHERE EXISTS (FROM duckdb_views)",
                "SELECT setseed(0.5)"
            })
    void queryThatReachesBeyondItsTablesIsRefused(String text) {
        oracle.assertRefused(SPLIT, text, "cannot");
    }
}
