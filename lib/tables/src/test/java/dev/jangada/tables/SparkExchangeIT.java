package dev.jangada.tables;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.format.ReadFormat;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartFiles;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.routing.Storages;
import dev.jangada.tables.Samples.Clock;
import dev.jangada.tables.Samples.Flat;
import dev.jangada.tables.Samples.Nested;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Spark reads a published output in each format that we write, and converts each into all others. We then read those. A
 * value that either side misreads would differ in a format that the other wrote. Spark runs in its own JVM, from
 * {@code tests/spark}.
 */
@LongForm
class SparkExchangeIT {

    private static final Path PROJECT = Path.of("../../tests/spark");

    @TempDir
    private Path directory;

    @Test
    void valuesSurviveBothDirections() throws Exception {
        List<String> all = List.of("csv", "jsonl", "parquet", "avro");
        List<String> nested = all.subList(1, all.size());
        write("flat", all, Flat.class, Samples.FLAT);
        write("clock", all, Clock.class, Samples.CLOCKS);
        write("empty", all, Clock.class, List.of());
        write("nested", nested, Nested.class, Samples.NESTED);

        Path classPath = directory.resolve("class-path");
        run(
                Path.of(System.getProperty("maven.home", ""), "bin", "mvn").toString(),
                "-B",
                "-q",
                "-f",
                PROJECT.resolve("pom.xml").toString(),
                "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath",
                "-Dmdep.outputFile=" + classPath);
        run(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
                "--add-opens=java.base/java.nio=ALL-UNNAMED",
                "--add-opens=java.base/sun.util.calendar=ALL-UNNAMED",
                "-cp",
                Files.readString(classPath),
                PROJECT.resolve("Convert.java").toString(),
                directory.toString());

        check("flat", all, Flat.class, Samples.FLAT);
        check("clock", all, Clock.class, Samples.CLOCKS);
        check("empty", all, Clock.class, List.of());
        check("nested", nested, Nested.class, Samples.NESTED);
    }

    /** Publishes outputs in which the first task has no rows. The rows of the table {@code flat} are in a partition. */
    private void write(String table, List<String> extensions, Class<?> type, List<?> records) throws IOException {
        for (String extension : extensions) {
            JobIdentity job = new JobIdentity("test", "life", "job-1");
            TableOutput format = Samples.output(extension);
            OutputArea area = Storages.byPath()
                    .output(directory.resolve(table + "." + extension).toString(), job);
            area.prepare(false);
            List<PartSummary> parts = new ArrayList<>();
            for (List<?> rows : List.of(List.of(), records)) {
                byte[] bytes = TableFiles.write(format, type, rows);
                String partition = table.equals("flat") && !rows.isEmpty() ? "batch=1" : "";
                try (PartFiles files = area.createFiles("part-r-0000" + parts.size(), 1)) {
                    files.append(partition, format.extension(), rows.size(), bytes, bytes.length);
                    parts.add(files.commit());
                }
            }
            area.publish(new Manifest(job, table, parts));
        }
    }

    private void run(String... command) throws IOException, InterruptedException {
        Path log = directory.resolve("log");
        int code = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start()
                .waitFor();
        assertThat(code).as(Files.readString(log)).isZero();
    }

    private <R extends Record> void check(String table, List<String> extensions, Class<R> type, List<R> records)
            throws Exception {
        for (String from : extensions) {
            for (String to : extensions) {
                List<R> read = new ArrayList<>();
                try (DirectoryStream<Path> parts =
                        Files.newDirectoryStream(directory.resolve(table + "-" + from + "-" + to), "part-*")) {
                    for (Path part : parts) {
                        ReadFormat<R> format = to.equals("csv") ? Csv.of(type).backslashEscapes() : AnyTable.of(type);
                        read.addAll(TableFiles.read(format, part.toString(), Files.readAllBytes(part)));
                    }
                }
                assertThat(Canonical.of(read))
                        .as("%s from %s to %s", table, from, to)
                        .isEqualTo(Canonical.of(records));
            }
        }
    }
}
