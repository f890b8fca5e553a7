package dev.jangada.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.DataSet;
import dev.jangada.api.FixedLength;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.format.Newline;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.internal.shipping.JobSubmission;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the parts, and thus the last tasks, of jobs that spread a small input. */
class SpreadWorkIT {
    private static final int SLOTS = Runtime.getRuntime().availableProcessors();
    private static final int LINE_BYTES = 27;

    @TempDir
    private static Path shared;

    private static Jangada jangada;

    @TempDir
    private Path directory;

    /** Copies or regroups its lines, as the argument says. */
    public static final class Shapes implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            String shape = job.arguments().string("shape");
            if (shape.equals("repartition")) {
                job.readText().distinct().repartition(5).writeText();
                return;
            }
            job.expensiveFunctions();
            DataSet<?> result = switch (shape) {
                case "bytes" ->
                    job.read(FixedLength.of(LINE_BYTES + 1, Newline.NONE)).map(record -> "record");
                case "distinct" -> job.readText().distinct();
                case "sort" -> job.readText().orderBy(by -> by.asc(line -> line));
                default -> job.readText();
            };
            result.writeText();
        }
    }

    @BeforeAll
    static void start() throws IOException {
        jangada = Jangada.embedded();
        Files.write(shared.resolve("small"), lines(Math.max(2_000, 100 * SLOTS)));
        Files.write(shared.resolve("tiny"), lines(3));
    }

    @AfterAll
    static void stop() {
        jangada.close();
    }

    private static List<String> lines(int count) {
        return IntStream.range(0, count)
                .mapToObj(n -> String.format(Locale.ROOT, "%027d", n))
                .toList();
    }

    private Job job(String shape, String input) {
        return Job.of(Shapes.class)
                .arg("shape", shape)
                .input(shared.resolve(input))
                .output(directory.resolve("out"))
                .overwrite();
    }

    private long parts(Job job) throws IOException {
        jangada.run(job);
        try (Stream<Path> files = Files.list(directory.resolve("out"))) {
            return files.filter(file -> file.getFileName().toString().startsWith("part-"))
                    .count();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"lines", "bytes", "distinct", "sort"})
    void expensiveFunctionsUseAllSlotsUnlessTheDataIsTiny(String shape) throws IOException {
        assertThat(parts(job(shape, "small"))).isGreaterThanOrEqualTo(SLOTS);
        assertThat(parts(job(shape, "tiny"))).isEqualTo(1);
    }

    @Test
    void optionsOfTheSubmitterOverrideExpensiveFunctions() throws IOException {
        assertThat(parts(job("lines", "small").splitSize(1 << 20))).isEqualTo(1);
        assertThat(parts(job("distinct", "small").reducers(1))).isEqualTo(1);
    }

    @Test
    void repartitionOverridesTheSizeAndTheOptions() throws IOException {
        assertThat(parts(job("repartition", "tiny"))).isEqualTo(5);
        assertThat(parts(job("repartition", "small").reducers(2))).isEqualTo(5);
    }

    @Test
    void expensiveFunctionsTurnOffSpeculation() {
        assertThat(speculates(job("lines", "tiny"))).isFalse();
        assertThat(speculates(job("repartition", "tiny"))).isTrue();
    }

    private static boolean speculates(Job job) {
        return JobSubmission.of(job, true, () -> {
                    throw new AssertionError("the job has no data set");
                })
                .request()
                .getOptions()
                .getSpeculation();
    }
}
