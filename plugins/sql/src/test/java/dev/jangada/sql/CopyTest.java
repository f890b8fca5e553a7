package dev.jangada.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.sql.plugin.SqlJob;
import dev.jangada.testing.LocalRun;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A query that only copies a column to a file of text keeps its spelling. */
class CopyTest {
    private static final String TIMES = "id,at\n1,2026-01-31T22:30:00-03:00\n2,2026-02-01T01:00:00+01:00\n";

    private static LocalRun query(String query, String format, String file, String content) {
        return LocalRun.of(new SqlJob())
                .arg("query", query)
                .arg("tables", "t")
                .arg("format", format)
                .arg("time-zone", "UTC")
                .file("t=" + file, content);
    }

    @Test
    void copyKeepsOffsets() {
        for (String query : List.of("FROM t", "SELECT id, t.at FROM t WHERE id > 0")) {
            assertThat(query(query, "csv", "a.csv", TIMES).run().output())
                    .containsExactlyElementsOf(TIMES.lines().toList());
        }
    }

    @Test
    void copyKeepsTheStringsOfJson() {
        String row = "{\"length\":\"03:45\",\"play\":{\"at\":\"2026-01-31T22:30:00-03:00\"}}";
        assertThat(query("FROM t", "json", "a.json", row).run().output()).containsExactly(row);
    }

    @Test
    void columnThatIsUsedHasItsType() {
        assertThat(query("FROM t ORDER BY t.at LIMIT 1", "csv", "a.csv", TIMES)
                        .run()
                        .output())
                .containsExactly("id,at", "2,2026-02-01 00:00:00+00");
    }

    @Test
    void headerAloneGivesNoParquetFileOfTexts() {
        assertThat(query("FROM t", "parquet", "a.csv", "id,n\n").run().bytes()).isEmpty();
        assertThat(query("FROM t", "csv", "a.csv", "id,n\n").run().output()).containsExactly("id,n");
    }
}
