package dev.jangada.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.engine.task.TaskException;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Slow;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Random queries give DuckDB's answers. {@code -Dsql.seed=N} starts at another query. */
@Slow
class RandomQuerySimTest {
    @TempDir
    private Path directory;

    @Test
    void someQueriesAgree() throws Exception {
        compare(Integer.getInteger("sql.queries", 15));
    }

    @Test
    @LongForm
    @Timeout(value = 3, unit = TimeUnit.HOURS)
    void tenThousandQueriesAgree() throws Exception {
        compare(10_000);
    }

    private void compare(int queries) throws Exception {
        long first = Long.getLong("sql.seed", 0);
        System.out.println("sql.seed=" + first);
        List<String> wrong = new ArrayList<>();
        Map<String, Integer> outcomes = new TreeMap<>();
        try (Oracle oracle = new Oracle(directory)) {
            oracle.table("t", RandomQueries.table(40, 1), 3)
                    .table("u", RandomQueries.table(25, 2), 2)
                    .table("v", RandomQueries.table(6, 3), 1)
                    .table("empty", RandomQueries.table(0, 4), 2);
            for (long seed = first; seed < first + queries; seed++) {
                if (Thread.interrupted()) {
                    throw new InterruptedException("the test timed out before seed " + seed + ": " + outcomes);
                } else if (seed % 500 == 0) {
                    System.out.println("before seed " + seed + ": " + outcomes);
                }
                boolean isSorted = seed % 3 == 0;
                String query = new RandomQueries(new Random(new SplittableRandom(seed).nextLong())).query(isSorted);
                if (seed % 7 == 0) {
                    // Row numbers make the joins and windows below them restore the order of their rows.
                    query = "FROM (" + query + ") QUALIFY row_number() OVER () > 0";
                }
                QueryRun run = seed % 5 < 2
                        ? QueryRun.hashing(1_800)
                        : seed % 5 < 4 ? QueryRun.broadcasting(1_800) : QueryRun.DEFAULTS;
                try {
                    QueryRun.Result result = oracle.check(run, query, isSorted);
                    outcomes.merge(
                            result.fellBack()
                                    ? result.notes()
                                            .toString()
                                            .replaceFirst(".*because (.*?) cannot.*", "fallback for $1")
                                    : "right",
                            1,
                            Integer::sum);
                } catch (AssertionError | TaskException | SQLException e) {
                    wrong.add("seed " + seed);
                    System.out.println(
                            "seed " + seed + ": " + (e instanceof AssertionError ? "" : query + ": ") + e.getMessage());
                }
            }
        }
        System.out.println(outcomes);
        assertThat(wrong).isEmpty();
        assertThat(outcomes.get("right")).isGreaterThan(queries * 9 / 10);
    }
}
