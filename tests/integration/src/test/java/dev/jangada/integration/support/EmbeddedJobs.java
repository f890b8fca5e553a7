package dev.jangada.integration.support;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobStatus;
import dev.jangada.sql.plugin.SqlJob;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.fs.FileTrees;
import dev.jangada.storage.routing.Storages;
import dev.jangada.tables.Json;
import dev.jangada.tables.Parquet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Runs jobs on external tables in this JVM. */
public final class EmbeddedJobs implements BeforeAllCallback, AfterAllCallback {
    /** Has edge values of each type that DuckDB writes to a table itself. */
    public static final String PLAIN_VALUES = """
            SELECT * FROM (VALUES
                (1, true, -9223372036854775807, 0.1::REAL, 1e-300::DOUBLE, -12345.67::DECIMAL(7, 2),
                 '"a,' || chr(9) || chr(10) || chr(13) || 'ç', DATE '0044-03-15 (BC)',
                 TIMESTAMP '12026-01-01 00:00:00.000001', TIMESTAMPTZ '1890-01-01 00:00:00+05'),
                (2, false, 0, 'NaN', '-Infinity', 0.00, '\\N', '1500-01-01', '0044-03-15 (BC) 12:00:00', '0044-03-15 (BC) 12:00:00+00'),
                (3, true, 1, '3e38', 1.7e308, 1.00, '', '2026-03-01', '2026-03-29 02:30:00', '2026-03-29 02:30:00.5+00'),
                (4, true, 1, '0', 0, 1.00, repeat('é\\.', 10), NULL, NULL, NULL),
                (5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL)
            ) v(id, yes, big, single, wide, price, "The ""name'", day, local, moment)""";

    private final Path directory =
            Path.of("target", "jobs-" + UUID.randomUUID()).toAbsolutePath();
    private @Nullable Jangada jangada;

    /** Writes each row as JSON. */
    public static final class Print implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.read(Parquet.rows()).write(Json.output());
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        Files.createDirectories(directory);
        jangada = Jangada.embedded();
    }

    public Path warehouse() {
        return directory.resolve("warehouse");
    }

    public JobStatus run(Job job) {
        return Objects.requireNonNull(jangada).run(job.warehouse(warehouse().toString()));
    }

    /** Returns a job that runs a query on the table {@code t}. */
    public static Job sql(String query, String table) {
        Job job =
                Job.of(SqlJob.class).arg("query", query).arg("memory", "256MiB").arg("time-zone", "UTC");
        return table.isEmpty() ? job : job.arg("tables", "t").input("t=" + table);
    }

    /** Returns a directory that does not exist. */
    public Path newOutput() {
        return directory.resolve(UUID.randomUUID().toString());
    }

    /** Runs a job that writes text, and returns its lines, with apostrophes for quotes. */
    public List<String> lines(Job job) throws IOException {
        Path output = newOutput();
        run(job.output(output));
        List<String> lines = new ArrayList<>();
        for (InputFile part : Storages.byPath().list(output.toString())) {
            Files.readAllLines(Path.of(part.path())).forEach(line -> lines.add(line.replace('"', '\'')));
        }
        return lines;
    }

    /** Returns the rows that Java reads, as JSON. */
    public List<String> rows(String table) throws IOException {
        return lines(Job.of(Print.class).input(table));
    }

    /** Returns the result of a query on the table {@code t}, as JSON. */
    public List<String> query(String query, String table) throws IOException {
        return lines(sql(query, table).arg("format", "json"));
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        Objects.requireNonNull(jangada).close();
        FileTrees.delete(directory);
    }
}
