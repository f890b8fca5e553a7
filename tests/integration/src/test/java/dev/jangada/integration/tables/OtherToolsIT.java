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
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Other programs read the directories that jobs publish, by the name of the directory alone. */
@Tag("processes")
class OtherToolsIT {

    private static final List<String> FORMATS = List.of("parquet", "csv", "tsv", "json");

    /** The first and the last input file contribute no row, so their tasks write empty parts. */
    private static final String SOURCE = """
            import dev.jangada.api.*;
            import dev.jangada.tables.*;

            class Export implements JobDefinition {
                record Sale(String shop, long n) {}

                public void define(JobBuilder job) {
                    String[] name = job.arguments().string("name").split("-");
                    TableOutput output = switch (name[0]) {
                        case "parquet" -> Parquet.output();
                        case "csv" -> Csv.output();
                        case "tsv" -> Csv.output('\\t');
                        default -> Json.output();
                    };
                    boolean isEmpty = name[2].equals("empty");
                    job.read(Csv.of(Sale.class))
                            .filter(sale -> sale.n() > 0 && !isEmpty)
                            .write(name[1].equals("partitioned") ? output.partitionedBy("shop") : output);
                }
            }
            """;

    @TempDir
    private static Path directory;

    private static final List<Path> OUTPUTS = new ArrayList<>();

    @BeforeAll
    static void write() throws IOException {
        Path source = Files.writeString(directory.resolve("Export.java"), SOURCE);
        Path input = Files.createDirectory(directory.resolve("in"));
        Files.writeString(input.resolve("1.csv"), "shop,n\nz,0\n");
        Files.writeString(input.resolve("2.csv"), "shop,n\na,1\nb/c,2\n");
        Files.writeString(input.resolve("3.csv"), "shop,n\na,4\n");
        Files.writeString(input.resolve("4.csv"), "shop,n\nz,0\n");
        for (String format : FORMATS) {
            for (String kind : List.of("plain-rows", "plain-empty", "partitioned-rows", "partitioned-empty")) {
                Path output = directory.resolve(format + "-" + kind);
                String name = "name=" + output.getFileName();
                succeed("run", source + "", input + "", "--arg", name, "--split-size", "16", "--output", output + "");
                OUTPUTS.add(output);
            }
        }
    }

    private static TestTerminal succeed(String... arguments) {
        TestTerminal terminal = new TestTerminal();
        assertThat(terminal.run(arguments)).as(terminal.err()).isZero();
        return terminal;
    }

    @Test
    void onlyPartsHaveBytesAndOnlyAnEmptyTableHasAnEmptyPart() throws IOException {
        for (Path output : OUTPUTS) {
            boolean isEmpty = output.toString().endsWith("empty");
            succeed("output", "verify", output.toString());
            try (Stream<Path> all = Files.walk(output)) {
                List<Path> files = all.filter(Files::isRegularFile).toList();
                List<Path> parts = files.stream()
                        .filter(file -> file.getFileName().toString().startsWith("part-"))
                        .toList();
                assertThat(files)
                        .filteredOn(file -> !parts.contains(file))
                        .allMatch(file -> file.toFile().length() == 0);
                assertThat(parts).as("%s", output).hasSize(isEmpty ? 1 : 2);
            }
            assertThat(succeed("cat", output.toString()).out().lines())
                    .hasSize(isEmpty ? 0 : 3)
                    .allMatch(row -> row.contains("\"n\":"));
        }
    }

    @Test
    void pandasPolarsAndDuckDbReadTheDirectories() throws Exception {
        String python = Tool.TABLE_READERS.require().toString();
        List<String> command = new ArrayList<>(List.of(python, "src/test/resources/tables/read_outputs.py"));
        OUTPUTS.forEach(output -> command.add(output.toString()));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String printed = new String(process.getInputStream().readAllBytes(), UTF_8);

        assertThat(process.waitFor()).as(printed).isZero();
    }
}
