package dev.jangada.engine;

import static dev.jangada.api.type.Type.STRING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.Broadcast;
import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.Text;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.text.Utf8;
import dev.jangada.engine.ProgramRunner.Result;
import dev.jangada.storage.memory.InMemoryStorage;
import dev.jangada.testing.LocalRun;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that, for every plan, a record has its input location until it is grouped or joined and none afterwards. */
class RecordLocationTest {
    private static final List<String> LOCATED = List.of("a words 2 2", "a words 6 4", "b words 0 1", "c words 4 3");

    @TempDir
    private Path work;

    private Result run(ProgramRunner runner, JobDefinition program) throws Exception {
        return runner.run(program, Map.of("words", "b\na\nc\na\n"), work);
    }

    private static DataSet<String> words(JobBuilder job) {
        return job.read(Text.numberedUtf8(), "words").map(Utf8::toString);
    }

    private static DataSet<String> located(DataSet<?> records) {
        return records.flatMap(STRING, (record, out) -> {
            TaskContext at = out.context();
            out.emit(record + " " + at.file() + " " + at.offset() + " " + at.lineNumber());
        });
    }

    @ParameterizedTest
    @EnumSource
    void secondUseOfADataSetChangesNoLocation(ProgramRunner runner) throws Exception {
        Result result = run(runner, job -> {
            DataSet<String> words = words(job);
            located(words).writeText("places");
            words.distinct().writeText("distinct");
        });

        assertThat(result.lines("places")).isEqualTo(LOCATED);
    }

    @ParameterizedTest
    @EnumSource
    void locationSurvivesBroadcastsOutputsAndLoops(ProgramRunner runner) throws Exception {
        Result result = run(runner, job -> {
            DataSet<Utf8> lines = job.read(Text.numberedUtf8(), "words");
            lines.writeText("lines");
            DataSet<String> words = lines.map(Utf8::toString);
            Broadcast<List<String>> all = words.broadcastList();
            KeyedDataSet<String, String> pairs = words.keyBy(word -> word);
            located(pairs.iterate(
                                    2,
                                    (now, round) ->
                                            now.filter((word, same) -> all.get().contains(word)))
                            .values())
                    .writeText("places");
        });

        assertThat(result.lines("places")).isEqualTo(LOCATED);
    }

    @ParameterizedTest
    @EnumSource
    void failureNamesTheLocationAfterASecondUse(ProgramRunner runner) {
        JobDefinition program = job -> {
            DataSet<String> words = words(job);
            words.map(word -> 1 / (word.charAt(0) - 'c')).writeText("quotients");
            words.distinct().writeText("distinct");
        };

        assertThatThrownBy(() -> run(runner, program))
                .hasMessageStartingWith("the map function failed at file words, byte offset 4, line 3: ");
    }

    @Test
    void locationsOfSeveralFilesInOneTaskStayApart() throws Exception {
        InMemoryStorage storage = new InMemoryStorage()
                .with("first", "x".repeat(70_000) + "\ny\n")
                .with("second", "z\n");
        JobDefinition program = job -> {
            DataSet<Integer> lengths = job.read(Text.numberedUtf8()).map(Utf8::length);
            lengths.broadcastList();
            located(lengths).writeText();
        };

        new LocalJob(program, storage, work).run();

        assertThat(storage.output().lines()).containsExactly("70000 first 0 1", "1 first 70001 2", "1 second 0 1");
    }

    @Test
    void keyOfALoadedObjectIsItsFileInALocalRun() {
        LocalRun run = LocalRun.of(job -> job.load("users", String.class, Long.class)
                .values()
                .flatMap(STRING, (n, out) -> out.emit(out.context().file() + n))
                .writeText());

        assertThat(run.data("users", Map.of("ana", 1L)).run().output()).containsExactly("ana1");
    }

    @ParameterizedTest
    @EnumSource
    void groupedRecordHasNoLocation(ProgramRunner runner) {
        List<Function<JobBuilder, DataSet<?>>> grouped = List.of(
                job -> { // Materialized for a second consumer.
                    DataSet<String> distinct = words(job).distinct();
                    distinct.broadcastList();
                    return distinct;
                },
                job -> // Broadcast join.
                words(job)
                        .keyBy(word -> word)
                        .join(words(job).keyBy(word -> word))
                        .map(String::concat)
                        .values(),
                job -> // Merge join.
                words(job)
                        .countByValue()
                        .join(words(job).countByValue())
                        .map(Long::sum)
                        .values());
        for (var records : grouped) {
            JobDefinition program = job -> records.apply(job)
                    .flatMap(
                            STRING, (record, out) -> out.emit("" + out.context().offset()))
                    .countByValue()
                    .writeText();

            assertThatThrownBy(() -> run(runner, program)).hasMessageContaining("is not available after a grouping");
        }
    }
}
