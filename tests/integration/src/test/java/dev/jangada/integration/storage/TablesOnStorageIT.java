package dev.jangada.integration.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.s3server.S3Server;
import dev.jangada.testsupport.LongForm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every table format is written to, and read from, a real S3 server and a real HDFS. */
@LongForm
@Tag("processes")
class TablesOnStorageIT {

    private static final String WRITE = """
            import dev.jangada.api.*;
            import dev.jangada.tables.*;
            import java.util.stream.LongStream;

            class Write implements JobDefinition {
                record Row(long id, String kind, int parity, String text) {}

                public void define(JobBuilder job) {
                    var rows = job.generate(1).flatMap(task -> LongStream.range(0, 150_000)
                            .mapToObj(id -> new Row(id, "k:" + id % 3, (int) id % 2, "a\\n" + id * 0x9E3779B97F4A7C15L))
                            .toList()).returns(dev.jangada.api.type.Type.of(Row.class));
                    rows.write(Csv.output(), "csv");
                    rows.write(Json.output(), "json");
                    rows.write(Avro.output(), "avro");
                    rows.write(Parquet.output().partitionedBy("kind", "parity"), "parquet");
                }
            }
            """;

    private static final String READ = """
            import dev.jangada.api.*;
            import dev.jangada.tables.*;

            class Read implements JobDefinition {
                record Row(long id, String kind) {}
                record Total(long rows, long sum) {}

                public void define(JobBuilder job) {
                    job.read(AnyTable.of(Row.class).where("kind", Where.equalTo("k:0")))
                            .aggregate(Total.class, all -> all.count().sum(Row::id))
                            .writeText();
                }
            }
            """;

    @TempDir
    private Path directory;

    @Test
    void s3() throws Exception {
        try (S3Server server = S3Server.start(directory.resolve("s3"))) {
            writeReplaceAndRead(new Commands(directory, server.environment()), "s3://" + S3Server.BUCKET + "/tables");
        }
    }

    @Test
    void hdfs() throws Exception {
        HdfsServer server = HdfsServer.shared();
        writeReplaceAndRead(new Commands(directory, Map.of()), server.root() + "/tables");
    }

    private void writeReplaceAndRead(Commands commands, String output) throws Exception {
        String write = Files.writeString(directory.resolve("Write.java"), WRITE).toString();
        String read = Files.writeString(directory.resolve("Read.java"), READ).toString();
        commands.succeed("run", write, "--output", output);
        commands.succeed("run", write, "--output", output, "--overwrite");
        commands.succeed("output", "verify", output);

        // Each format has the 50,000 multiples of 3. The files must have kept their extensions to be recognized.
        assertThat(commands.succeed("run", read, output))
                .containsIgnoringWhitespaces("200000 " + 4 * 3 * (50_000L * 49_999 / 2));
        String query =
                "-- A comment is no option.\nSELECT count(*) AS n FROM c JOIN j USING (id, text) JOIN p USING (id,"
                        + " text) WHERE p.kind = 'k:0'";
        commands.succeed(
                "sql",
                query,
                "c=" + output + "/csv",
                "j=" + output + "/json",
                "p=" + output + "/parquet",
                "--split-size",
                "2MiB",
                "--output",
                output + "-sql");
        assertThat(commands.succeed("cat", output + "-sql")).isEqualTo("{\"n\":50000}");
        assertThat(commands.succeed("cat", output + "/parquet/*/parity=1/*.parquet", "--limit", "1"))
                .startsWith("{\"id\":3,")
                .endsWith("\"kind\":\"k:0\",\"parity\":1}");
    }
}
