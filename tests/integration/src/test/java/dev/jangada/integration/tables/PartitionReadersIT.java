package dev.jangada.integration.tables;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.testsupport.Tier;
import dev.jangada.testsupport.Tool;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Other programs read a table while a process rewrites one day of it, and is killed again and again. */
class PartitionReadersIT {

    private static final int REWRITES_PER_KILL = 4;

    /**
     * DuckDB reads without a pause. A read may fail or lack the day while the day is being replaced. For each line of
     * input, all programs read once, and the script prints the most copies of a row that any read has had so far.
     */
    private static final String READER = """
            import select, sys
            import duckdb, polars, pyarrow.dataset
            duckdb.sql("SET threads = 1")
            for part in range(3):
                duckdb.sql(f"COPY (SELECT range AS id FROM range({part * 50}, {part * 50 + 50})) TO '{part}.parquet'")
            print("ready", flush=True)
            sys.stdin.readline()
            def copies(path):
                rows = f"SELECT count(*) AS n FROM read_parquet('{path}') GROUP BY id"
                return duckdb.sql(f"SELECT max(n) FROM ({rows})").fetchone()[0]
            most = 0
            while True:
                try:
                    most = max(most, copies("table"))
                except duckdb.Error:
                    pass
                if select.select([sys.stdin], [], [], 0)[0]:
                    if not sys.stdin.readline():
                        break
                    most = max(most, *map(copies, ["table", "table/**/*.parquet", "table/*/*.parquet"]))
                    for ids in (polars.scan_parquet("table").collect()["id"].to_list(),
                                pyarrow.dataset.dataset("table").to_table()["id"].to_pylist()):
                        most = max(most, *map(ids.count, ids))
                    print(most, flush=True)
            """;

    @TempDir
    private Path directory;

    @Test
    void noRowIsCountedTwice() throws Exception {
        int rewrites = Tier.isLongForm() ? 100 : 12;
        Random random = new Random(7);
        Process reader = start(Tool.TABLE_READERS.require().toString(), "-c", READER);
        try (BufferedReader answers = reader.inputReader(UTF_8)) {
            assertThat(answers.readLine()).isEqualTo("ready");
            assertThat(rewriter("table/day=1", 1, "0.parquet").waitFor()).isZero();
            tell(reader);
            for (int done = 0; done < rewrites; done += REWRITES_PER_KILL) {
                rewriteUntilKilled(random);
                tell(reader);
                assertThat(answers.readLine()).as("copies of a row").isEqualTo("1");
            }
        } finally {
            reader.destroyForcibly().waitFor();
        }

        assertThat(rewriter("table/day=2", 1, "1.parquet").waitFor()).isZero();
        try (Stream<Path> paths = Files.walk(directory)) {
            assertThat(paths).noneMatch(path -> path.getFileName().toString().contains(".jangada-"));
        }
    }

    /** Kills the process after a random fraction of the time that its last rewrite took. */
    private void rewriteUntilKilled(Random random) throws Exception {
        Process writer = rewriter("table/day=2", Integer.MAX_VALUE, "1.parquet", "2.parquet");
        try (BufferedReader lines = writer.inputReader(UTF_8)) {
            long began = 0;
            for (int i = 0; i < REWRITES_PER_KILL; i++) {
                began = System.nanoTime();
                assertThat(lines.readLine()).isEqualTo("published");
            }
            LockSupport.parkNanos((long) (random.nextDouble() * (System.nanoTime() - began)));
        } finally {
            writer.destroyForcibly().waitFor();
        }
    }

    private static void tell(Process reader) throws IOException {
        reader.getOutputStream().write('\n');
        reader.getOutputStream().flush();
    }

    private Process rewriter(String output, int times, String... parts) throws IOException {
        Stream<String> command = Stream.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                PartitionRewriter.class.getName(),
                output,
                String.valueOf(times));
        return start(Stream.concat(command, Stream.of(parts)).toArray(String[]::new));
    }

    private Process start(String... command) throws IOException {
        return new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
    }
}
