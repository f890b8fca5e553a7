package dev.jangada.integration.program;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.TestTerminal;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.integration.jobs.StationTotals;
import dev.jangada.integration.support.JobJar;
import dev.jangada.integration.support.SharedCluster;
import dev.jangada.testing.LocalResult;
import dev.jangada.testing.LocalRun;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs a job that defines its own formats and operator, in {@link LocalRun} and from a jar on a cluster. */
@Tag("processes")
@ExtendWith(SharedCluster.class)
class ExtensionPointsIT {

    private static final int STATIONS = 3;

    @TempDir
    private static Path directory;

    private static String masters = "";
    private static String jar = "";

    @BeforeAll
    static void start() throws IOException {
        jar = JobJar.of(directory.resolve("job.jar"), StationTotals.class).toString();
        masters = SharedCluster.masters();
    }

    /** Returns readings in which the station {@code s} always has the value {@code s + 1}. */
    private static byte[] readings(int perStation) {
        ByteBuffer bytes = ByteBuffer.allocate(STATIONS * perStation * StationTotals.READING_BYTES);
        for (int i = 0; bytes.hasRemaining(); i++) {
            bytes.putInt(i % STATIONS).putLong(i % STATIONS + 1);
        }
        return bytes.array();
    }

    /** Runs the job on the cluster, expects an exit code, and returns the error output. */
    private static String run(int exitCode, byte[] content, Path output, String... options) throws IOException {
        Path input = Files.write(directory.resolve(output.getFileName() + ".bin"), content);
        List<String> line = new ArrayList<>(List.of("run", StationTotals.class.getName(), input.toString()));
        line.addAll(List.of("--jar", jar, "--output", output.toString(), "--masters", masters));
        line.addAll(List.of(options));
        TestTerminal terminal = new TestTerminal();
        int code = terminal.run(line.toArray(String[]::new));
        assertThat(code).as(terminal.err()).isEqualTo(exitCode);
        return terminal.err();
    }

    @Test
    void theJobImportsOnlyThePublicApi() throws IOException {
        Path source = Path.of("src/test/java", StationTotals.class.getName().replace('.', '/') + ".java");

        assertThat(Files.readAllLines(source))
                .filteredOn(line -> line.startsWith("import") && line.contains("dev.jangada."))
                .isNotEmpty()
                .allMatch(line -> line.startsWith("import dev.jangada.api.") && !line.contains(".internal."));
    }

    @Test
    void localRunAndTheClusterWriteTheSameBytes() throws IOException {
        // Over 1 MiB, so that two tasks share the file. The odd number of readings puts the boundary inside one.
        byte[] content = readings(30_001);
        Path output = directory.resolve("totals");

        LocalResult local = LocalRun.of(new StationTotals()).input(content).run();
        run(ExitCode.SUCCEEDED, content, output);

        assertThat(local.output()).containsExactly("station,value", "0,30001", "1,60002", "2,90003", "# 3 rows");
        assertThat(output.resolve("part-r-00000.csv")).hasBinaryContent(local.bytes());
        assertThat(new TestTerminal().run("output", "verify", output.toString()))
                .isEqualTo(ExitCode.SUCCEEDED);
        run(ExitCode.SUCCEEDED, content, output, "--overwrite");
    }

    /** A small job of several steps with text output would run as a single task, which concatenates its parts. */
    @Test
    void everyPartOfASmallJobIsACompleteFile() throws IOException {
        Path output = directory.resolve("counts");

        run(ExitCode.SUCCEEDED, readings(10), output, "--arg", "counts=true");

        List<String> rows = new ArrayList<>();
        try (DirectoryStream<Path> parts = Files.newDirectoryStream(output, "part-*.csv")) {
            for (Path part : parts) {
                List<String> lines = Files.readAllLines(part);
                assertThat(lines).startsWith("station,value").endsWith("# " + (lines.size() - 2) + " rows");
                rows.addAll(lines.subList(1, lines.size() - 1));
            }
        }
        assertThat(rows).containsExactlyInAnyOrder("0,10", "1,20", "2,30", "0,10", "1,10", "2,10");
    }

    @Test
    void aFormatExceptionFailsTheJobWithItsMessage() throws IOException {
        Path output = directory.resolve("truncated");

        String error = run(ExitCode.FAILED, Arrays.copyOf(readings(10), 100), output);

        assertThat(error).contains("truncated.bin ends within a reading").doesNotContain("\tat ");
        assertThat(output).doesNotExist();
    }
}
