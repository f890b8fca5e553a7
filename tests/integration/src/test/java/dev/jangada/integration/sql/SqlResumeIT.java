package dev.jangada.integration.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.integration.support.UserShell;
import dev.jangada.testsupport.LongForm;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Resumes queries that have failed after a join, and compares their output with that of a fresh run. */
@Tag("processes")
class SqlResumeIT {
    @TempDir
    private static Path tables;

    @TempDir
    private Path directory;

    @BeforeAll
    static void writeTables() {
        new UserShell(tables).succeed("""
                jangada sql "SELECT range AS id, lpad(range::VARCHAR, 100, '0') AS text FROM range(1500000)" --output a
                jangada sql "SELECT range AS id, range % 2 AS k FROM range(1500000)" --output b
                """);
    }

    private static String query(String column, String memory) {
        return "jangada sql 'SELECT k, %s AS v FROM a JOIN b USING (id) GROUP BY k' a=%s b=%s --broadcast-limit=1 --memory=%s"
                .formatted(column, tables.resolve("a"), tables.resolve("b"), memory);
    }

    private void assertFixKeepsTheJoin(String broken, String error, String fixed) {
        UserShell shell = new UserShell(directory);
        assertThat(shell.fail(broken + " --output=out --state-dir=state")).contains(error);

        String printed = shell.succeed(fixed + " --output=out --state-dir=state --resume=job-1");

        assertThat(printed).contains("keeps the results of steps 1 to ").doesNotContain("1 runs again");
        shell.succeed(
                "jangada sql 'FROM t' t=out > resumed; " + fixed + " > fresh; diff <(sort resumed) <(sort fresh)");
    }

    @Test
    @LongForm
    void moreMemory() {
        String column = "hash(list(text ORDER BY text))";

        assertFixKeepsTheJoin(query(column, "128MiB"), "raise --memory", query(column, "1GiB"));
    }

    @Test
    void correctedCast() {
        assertFixKeepsTheJoin(query("count(*)::SMALLINT", "1GiB"), "INT16", query("count(*)::INT", "1GiB"));
    }
}
