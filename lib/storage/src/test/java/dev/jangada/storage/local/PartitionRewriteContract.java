package dev.jangada.storage.local;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartFiles;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.PartWriter;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.routing.Storages;
import dev.jangada.storage.table.Tables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows what a program that reads a whole table finds while one of its directories is replaced. */
public abstract class PartitionRewriteContract {

    static final List<String> OLD = List.of("old BR", "old rejected", "old top");
    static final List<String> NEW = List.of("new BR", "new rejected", "new top");

    Path directory;
    Path table;
    private int jobs;

    /** The parts that the last job wrote. */
    private List<PartSummary> committed = List.of();

    @BeforeEach
    void chooseTable(@TempDir Path temporary) throws IOException {
        directory = directory(temporary);
        table = directory.resolve("table");
    }

    /** Returns an empty directory that will hold the table. */
    protected abstract Path directory(Path onThisMachine) throws IOException;

    @ParameterizedTest
    @ValueSource(strings = {"day=2026-01-05", "y=2026/m=1", "2026-01-05", "2026/01/05", "y=2026/eu"})
    void tableHasNoFileOfAJobThatRewritesAPartition(String partition) throws IOException {
        Path output = table.resolve(partition);
        publish(output, "old");
        List<List<String>> seen = new ArrayList<>();

        rewrite(output, next(), "new", step -> seen.add(contents(".*")));

        assertThat(seen).containsOnly(OLD, List.of(), NEW);
        assertClean(output, NEW);
    }

    @Test
    void patternsWithAnExtensionNeverMatchOldAndNewRowsInAnyTable() throws IOException {
        Path output = table.resolve("europe");
        publish(output, "old");
        List<List<String>> seen = new ArrayList<>();

        rewrite(output, next(), "new", step -> seen.add(contents(".*\\.json.*")));

        assertThat(seen).containsOnly(OLD, List.of(), NEW);
        assertClean(output, NEW);
    }

    @ParameterizedTest
    @ValueSource(strings = {"day=1", "europe"})
    void nextJobRestoresOrCleansAfterAKillAtAnyStep(String partition) throws IOException {
        Path output = table.resolve(partition);
        boolean wasKilled = true;
        for (int step = 0; wasKilled; step++) {
            publish(output, "old");
            JobIdentity job = new JobIdentity("embedded", "embedded", next().job());
            ProcessLocks.clusterStarted(job.cluster());
            try {
                wasKilled = isKilled(output, job, step);
            } finally {
                ProcessLocks.clusterEnded(job.cluster());
            }
            boolean isPublished =
                    OverwriteCheck.publisher(output).filter(job::equals).isPresent();

            OutputArea later = area(output, new JobIdentity("embedded", "embedded", next().job()));
            later.prepare(true);
            later.abort();

            assertClean(output, isPublished ? NEW : OLD);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"day=1", "europe"})
    void secondPublisherFinishesAfterACrashOrDuringAPauseAtAnyStep(String partition) throws IOException {
        Path output = table.resolve(partition);
        boolean wasKilled = true;
        for (int step = 0; wasKilled; step++) {
            publish(output, "old");
            JobIdentity crashed = next();
            wasKilled = isKilled(output, crashed, step);
            publishAgain(output, crashed);
            assertClean(output, NEW);

            JobIdentity paused = next();
            int pause = step;
            rewrite(output, paused, "new", passed -> {
                if (passed == pause) {
                    publishAgain(output, paused);
                }
            });
            assertClean(output, NEW);
        }
    }

    /** The second publisher stops after it has unmasked the parts that the first one still looks for. */
    @Test
    void pausedPublisherFinishesWhatAnotherHasHalfDone() throws IOException {
        Path output = table.resolve("europe");
        publish(output, "old");
        JobIdentity job = next();
        OutputArea second = new LocalOutputArea(OutputLayout.of(output, output.toString(), job), step -> {
            if (step == PublishStep.NEW_UNMASKED) {
                throw new Kill();
            }
        });

        rewrite(output, job, "new", step -> {
            if (step == 1) {
                assertThatThrownBy(() -> second.publish(manifest(job))).isInstanceOf(Kill.class);
            }
        });

        assertClean(output, NEW);
    }

