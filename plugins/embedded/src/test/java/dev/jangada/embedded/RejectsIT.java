package dev.jangada.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Text;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.type.Type;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobStatus;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the output {@code _rejects} beside an unnamed output, and formats whose records are pieces of a file. */
class RejectsIT {
    private static Jangada jangada;

    @TempDir
    private Path directory;

    /** Writes pieces without separators. A piece that ends with a dot stands for ten rows, and any other for none. */
    record Pieces(boolean isPartitioned) implements WriteFormat<String> {
        @Override
        public String id() {
            return "pieces";
        }

        @Override
        public String extension() {
            return ".csv";
        }

        @Override
        public Optional<MapFunction<String, String>> directories(Type<String> type) {
            return isPartitioned ? Optional.of(piece -> "key=" + piece.charAt(0)) : Optional.empty();
        }

        @Override
        public Writer<String> open(OutputStream part, Type<String> type) {
            return new Writer<>() {
                @Override
                public void write(String piece) throws IOException {
                    part.write(piece.getBytes(UTF_8));
                }

                @Override
                public long rows(String piece) {
                    return piece.endsWith(".") ? 10 : 0;
                }
            };
        }
    }

    /** Rejects the lines that start with an exclamation mark. */
    public static final class Sorting implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            DataSet<String> lines = job.readText().map(String::strip);
            lines.filter(line -> line.startsWith("!")).distinct().writeText("_rejects");
            DataSet<String> good = lines.filter(line -> !line.startsWith("!"));
            switch (job.arguments().string("main")) {
                case "sorted" -> good.orderBy(by -> by.asc(line -> line)).writeText();
                case "by-name" -> good.write(Text.outputBy(line -> line));
                case "pieces" -> good.write(new Pieces(false));
                default -> good.write(new Pieces(true));
            }
        }
    }

    /** Copies its input. */
    public static final class Copy implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.readText().writeText();
        }
    }

    /** Writes its lines as pieces, in its only output. */
    public static final class OnlyPieces implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.readText().write(new Pieces(false));
        }
    }

    @BeforeAll
    static void start() {
        jangada = Jangada.embedded();
    }

    @AfterAll
    static void stop() {
        jangada.close();
    }

    private Job job(String main, String input) throws IOException {
        return Job.of(Sorting.class).arg("main", main).input(Files.writeString(directory.resolve("in"), input));
    }

    private JobStatus run(Job job) {
        return jangada.run(job.output(directory.resolve("out")).overwrite());
    }

    private List<String> read(String path) {
        return jangada.collect(Job.of(Copy.class).input(directory.resolve(path)), String.class);
    }

    /** Returns the contents of the parts in each directory of the output, in the order of their names. */
    private Map<String, String> parts() throws IOException {
        Path output = directory.resolve("out");
        Map<String, String> parts = new TreeMap<>();
        try (Stream<Path> files = Files.walk(output)) {
            for (Path file : files.filter(each -> each.getFileName().toString().startsWith("part-"))
                    .sorted()
                    .toList()) {
                parts.merge(
                        output.relativize(file.resolveSibling("")).toString(),
                        Files.readString(file),
                        (a, b) -> a + "|" + b);
            }
        }
        return parts;
    }

    @Test
    void readersSkipTheRejectsUnlessTheyNameThem() throws IOException {
        run(job("sorted", "b\n!x\na\n!x\n"));
        assertThat(read("out")).containsExactly("a", "b");
        assertThat(read("out/_rejects")).containsExactly("!x");

        run(job("sorted", "d\nc\n").splitSize(2));
        assertThat(read("out")).containsExactly("c", "d");
        assertThat(read("out/_rejects")).isEmpty();

        run(job("sorted", "").splitSize(2));
        assertThat(parts()).isEqualTo(Map.of("", "", "_rejects", ""));
    }

    @Test
    void collectReturnsOnlyTheMainOutput() throws IOException {
        assertThat(jangada.collect(job("sorted", "b\n!x\na\n"), String.class)).containsExactly("a", "b");
        assertThat(jangada.collect(job("pieces", "b\n!x\na\n").splitSize(2), String.class))
                .containsExactly("b", "a");
    }

    @Test
    void otherInvalidNamesAreStillRefused() throws IOException {
        Job hidden = job("by-name", "_other\n");
        assertThatThrownBy(() -> run(hidden)).hasMessageContaining("readers ignore such names");

        Job empty = job("by-name", "\n");
        assertThatThrownBy(() -> run(empty)).hasMessageContaining("it is empty");
    }

    @Test
    void dataSetIsRefusedAsTheOutput() throws IOException {
        Job job = job("sorted", "a\n")
                .warehouse(directory.toString())
                .output("data:set")
                .append();

        assertThatThrownBy(() -> jangada.run(job)).hasMessageContaining("only a single output");
    }

    @Test
    void piecesOfOneTaskFormOnePartAndAreCountedAsRows() throws IOException {
        String input = "a3\na1\n!\na2.\n" + "b3\nb1\n!\nb2.\n" + "c3\nc1\n!\nc2x\n";

        JobStatus end = run(job("pieces", input).splitSize(12));
        assertThat(parts()).containsEntry("", "a3a1a2.|b3b1b2.");
        assertThat(end.counters()).containsEntry("output.records", 21L);

        run(job("partitioned", input.replace('x', '.')).splitSize(12).reducers(2));
        assertThat(parts())
                .containsOnlyKeys("key=a", "key=b", "key=c", "_rejects")
                .containsEntry("key=b", "b3b1b2.");

        end = run(Job.of(OnlyPieces.class)
                .input(Files.writeString(directory.resolve("in"), input))
                .splitSize(12));
        assertThat(parts()).isEqualTo(Map.of("", "a3a1!a2.|b3b1!b2."));
        assertThat(end.counters()).containsEntry("output.records", 20L);
    }

    @Test
    void tableWithOnlyRejectsHasNoFileWithoutBytes() throws IOException {
        run(job("pieces", "!\n"));

        assertThat(parts()).containsOnlyKeys("_rejects");
    }
}
