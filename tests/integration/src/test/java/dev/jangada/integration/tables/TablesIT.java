package dev.jangada.integration.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.jangada.cli.TestTerminal;
import dev.jangada.client.InvalidJobException;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.integration.support.SharedCluster;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Source files, results on the screen and in a program, and table outputs, in an embedded and in a remote cluster. */
@Tag("processes")
@ExtendWith(SharedCluster.class)
class TablesIT {

    record Count(String word, long count) {}

    private static final String SALES = "shop,day,price\na,2026-01-01,1.50\nb/c,2026-01-02,2.25\na,2026-01-02,oops\n";

    /** Writes four formats and the rejects in one job. The output {@code none} receives no records. */
    private static final String SOURCE = """
            import dev.jangada.api.*;
            import dev.jangada.tables.*;

            class Export implements JobDefinition {
                record Sale(String shop, java.time.LocalDate day, @Decimal(precision = 9, scale = 2) java.math.BigDecimal price) {}

                public void define(JobBuilder job) {
                    var sales = job.read(Csv.of(Sale.class).rejects("bad"));
                    sales.write(Parquet.output().partitionedBy("day", "shop"), "parquet");
                    sales.write(Avro.output(), "avro");
                    sales.write(Csv.output(), "csv");
                    sales.filter(sale -> false).write(Parquet.output(), "none");
                    sales.map(Sale::shop).writeText("text");
                }
            }
            """;

    @TempDir
    private static Path directory;

    private static String masters = "";
    private static String words = "";

    @BeforeAll
    static void start() throws IOException {
        masters = SharedCluster.masters();
        String text = IntStream.range(10, 40).mapToObj(i -> "w" + i + " the").collect(Collectors.joining("\n"));
        words = Files.writeString(directory.resolve("words"), text).toString();
    }

