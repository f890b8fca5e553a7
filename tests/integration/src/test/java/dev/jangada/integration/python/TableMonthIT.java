package dev.jangada.integration.python;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.integration.support.UserShell;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Keeps a table through a chaos run, and lets other programs read it. */
@LongForm
class TableMonthIT {
    private static final int NIGHTS = Integer.getInteger("chaos.nights", 31);

    private static final String READ = """
            import collections, sys, duckdb, pyarrow.dataset
            rows = pyarrow.dataset.dataset("events", partitioning="hive").to_table().to_pylist()
            counts = collections.Counter((row["day"], row["version"]) for row in rows)
            query = "SELECT day, version, count(*) FROM read_parquet('events') GROUP BY ALL"
            for found in [(*key, count) for key, count in counts.items()], duckdb.sql(query).fetchall():
                assert sorted(",".join(map(str, row)) for row in found) == open("model.csv").read().split(), found
            """;

    private static final String READ_WITH_SPARK = """
            from pyspark.sql import SparkSession
            spark = SparkSession.builder.master("local[1]").config("spark.driver.host", "127.0.0.1").getOrCreate()
            found = spark.read.parquet("events").groupBy("day", "version").count().collect()
            assert sorted(",".join(map(str, row)) for row in found) == open("model.csv").read().split(), found
            """;

    @TempDir
    private Path directory;

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES) // It takes 17 minutes on two cores.
    void monthOfLoadsBackfillsAndRemovalsEqualsItsModel() throws IOException {
        Tool.TABLE_READERS.require();
        Tool.PYSPARK.require();
        Path java = Tool.JDK_17.require().resolve("../..").normalize(); // Spark 4.1 reads no files on Java 25.
        ProcessBuilder run = new UserShell(directory)
                .command("jangada chaos run --nights " + NIGHTS
                        + " --seed 107 --minutes 1 --faults kill,pause,partition --dir run");
        Process chaos = run.redirectErrorStream(true).start();
        String printed = new String(chaos.getInputStream().readAllBytes(), UTF_8);

        assertThat(printed).contains("PASSED");
        Path lake = directory.resolve("run/data/out/lake");
        assertThat(lake.resolve("night-" + NIGHTS)).exists();
        Files.writeString(lake.resolve("read.py"), READ);
        Files.writeString(lake.resolve("spark.py"), READ_WITH_SPARK);
        new UserShell(lake, Tool.TABLE_READERS).succeed("python3 read.py");
        new UserShell(lake, Tool.PYSPARK).succeed("JAVA_HOME='" + java + "' python3 spark.py");
    }
}
