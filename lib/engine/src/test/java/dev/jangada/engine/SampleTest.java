package dev.jangada.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.type.Type;
import dev.jangada.storage.memory.InMemoryStorage;
import dev.jangada.testing.LocalRun;
import dev.jangada.testsupport.LongForm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each record is an independent draw wherever {@code sample} stands, and the splits and tasks do not change the draws.
 */
class SampleTest {
    @TempDir
    private Path work;

    /** Runs a query on 100 files of 30 equal lines, and checks that about a tenth of 3,000 records is left. */
    private void assertTenth(BiFunction<DataSet<String>, UnaryOperator<DataSet<String>>, DataSet<String>> query)
            throws Exception {
        Set<Integer> sizes = new HashSet<>();
        for (long seed = 1; seed <= 4; seed++) {
            long chosen = seed;
            JobDefinition job = all ->
                    query.apply(all.readText(), in -> in.sample(0.1, chosen)).writeText();
            List<String> sample = run(job, 1, 1 << 20);
            assertThat(sample).hasSizeBetween(230, 370); // More than 4 standard deviations.
            assertThat(run(job, 3, 50)).containsExactlyInAnyOrderElementsOf(sample);
            sizes.add(sample.size());
        }
        assertThat(sizes).as("whole files or groups are not kept together").anyMatch(size -> size % 10 != 0);
    }

    private List<String> run(JobDefinition job, int reducers, int splitBytes) throws Exception {
        InMemoryStorage storage = new InMemoryStorage();
        for (int file = 0; file < 100; file++) {
            storage.with("in" + file, "ok\n".repeat(30));
        }
        new LocalJob(job, storage, Files.createTempDirectory(work, "job"))
                .memory(0)
                .reducers(reducers)
                .splitBytes(splitBytes)
                .run();
        return storage.output().lines().toList();
    }

    @Test
    void equalRecordsOfEqualFiles() throws Exception {
        assertTenth((lines, sample) -> sample.apply(lines));
    }

    @Test
    void equalRecordsFromOneLine() throws Exception {
        assertTenth((lines, sample) -> sample.apply(lines.flatMap(Type.STRING, (line, out) -> {
            for (int i = 0; out.context().offset() == 0 && i < 30; i++) {
                out.emit(line);
            }
        })));
    }

    @Test
    @LongForm
    void equalRecordsAfterAJoin() throws Exception {
        assertTenth((lines, sample) ->
                sample.apply(lines.join(lines.distinct(), a -> a, b -> b).map((a, b) -> "BR")));
    }

    @Test
    void equalRecordsAfterALimit() throws Exception {
        assertTenth((lines, sample) -> sample.apply(lines.union(lines).limit(3_000)));
    }

    @Test
    void secondSampleWithTheSameSeedDrawsAgain() throws Exception {
        assertTenth(
                (lines, sample) -> sample.apply(sample.apply(lines.flatMap(line -> Collections.nCopies(10, line)))));
    }

    @Test
    void sortIsKeptOrTheJobIsRefused() {
        List<Long> numbers = LongStream.range(0, 500).boxed().toList();

        assertThat(LocalRun.of(job -> job.of(numbers)
                                .orderBy(by -> by.desc(n -> n))
                                .sample(0.2, 1)
                                .writeText())
                        .run()
                        .output())
                .hasSizeBetween(60, 140)
                .map(Long::valueOf)
                .isSortedAccordingTo(Comparator.reverseOrder());
        assertThatThrownBy(() -> LocalRun.of(job -> job.of(numbers)
                                .orderBy(by -> by.desc(n -> n))
                                .map(n -> n + 1)
                                .sample(0.2, 1)
                                .writeText())
                        .run())
                .hasMessageContaining("take the sample before you sort");
    }
}
