package dev.jangada.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.testing.LocalResult;
import dev.jangada.testing.LocalRun;
import org.junit.jupiter.api.Test;

/** Queries inside Java jobs. */
class SqlTest {
    record Word(String word) {}

    record Total(String word, long cents) {}

    private static DataSet<Total> totals(JobBuilder job, String query) {
        return Sql.query(job, query)
                .table("words", job.readText("notes").map(Word::new))
                .input("sales")
                .as(Total.class);
    }

    private static LocalResult run(JobDefinition job) {
        return LocalRun.of(job)
                .file("notes=notes.txt", "ana\nrui\n")
                .file("sales=1.csv", "word,cents\nana,5\nbo,1\n")
                .file("sales=2.csv", "word,cents\nrui,2\nana,7\n")
                .run();
    }

    @Test
    void queriesReadFilesDataSetsAndEachOther() {
        LocalResult result = run(job -> {
            DataSet<Total> totals =
                    totals(job, "SELECT word, sum(cents) AS cents FROM sales JOIN words USING (word) GROUP BY ALL");
            Sql.query(job, "FROM totals ORDER BY cents")
                    .table("totals", totals)
                    .as(Total.class)
                    .writeText();
        });
        assertThat(result.output()).containsExactly("rui\t2", "ana\t12");
    }

    @Test
    void resultThatDoesNotFitItsRecordIsRefused() {
        assertThatThrownBy(() -> run(job ->
                        totals(job, "SELECT to_days(1) AS word, 1 AS cents").writeText()))
                .hasMessageContaining("INTERVAL");
        assertThatThrownBy(() -> run(job -> totals(job, "FROM words").writeText()))
                .hasMessageContaining("cents");
        assertThatThrownBy(() -> run(job -> totals(job, "SELECT word, NULL::BIGINT AS cents FROM words")
                        .writeText()))
                .hasMessageContaining("Optional");
    }

    @Test
    void queryInALoopIsRefused() {
        assertThatThrownBy(() -> run(job -> totals(job, "FROM sales")
                        .iterate(
                                2,
                                (rows, loop) -> Sql.query(job, "FROM t")
                                        .table("t", rows)
                                        .as(Total.class))
                        .writeText()))
                .hasMessageContaining("cannot be in the body of a loop");
    }
}
