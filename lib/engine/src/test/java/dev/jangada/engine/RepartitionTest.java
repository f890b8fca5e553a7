package dev.jangada.engine;

import static dev.jangada.api.type.Type.LONG;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.Arguments;
import dev.jangada.api.DataSet;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.TaskContext;
import dev.jangada.planner.JobGraph;
import dev.jangada.storage.memory.InMemoryStorage;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks the number of tasks after {@code repartition}, and the records that each of them gets. */
class RepartitionTest {
    private static final String NUMBERS =
            IntStream.range(0, 200).mapToObj(n -> n + "\n").collect(Collectors.joining());

    @TempDir
    private Path work;

    /** Emits the number of records of its task. */
    private static final class TaskSize implements Operator<Object, Long> {
        private @Nullable Collector<Long> out;
        private long records;

        @Override
        public void open(TaskContext context, Collector<Long> collector) {
            out = collector;
        }

        @Override
        public void accept(Object record) {
            records++;
        }

        @Override
        public void finish() {
            Objects.requireNonNull(out).emit(records);
        }
    }

    private static DataSet<Long> sizes(DataSet<?> records, int tasks) {
        return records.repartition(tasks).transform(LONG, TaskSize::new);
    }

    private List<String> run(ProgramRunner runner, JobDefinition program) throws Exception {
        return runner.run(program, Map.of("in", NUMBERS), work).lines("");
    }

    @ParameterizedTest
    @EnumSource
    void equalRecordsOfOneTaskAreSpreadEvenly(ProgramRunner runner) throws Exception {
        assertThat(run(
                        runner,
                        job -> sizes(job.of(Collections.nCopies(22, "a")), 5).writeText()))
                .containsExactly("4", "4", "4", "5", "5");
    }

    @ParameterizedTest
    @EnumSource
    void equalRecordsOfManyTasksAreSpreadEvenly(ProgramRunner runner) throws Exception {
        assertThat(run(runner, job -> sizes(job.generate(20).map(n -> "a"), 10).writeText()))
                .isEqualTo(Collections.nCopies(10, "2"));
    }

    @ParameterizedTest
    @EnumSource
    void tasksWithoutRecordsRunToo(ProgramRunner runner) throws Exception {
        assertThat(run(runner, job -> sizes(job.of(List.of("a")), 4).writeText()))
                .containsExactly("0", "0", "0", "1");
    }

    @ParameterizedTest
    @EnumSource
    void numberOfTasksHoldsBetweenOtherShuffles(ProgramRunner runner) throws Exception {
        assertThat(run(
                        runner,
                        job -> sizes(job.readText("in").distinct(), 7).count().writeText()))
                .containsExactly("7");
        assertThat(run(
                        runner,
                        job -> sizes(sizes(job.readText("in"), 8), 2)
                                .orderBy(by -> by.asc(n -> n))
                                .writeText()))
                .containsExactly("4", "4");
    }

    @Test
    void partsDoNotDependOnMemoryOrOnTheOrderOfSegments() throws Exception {
        JobDefinition program = job -> job.readText().repartition(7).writeText();
        InMemoryStorage first = new InMemoryStorage().with("in", NUMBERS);
        InMemoryStorage second = new InMemoryStorage().with("in", NUMBERS);

        new LocalJob(program, first, work).splitBytes(100).run();
        new LocalJob(program, second, work)
                .splitBytes(100)
                .memory(0)
                .streamed(1)
                .reducers(3)
                .run();

        assertThat(first.parts()).hasSize(7).allSatisfy((name, bytes) -> {
            assertThat(new String(bytes, UTF_8).lines()).hasSizeBetween(26, 32);
            assertThat(second.parts().get(name)).isEqualTo(bytes);
        });
    }

    @Test
    void failureDoesNotShowTheAddedKey() {
        new EngineAndLocalRun(work)
                .assertFails(
                        job -> job.readText()
                                .repartition(2)
                                .map(Long::parseLong)
                                .writeText(),
                        "a function failed for a record after repartition(...)");
    }

    @Test
    void earlierSortAndInvalidNumberAreRefused() {
        assertThatThrownBy(() -> JobGraph.of(
                        job -> job.readText()
                                .orderBy(by -> by.asc(String::length))
                                .repartition(2)
                                .writeText(),
                        Arguments.none()))
                .hasMessageContainingAll("orderBy", "has no effect", "repartition");
        assertThatThrownBy(
                        () -> JobGraph.of(job -> job.readText().repartition(0).writeText(), Arguments.none()))
                .hasMessageContaining("from 1 to 100000");
    }
}
