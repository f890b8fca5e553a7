package dev.jangada.engine;

import static dev.jangada.api.Type.STRING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Keyed;
import dev.jangada.api.Shared;
import dev.jangada.api.TaskContext;
import dev.jangada.api.Utf8;
import dev.jangada.engine.ProgramRunner.Result;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A record has its location until it is grouped or joined, and has none after that, whatever plan is chosen. */
class RecordLocationTest {
    private static final List<String> LOCATED = List.of("a words 2 2", "a words 6 4", "b words 0 1", "c words 4 3");

    @TempDir
    private Path work;

    private Result run(ProgramRunner runner, JobDefinition program) throws Exception {
        return runner.run(program, Map.of("words", "b\na\nc\na\n"), work);
    }

    private static DataSet<String> words(JobBuilder job) {
        return job.readNumberedText("words").map(Utf8::toString);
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
    void locationOutlastsSharedValuesOutputsAndLoops(ProgramRunner runner) throws Exception {
        Result result = run(runner, job -> {
            DataSet<Utf8> lines = job.readNumberedText("words");
            lines.writeText("lines");
            DataSet<String> words = lines.map(Utf8::toString);
            Shared<List<String>> all = words.toList();
            Keyed<String, String> pairs = words.keyBy(word -> word);
            located(pairs.rounds(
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
    void groupedRecordHasNoLocation(ProgramRunner runner) {
        List<Function<JobBuilder, DataSet<?>>> grouped = List.of(
                job -> { // kept for a second use
                    DataSet<String> distinct = words(job).distinct();
                    distinct.toList();
                    return distinct;
                },
                job -> // joined by maps that hold the second data set
                words(job)
                        .keyBy(word -> word)
                        .join(words(job).keyBy(word -> word), String::concat)
                        .values(),
                job -> // joined where the partitions are
                words(job).count().join(words(job).count(), Long::sum).values());
        for (var records : grouped) {
            JobDefinition program = job -> records.apply(job)
                    .flatMap(
                            STRING, (record, out) -> out.emit("" + out.context().offset()))
                    .count()
                    .writeText();

            assertThatThrownBy(() -> run(runner, program)).hasMessageContaining("a key's values come from many places");
        }
    }
}