    @Test
    void tableIsNotEmptyForOtherJobsWhileItsFirstPartitionIsWritten() throws IOException {
        area(table.resolve("day=1"), next()).prepare(false);

        assertThatThrownBy(() -> area(table, next()).prepare(true)).hasMessageContaining("exists, and it holds");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stagingDirectoryOfTheFirstFormatIsPublishedOrRestored(boolean goesOn) throws IOException {
        Path output = table.resolve("day=1");
        publish(output, "old");
        JobIdentity job = next();
        OutputLayout layout = OutputLayout.of(output, output.toString(), job);
        Path staging = Files.createDirectory(layout.entry());
        StagingOwner.of(layout).write(staging.resolve("owner.json"));
        for (String name : List.of("attempts", "final", "replaced")) {
            Files.createDirectory(staging.resolve(name));
        }
        write(area(output, job), "new");
        Files.move(staging.resolve("attempts/part-r-00000.json.1"), staging.resolve("final/part-r-00000.json"));
        Files.move(output, staging.resolve("replaced/old"));

        if (goesOn) {
            publishAgain(output, job);
        } else {
            assertThatThrownBy(() -> area(output, next()).prepare(false)).hasMessageContaining("give --overwrite");
        }

        assertClean(output, goesOn ? NEW : OLD);
    }

    private static final class Kill extends Error {
        private static final long serialVersionUID = 1L;
    }

    boolean isKilled(Path output, JobIdentity job, int last) throws IOException {
        try {
            rewrite(output, job, "new", step -> {
                if (step == last) {
                    throw new Kill();
                }
            });
            return false;
        } catch (Kill e) {
            return true;
        }
    }

    JobIdentity next() {
        return new JobIdentity("c", "life", "job-" + ++jobs);
    }

    static OutputArea area(Path output, JobIdentity job) throws StorageException {
        return Storages.byPath().output(output.toString(), job);
    }

    void publish(Path output, String text) throws IOException {
        rewrite(output, next(), text, step -> {});
    }

    private void publishAgain(Path output, JobIdentity job) {
        try {
            area(output, job).publish(manifest(job));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Calls {@code after} with 0 once the parts are written, and with the next number after each step. */
    void rewrite(Path output, JobIdentity job, String text, IntConsumer after) throws IOException {
        int[] steps = {0};
        OutputArea area =
                new LocalOutputArea(OutputLayout.of(output, output.toString(), job), step -> after.accept(++steps[0]));
        area.prepare(true);
        write(area, text);
        after.accept(0);
        area.publish(manifest(job));
    }

    private Manifest manifest(JobIdentity job) {
        return new Manifest(job, "test", committed);
    }

    private void write(OutputArea area, String text) throws IOException {
        try (PartWriter top = area.createPart("part-r-00000.json", 1);
                PartFiles files = area.createFiles("part-r-00001", 1)) {
            byte[] bytes = (text + " top").getBytes(UTF_8);
            top.write(bytes, 0, bytes.length);
            bytes = (text + " BR").getBytes(UTF_8);
            files.append("country=BR", ".json.gz", 1, bytes, bytes.length);
            bytes = (text + " rejected").getBytes(UTF_8);
            files.append("_rejects", ".json", 1, bytes, bytes.length);
            committed = List.of(top.commit(1), files.commit());
        }
    }

    /** Returns the contents of the table's files with matching names. Like Polars, it skips only empty files. */
    List<String> contents(String names) {
        List<String> contents = new ArrayList<>();
        try (Stream<Path> paths = Files.walk(table)) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                if (file.getFileName().toString().matches(names) && Files.size(file) > 0) {
                    contents.add(Files.readString(file));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return contents.stream().sorted().toList();
    }

    void assertClean(Path output, List<String> rows) throws IOException {
        assertThat(contents(".*")).isEqualTo(rows);
        assertThat(new Tables(Storages.byPath()).verify(output.toString()).damages())
                .isEmpty();
        try (Stream<Path> paths = Files.walk(directory)) {
            assertThat(paths).noneMatch(path -> path.getFileName().toString().contains(".jangada-"));
        }
    }
}
