package dev.jangada.integration.iceberg;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.client.Job;
import dev.jangada.client.JobStatus;
import dev.jangada.common.PartitionNote;
import dev.jangada.integration.docs.PageScript;
import dev.jangada.integration.support.EmbeddedJobs;
import dev.jangada.integration.support.MinioServer;
import dev.jangada.integration.support.UserShell;
import dev.jangada.tables.Csv;
import dev.jangada.tables.Decimal;
import dev.jangada.tables.Parquet;
import dev.jangada.tables.TableOutput;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.io.CloseableIterable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IcebergWriteIT {
    @RegisterExtension
    static final Catalogs catalogs = new Catalogs();

    @RegisterExtension
    static final EmbeddedJobs jobs = new EmbeddedJobs();

    @TempDir
    private Path directory;

    record Sale(
            long id,
            Instant soldAt,
            Optional<String> country,
            @Decimal(precision = 9, scale = 2) BigDecimal amount) {}

    /** Writes sales, and replaces the partitions that an argument names. */
    public static final class Load implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            TableOutput table =
                    Parquet.output().partitionedBy(job.arg("by", "").lines().toArray(String[]::new));
            String replaced = job.arg("replace", "no");
            DataSet<Sale> sales = job.read(Csv.of(Sale.class).rejects("_rejects"));
            sales.require("no refunds", sale -> sale.amount().signum() > 0);
            sales.write(
                    replaced.equals("no")
                            ? table
                            : table.replacePartitions(replaced.lines().toArray(String[]::new)));
        }
    }

    private Job load(String table, String... rows) throws IOException {
        Path file = Files.createTempFile(directory, "sales", ".csv");
        Files.writeString(file, "id,sold_at,country,amount\n" + String.join("\n", rows));
        return Job.of(Load.class).input(file).output(table);
    }

    private static String ids(String table) throws IOException {
        return jobs.query("SELECT list(id ORDER BY id) AS ids FROM t", table).getFirst();
    }

    @ParameterizedTest
    @ValueSource(strings = {"rest", "local"})
    void tableIsCreatedAppendedToAndReplaced(String catalog) throws IOException {
        String table = "iceberg://" + catalog + "/shop/sales";
        jobs.run(load(table, "1,2026-03-01T10:00:00Z,BR,1.50", "2,2026-03-02T10:00:00Z,,2")
                .arg("by", "day(soldAt)\ncountry"));
        assertThatThrownBy(() -> jobs.run(load(table))).hasMessageContainingAll("exists", "--append");

        jobs.run(load(table, "3,2026-03-02T11:00:00Z,null,3", "4,2026-03-02T12:00:00Z,São Tomé,4")
                .append());
        assertThat(ids(table)).isEqualTo("{'ids':[1,2,3,4]}");

        jobs.run(load(table, "5,2026-03-02T13:00:00Z,,5").arg("replace", ""));
        assertThat(ids(table)).isEqualTo("{'ids':[1,3,4,5]}");

        JobStatus redone = jobs.run(load(table, "6,2026-03-02T14:00:00Z,PT,6").arg("replace", "soldAt_day=2026-03-02"));
        assertThat(PartitionNote.lines(redone.counters()))
                .containsExactly(
                        "added soldAt_day=2026-03-02/country=PT (1 record)",
                        "dropped soldAt_day=2026-03-02/country=São Tomé (1 record),"
                                + " soldAt_day=2026-03-02/country=null (2 records)");
        assertThat(ids(table)).isEqualTo("{'ids':[1,6]}");

        jobs.run(load(table, "7,2026-03-03T00:00:00Z,BR,7.25").overwrite());
        assertThat(jobs.rows(table))
                .containsExactly("{'id':7,'soldAt':'2026-03-03T00:00:00Z','country':'BR','amount':7.25}");
    }

    /** A SMALLINT needs a conversion, so the second job takes the writer of Java. */
    @Test
    void queryWritesTheSameValuesAndBoundsWithEitherWriter() throws IOException {
        String table = "iceberg://rest/db/plain";
        String converted = EmbeddedJobs.PLAIN_VALUES.replace("SELECT *", "SELECT * REPLACE (id::SMALLINT AS id)");
        jobs.run(EmbeddedJobs.sql(EmbeddedJobs.PLAIN_VALUES, "").output(table));
        List<String> rows = jobs.rows(table);
        DataFile plain = onlyFile("plain");
        assertThat(Files.readString(Path.of(plain.location().replaceFirst("^file:", "")), StandardCharsets.ISO_8859_1))
                .contains("DuckDB");

        jobs.run(EmbeddedJobs.sql(converted, "").output(table).overwrite());

        assertThat(jobs.rows(table)).hasSize(5).isEqualTo(rows);
        assertThat(onlyFile("plain"))
                .returns(plain.lowerBounds(), DataFile::lowerBounds)
                .returns(plain.upperBounds(), DataFile::upperBounds)
                .returns(plain.nullValueCounts(), DataFile::nullValueCounts);
    }

    private static DataFile onlyFile(String table) throws IOException {
        try (CloseableIterable<FileScanTask> files =
                catalogs.load(table).newScan().includeColumnStats().planFiles()) {
            assertThat(files).hasSize(1);
            return files.iterator().next().file();
        }
    }

    @Test
    void refusedJobChangesNothing() throws IOException {
        String table = "iceberg://rest/db/refusals";
        String sale = "2,2026-03-02T10:00:00Z,BR,2";
        assertThatThrownBy(() -> jobs.run(load(table, "1,2026-03-01T10:00:00Z,BR,-1")))
                .hasMessageContaining("no refunds");
        assertThat(catalogs.rest().tableExists(TableIdentifier.of("db", "refusals")))
                .isFalse();
        jobs.run(load(table, "1,2026-03-01T10:00:00Z,BR,1").arg("by", "country"));

        Map.of(
                        load(table, sale).arg("replace", "country=PT"), "replaces only",
                        load(table, sale).arg("replace", "day=1"), "write country=VALUE",
                        load(table, sale).arg("by", "id").append(), "is partitioned by [country]",
                        EmbeddedJobs.sql("SELECT 1.5::DOUBLE AS id", "")
                                        .output(table)
                                        .append(),
                                "is double in the job, and long",
                        EmbeddedJobs.sql("SELECT 1 AS other", "").output(table).append(), "is not in the table",
                        EmbeddedJobs.sql("SELECT 1.234 AS amount", "")
                                        .output(table)
                                        .append(),
                                "does not fit",
                        Job.builtIn("wordcount").input(directory).output(table).append(), "the output is a table")
                .forEach((job, cause) -> assertThatThrownBy(() -> jobs.run(job)).hasMessageContaining(cause));

        assertThat(catalogs.load("refusals").snapshots()).hasSize(1);
    }

    @Test
    void rejectedRowsStayOutsideTheTable() throws IOException {
        String table = "iceberg://rest/db/rejects";

        JobStatus status = jobs.run(load(table, "1,2026-03-01T10:00:00Z,BR,1", "two,2026-03-01T10:00:00Z,BR,2"));

        assertThat(ids(table)).isEqualTo("{'ids':[1]}");
        assertThat(PartitionNote.rejects(status.counters())).get().asString().endsWith("/parts/_rejects");
    }

    @Test
    void partitionIsNotReplacedWhileAnOlderFileHasRowsOnBothSides() throws IOException {
        String table = "iceberg://rest/db/regrouped";
        jobs.run(load(table, "1,2026-03-01T10:00:00Z,BR,1", "2,2026-03-01T10:00:00Z,PT,1"));
        catalogs.load("regrouped").updateSpec().addField("country").commit();

        assertThatThrownBy(() ->
                        jobs.run(load(table, "3,2026-03-01T10:00:00Z,BR,1").arg("replace", "")))
                .hasMessageContaining("Compact the table");

        assertThat(ids(table)).isEqualTo("{'ids':[1,2]}");
    }

    @Test
    void pythonWritesATableInS3() throws IOException {
        Tool.PYTHON_NEWEST.require();
        UserShell shell = new UserShell(directory);
        shell.write("days.py", """
                import datetime, jangada
                table = "iceberg://lake/db/days"
                def rows(day, *ids):
                    return [{"id": id, "time": datetime.datetime(2026, 3, day), "tags": ["a"]} for id in ids]
                with jangada.connect() as session:
                    session.of(rows(1, 1) + rows(2, 2, 3)).write_parquet(table, partition_by=["day(time)"])
                    session.of(rows(3, 4)).write_parquet(table + "?append")
                    session.of(rows(2, 5)).write_parquet(table, replace_partitions=True)
                    assert sorted(row["id"] for row in session.read_parquet(table).collect()) == [1, 4, 5]
                """);
        catalogs.add("lake", "warehouse=s3://" + MinioServer.BUCKET + "/lake");
        try (MinioServer store = MinioServer.start(Files.createDirectory(directory.resolve("store")))) {
            shell.succeed(String.join(
                    " ",
                    "JANGADA_CATALOG_DIR=" + catalogs.settings(),
                    "AWS_ENDPOINT_URL_S3=" + store.endpoint(),
                    "AWS_REGION=us-east-1",
                    "AWS_ACCESS_KEY_ID=" + MinioServer.KEY.accessKeyId(),
                    "AWS_SECRET_ACCESS_KEY=" + MinioServer.KEY.secretAccessKey(),
                    "python3 days.py"));
        }
    }

    @Test
    void guideRuns() throws Exception {
        new PageScript()
                .follow("docs/guides/iceberg.md")
                .run(directory, Map.of("JANGADA_WAREHOUSE", directory + "/warehouse"));

        assertThat(directory.resolve("work/lake/shop/sales/metadata/version-hint.text"))
                .hasContent("3");
    }
}