    private static TestTerminal succeed(String... arguments) {
        TestTerminal terminal = new TestTerminal();
        assertThat(terminal.run(arguments)).as(terminal.err()).isZero();
        return terminal;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void collectReturnsTheRecords(boolean isRemote) throws IOException {
        try (Jangada jangada = isRemote ? Jangada.connect(masters) : Jangada.embedded()) {
            Job count = Job.builtIn("wordcount").input(words).reducers(3);
            assertThat(jangada.collect(count, Count.class)).hasSize(31).contains(new Count("the", 30));
            assertThat(jangada.collect(Job.builtIn("distinct").input(words), String.class))
                    .hasSize(30)
                    .contains("w10 the");
            assertThatThrownBy(() -> jangada.collect(count, Long.class))
                    .isInstanceOf(InvalidJobException.class)
                    .hasMessageContaining("two components");

            Path results = Path.of(jangada.warehouse(), "_results");
            await().atMost(Timeouts.MEDIUM)
                    .until(() ->
                            !isRemote || Objects.requireNonNull(results.toFile().list()).length == 0);
        }
    }

    @Test
    void runWithoutAnOutputPrintsATable() {
        for (TestTerminal shown :
                List.of(succeed("run", "wordcount", words), succeed("run", "wordcount", words, "--masters", masters))) {
            assertThat(shown.out().lines()).hasSize(21).startsWith("key  value", "the     30", "w10      1");
            assertThat(shown.err()).contains("the first 20 of 31 records");
        }
    }

    @Test
    void badRowFailsTheJobAtTheFirstAttempt() throws IOException {
        Path strict = Files.createDirectory(directory.resolve("strict"));
        Path source = Files.writeString(strict.resolve("Export.java"), SOURCE.replace(".rejects(\"bad\")", ""));
        Path sales = Files.writeString(strict.resolve("sales.csv"), SALES);
        TestTerminal terminal = new TestTerminal();

        assertThat(terminal.run(
                        "run", source.toString(), sales.toString(), "--output", strict + "/out", "--masters", masters))
                .isNotZero();

        assertThat(terminal.err())
                .contains("sales.csv", "byte offset 53", "price", "oops", "rejects(NAME)")
                .doesNotContain("4 times");
    }

    @Test
    void sourceFileWritesSeveralFormatsOnACluster() throws IOException {
        String source =
                Files.writeString(directory.resolve("Export.java"), SOURCE).toString();
        String sales = Files.writeString(directory.resolve("sales.csv"), SALES).toString();
        Path output = directory.resolve("export");
        String[] run = {
            "run",
            source,
            sales,
            "--output",
            output.toString(),
            "--overwrite",
            "--compress",
            "zstd",
            "--masters",
            masters
        };

        assertThat(succeed(run).out()).contains("rejected 1 bad record: see the output bad");
        succeed("output", "verify", output.toString());
        succeed(run);

        try (Stream<Path> files = Files.walk(output)) {
            assertThat(files.filter(Files::isRegularFile)
                            .map(file -> output.relativize(file).toString().replaceFirst("part-m-[0-9]+|/_.*", "")))
                    .containsOnly(
                            "_SUCCESS",
                            "_manifest",
                            "avro/.avro",
                            "bad/.json.zst",
                            "csv/.csv.zst",
                            "none/.parquet",
                            "text/.zst",
                            "parquet/day=2026-01-01/shop=a/.parquet",
                            "parquet/day=2026-01-02/shop=b%2Fc/.parquet");
        }
        assertThat(succeed("cat", output + "/parquet").out().lines())
                .containsExactly(
                        "{\"price\":1.50,\"day\":\"2026-01-01\",\"shop\":\"a\"}",
                        "{\"price\":2.25,\"day\":\"2026-01-02\",\"shop\":\"b/c\"}");
        assertThat(succeed("cat", output + "/csv", "--limit", "1").out())
                .isEqualTo("{\"shop\":\"a\",\"day\":\"2026-01-01\",\"price\":1.50}\n");
        assertThat(succeed("cat", output + "/avro", output + "/none").out().lines())
                .hasSize(2);
        assertThat(succeed("cat", output + "/text").out()).contains("{\"line\":\"b/c\"}");
        assertThat(succeed("cat", output + "/bad").out()).contains("\"offset\":53", "oops");
        assertThat(succeed("schema", output + "/parquet").out())
                .contains("@Decimal(precision = 9, scale = 2) BigDecimal price", "LocalDate day");
    }

    @Test
    void schemaGuessesOnlyTheOptionsThatAreLeftOut() throws IOException {
        String file = Files.writeString(directory.resolve("export.txt"), "# made by X\nn;x\n1;2.5\n2;void\n")
                .toString();

        assertThat(succeed("schema", file, "--nulls", "void", "--name", "Sale").out())
                .contains("job.read(Csv.of(Sale.class).nulls(\"void\"))", "Optional<BigDecimal> x");
        assertThat(succeed("cat", file, "--format", "csv", "--separator", ";", "--comments", "#", "--nulls", "void")
                        .out())
                .contains("{\"n\":2,\"x\":null}");
    }

    @Test
    void allTasksReadTheMemberThatTheSurveyHasChosen() throws IOException {
        Path job = Files.createDirectory(directory.resolve("survey"));
        String source = Files.writeString(job.resolve("Ids.java"), """
                        import dev.jangada.api.*;
                        import dev.jangada.tables.*;
                        import java.util.Optional;

                        class Ids implements JobDefinition {
                            record Event(Optional<String> id, Optional<Long> userId) {}

                            public void define(JobBuilder job) {
                                job.read(Json.of(Event.class)).write(Csv.output());
                            }
                        }
                        """).toString();
        Path first = Files.writeString(job.resolve("a"), "{\"_id\":\"k1\",\"id\":\"A\"}\n");
        Path second = Files.writeString(job.resolve("b"), "{\"_id\":\"k2\",\"user_id\":7}\n");

        succeed("run", source, first + "", second + "", "--split-size", "16", "--output", job + "/out");
        assertThat(succeed("cat", job + "/out").out()).contains("A", "7").doesNotContain("k1", "k2");

        TestTerminal terminal = new TestTerminal();
        assertThat(terminal.run("run", source, first.toString())).isNotZero();
        assertThat(terminal.err()).contains("no row of the input has the member 'userId'");
    }

    @Test
    void compressedTextIsReadBack() {
        Path counts = directory.resolve("counts");
        succeed("run", "distinct", words, "--output", counts.toString(), "--compress", "gzip");

        assertThat(counts.resolve("part-r-00000.gz")).exists();
        assertThat(succeed("run", "wordcount", counts.toString()).out()).contains("the     30");
    }
}
