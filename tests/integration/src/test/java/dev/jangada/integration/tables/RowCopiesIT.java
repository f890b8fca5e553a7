package dev.jangada.integration.tables;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.TestTerminal;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Jobs that copy tables as rows in many tasks. */
@Tag("processes")
class RowCopiesIT {

    @TempDir
    private Path directory;

    private TestTerminal run(int exitCode, String body, String... arguments) throws IOException {
        Path source = Files.writeString(directory.resolve("Copy.java"), """
                import dev.jangada.api.*;
                import dev.jangada.tables.*;

                class Copy implements JobDefinition {
                    public void define(JobBuilder job) {
                        %s
                    }
                }
                """.formatted(body));
        TestTerminal terminal = new TestTerminal();
        String[] command = Stream.concat(Stream.of("run", source.toString()), Stream.of(arguments))
                .toArray(String[]::new);
        assertThat(terminal.run(command)).as(terminal.err()).isEqualTo(exitCode);
        return terminal;
    }

    private String path(String name) {
        return directory.resolve(name).toString();
    }

    /** Returns the lines of all parts without their headers, which must be the same. */
    private List<String> rows(String output, String header) throws IOException {
        List<String> rows = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory.resolve(output))) {
            for (Path part : files.filter(file -> file.toString().endsWith(".csv"))
                    .sorted()
                    .toList()) {
                List<String> lines = Files.readAllLines(part);
                assertThat(lines).startsWith(header);
                rows.addAll(lines.subList(1, lines.size()));
            }
        }
        return rows;
    }

    @Test
    void allPartsHaveTheSameColumns() throws IOException {
        Files.write(
                directory.resolve("a.json"),
                IntStream.range(0, 200)
                        .mapToObj(i -> "{\"n\":" + i + (i == 199 ? ",\"late\":1}" : "}"))
                        .toList());
        Files.writeString(directory.resolve("b.csv"), "x,y\n1,2\n");

        run(
                0,
                """
                job.read(Csv.rows(), "csv").filter(row -> false).write(Csv.output().partitionedBy("x"), "none");
                DataSet<Row> rows = job.read(Json.rows());
                rows.write(Csv.output(), "copy");
                rows.map(row -> row.with("n", -row.getLong("n"))).orderBy(by -> by.asc(row -> row.getLong("n")))
                        .write(Csv.output(), "sorted");
                job.read(Csv.rows(), "csv").map(row -> row.drop("x")).write(Csv.output(), "last");
                """,
                path("a.json"),
                "csv=" + path("b.csv"),
                "--split-size",
                "700",
                "--reduce-tasks",
                "3",
                "--output",
                path("out"));

        assertThat(rows("out/copy", "n,late")).hasSize(200).contains("0,", "199,1");
        assertThat(rows("out/sorted", "n,late"))
                .isEqualTo(IntStream.rangeClosed(-199, 0)
                        .mapToObj(i -> i + (i == -199 ? ",1" : ","))
                        .toList());
        assertThat(rows("out/none", "x,y")).isEmpty();
        assertThat(rows("out/last", "y")).containsExactly("2");
    }

    @Test
    void filesInDifferentTasksMustAgree() throws IOException {
        Files.writeString(directory.resolve("a.csv"), "x,y\n1,2\n");
        Files.writeString(directory.resolve("b.csv"), "x,z\n1,2\n");
        String copy = "job.read(Csv.rows()).write(Parquet.output());";

        assertThat(run(1, copy, path("*.csv"), "--split-size", "8", "--output", path("out"))
                        .err())
                .contains("a.csv", "b.csv", "allow_missing_columns");
        assertThat(run(0, copy, path("a.csv")).out()).contains("x", "y", "1", "2");
    }

    @Test
    void pyarrowAndDuckDbSeeNoDifferenceInACopy() throws Exception {
        python("write");
        run(0, """
                for (String name : new String[] {"arrow", "empty", "int96", "duck"}) {
                    job.read(Parquet.rows().filesMatching(name + ".parquet")).write(Parquet.output(), name);
                    job.read(Parquet.rows().filesMatching(name + ".parquet")).distinct()
                            .write(Parquet.output(), name + "-shuffled");
                }
                """, path("*.parquet"), "--output", path("out"));
        python("check");
    }

    private void python(String action) throws Exception {
        String python = Tool.TABLE_READERS.require().toString();
        Process process = new ProcessBuilder(python, "src/test/resources/tables/row_copies.py", action, path(""))
                .redirectErrorStream(true)
                .start();
        String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(printed).isZero();
    }
}
