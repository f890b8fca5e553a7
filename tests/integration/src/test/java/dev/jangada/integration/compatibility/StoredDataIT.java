package dev.jangada.integration.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.TestTerminal;
import dev.jangada.integration.support.Parts;
import dev.jangada.integration.support.SharedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs jobs on stored tables, and on data sets whose keys lie in other parts than their hashes say. */
@ExtendWith(SharedCluster.class)
class StoredDataIT {
    private static final String JOIN = """
            import dev.jangada.api.*;

            public class Join implements JobDefinition {
                record Boxed(Long count, Integer rank) {}

                public void define(JobBuilder job) {
                    job.load("boxed", Boxed.class, Boxed.class)
                            .join(job.load("current", Boxed.class, Boxed.class))
                            .map((earlier, current) -> earlier.rank() + " " + current.count())
                            .writeText();
                }
            }
            """;

    @TempDir
    private Path directory;

    private List<String> jangada(Object... words) {
        Map<String, String> environment = Map.of(
                "JANGADA_MASTERS", SharedCluster.masters(),
                "JANGADA_WAREHOUSE", directory.resolve("warehouse").toString());
        TestTerminal terminal = new TestTerminal(environment, false);
        int code = terminal.run(Stream.of(words).map(Object::toString).toArray(String[]::new));
        assertThat(code).as(terminal.err()).isZero();
        return terminal.out().lines().toList();
    }

    @Test
    void jobsJoinAppendToAndReplaceThem(@TempDir Path later) throws IOException {
        StoredSamples.unpack(StoredSamples.EARLIER, directory);
        StoredSamples.unpack(StoredSamples.FORMAT_1, later);
        Files.move(later.resolve("warehouse/boxed"), directory.resolve("warehouse/current"));
        Path output = directory.resolve("outputs/csv");

        jangada("run", Files.writeString(directory.resolve("Join.java"), JOIN), "--output", output, "--overwrite");
        assertThat(String.join("", Parts.of(output).values()).lines())
                .containsExactlyInAnyOrderElementsOf(IntStream.range(0, 40)
                        .mapToObj(n -> n + "\t1\t" + n + " " + 2 * n)
                        .toList());

        Path samples = directory.resolve("Samples.java");
        jangada("run", samples, directory.resolve("second"), "--arg", "kind=points", "--arg", "round=second");
        assertThat(jangada("data", "get", "points"))
                .hasSize(50)
                .contains("29\t-29\tfirst\t29.0", "30\t-30\tsecond\t30.0");

        jangada("run", "wordcount", directory.resolve("words"), "--output", "data:records", "--overwrite");
        assertThat(jangada("data", "get", "records")).containsExactlyInAnyOrder("a\t1", "b\t2");
    }

    @ParameterizedTest
    @ValueSource(strings = {StoredSamples.FORMAT_1, StoredSamples.EARLIER})
    void jobReplacesOnePartitionOfAStoredTable(String commit) throws IOException {
        Path samples = StoredSamples.unpack(commit, directory).resolve("Samples.java");
        Files.writeString(samples, Files.readString(samples).replace("By(\"day\")", "By(\"day\").replacePartitions()"));
        Path table = directory.resolve("outputs/parquet");
        List<String> kept = jangada("cat", table.resolve("day=day1"));

        Path input = Files.writeString(directory.resolve("one"), "2\n");
        jangada("run", samples, input, "--arg", "kind=parquet", "--arg", "round=first", "--output", table);

        assertThat(jangada("cat", table)).hasSize(kept.size() + 1);
        assertThat(jangada("cat", table.resolve("day=day1"))).isEqualTo(kept);
        jangada("output", "verify", table);
    }
}
