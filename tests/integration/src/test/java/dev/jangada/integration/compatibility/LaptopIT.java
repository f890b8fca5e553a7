package dev.jangada.integration.compatibility;

import static dev.jangada.integration.support.ExternalCommand.PROJECT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobState;
import dev.jangada.integration.support.ExternalCommand;
import dev.jangada.integration.support.Outputs;
import dev.jangada.testing.LocalRun;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import dev.jangada.testsupport.Tool;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Does what a developer does on a laptop. The workflow runs it on macOS and Windows, so it must stay portable. */
@LongForm
class LaptopIT {
    private static final Map<String, Long> COUNTS = Map.of("a", 2L, "b", 2L, "c", 1L);

    private static final String SALES = """
            import dev.jangada.api.*;
            import dev.jangada.tables.*;

            public class Sales implements JobDefinition {
                public record Sale(String city, long amount) {}

                @Override
                public void define(JobBuilder job) {
                    job.read(Csv.of(Sale.class))
                            .filter(sale -> 100 / sale.amount() > 0)
                            .write(Parquet.output().partitionedBy("city"));
                }
            }
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path root;

    private Path directory;
    private Path temporary;

    public static final class Lines implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.readText().countByValue().writeText();
        }
    }

    @BeforeEach
    void writeInputs() throws IOException {
        directory = Files.createDirectory(root.resolve("My Files (2)"));
        temporary = Files.createDirectory(root.resolve("temporary"));
        Files.createDirectories(directory.resolve("books/old"));
        Files.writeString(directory.resolve("books/old/one.txt"), "a\r\nb\r\na\r\n");
        Files.writeString(directory.resolve("books/old/two.txt"), "b\nc\n");
    }

    /** Returns the words before each command, which may take facilities away from it. */
    List<String> wrapper() {
        return List.of();
    }

    String javaOptions() {
        return "";
    }

    private ExternalCommand run(String program, String... words) {
        List<String> line = new ArrayList<>(wrapper());
        line.add(program);
        line.addAll(List.of(words));
        ProcessBuilder builder = new ProcessBuilder(line).directory(directory.toFile());
        builder.environment().put("JANGADA_JAVA_HOME", System.getProperty("java.home"));
        builder.environment()
                .put(
                        "JANGADA_JAVA_OPTS",
                        "-XX:TieredStopAtLevel=1 -Djava.io.tmpdir=" + temporary + " " + javaOptions());
        builder.environment()
                .put("PYTHONPATH", PROJECT.resolve("plugins/scripts/python").toString());
        return ExternalCommand.run(builder);
    }

    private String jangada(int exitCode, String... words) {
        ExternalCommand ran = run(
                PROJECT.resolve(OS.WINDOWS.isCurrentOs() ? "bin/jangada.cmd" : "bin/jangada")
                        .toString(),
                words);
        assertThat(ran.code()).as(ran.out()).isEqualTo(exitCode);
        return ran.out();
    }

    private static List<String> names(Path parent) throws IOException {
        try (Stream<Path> entries = Files.list(parent)) {
            return entries.map(entry -> entry.getFileName().toString()).toList();
        }
    }

    @Test
    void jobReadsAGlobAndReplacesItsOutput() throws IOException {
        Path output = Files.createDirectory(directory.resolve("counts"));
        jangada(
                0,
                "run",
                "wordcount",
                "books/*/*.txt".replace('/', File.separatorChar),
                "--output",
                "counts",
                "--reduce-tasks",
                "1");
        assertThat(Files.readString(output.resolve("part-r-00000"))).isEqualTo("a\t2\nb\t2\nc\t1\n");

        jangada(
                0,
                "run",
                "wordcount",
                directory.resolve("books/old/two.txt").toString(),
                "--output",
                output.toString(),
                "--overwrite");
        assertThat(Outputs.counts(output)).isEqualTo(Map.of("b", 1L, "c", 1L));
        assertThat(jangada(0, "output", "verify", "counts", "--json")).doesNotContain("\r");
        assertThat(names(directory)).containsExactlyInAnyOrder("books", "counts");
        assertThat(names(temporary)).isEmpty();
    }

    @Test
    void sourceFileFailsOnARecordAndThenSkipsIt() throws IOException {
        Files.writeString(directory.resolve("Sales.java"), SALES);
        Files.writeString(directory.resolve("sales.csv"), "city,amount\r\nRecife,3\r\nNatal,0\r\nBelém,4\r\n");
        assertThat(jangada(1, "run", "Sales.java", "sales.csv", "--output", "sales"))
                .contains("ArithmeticException");
        assertThat(names(directory)).containsExactlyInAnyOrder("books", "Sales.java", "sales.csv");

        jangada(0, "run", "Sales.java", "sales.csv", "--output", "sales", "--skip-records", "1");
        assertThat(jangada(0, "cat", "sales").lines().map(line -> line.replace(" ", "")))
                .containsExactlyInAnyOrder("{\"amount\":4,\"city\":\"Belém\"}", "{\"amount\":3,\"city\":\"Recife\"}");
    }

    @Test
    void dataSetIsWrittenByARunWithAStateDirectory() {
        jangada(
                0,
                "run",
                "wordcount",
                "books",
                "--output",
                "data:counts",
                "--warehouse",
                "warehouse",
                "--state-dir",
                "state");
        jangada(0, "run", "wordcount", "books", "--output", "counts", "--state-dir", "state");
        assertThat(jangada(0, "data", "get", "counts", "a", "--warehouse", "warehouse"))
                .contains("2");
    }

    @Test
    void programRunsAJobLocallyAndOnAnEmbeddedCluster() throws IOException {
        assertThat(LocalRun.of(new Lines()).input("a\r\na\r\n").run().output()).containsExactly("a\t2");
        try (Jangada jangada = Jangada.embedded()) {
            Job job = Job.of(Lines.class)
                    .input(directory.resolve("books").toUri().toString().replace("%20", " ") + "*/*.txt")
                    .output(directory.resolve("counts"));
            assertThat(jangada.submit(job).await(Timeouts.LONG).state()).isEqualTo(JobState.SUCCEEDED);
        }
        assertThat(Outputs.counts(directory.resolve("counts"))).isEqualTo(COUNTS);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void commandsAndPythonRun() throws IOException {
        jangada(
                0,
                "stream",
                "books",
                "--mapper",
                "tr -d '\\r'",
                "--reducer",
                "uniq -c | awk '{print $2 \"\\t\" $1}'",
                "--output",
                "streamed");
        assertThat(Outputs.counts(directory.resolve("streamed"))).isEqualTo(COUNTS);

        Files.writeString(directory.resolve("count.py"), """
                import jangada

                if __name__ == "__main__":
                    jangada.run(lambda job: job.read_text().flat_map(str.split).count_by_value().write_text())
                """);
        ExternalCommand python =
                run(Tool.PYTHON_NEWEST.require().toString(), "count.py", "books", "--output", "counts");
        assertThat(python.code()).as(python.out()).isZero();
        assertThat(Outputs.counts(directory.resolve("counts"))).isEqualTo(COUNTS);
    }

    @Test
    @EnabledOnOs(OS.WINDOWS)
    void serversAndCommandsAreRefusedOnWindows() {
        assertThat(jangada(1, "cluster", "start")).contains("needs Linux or macOS");
        assertThat(jangada(1, "stream", "books", "--mapper", "sort", "--output", "sorted"))
                .contains("needs Linux or macOS");
    }
}
