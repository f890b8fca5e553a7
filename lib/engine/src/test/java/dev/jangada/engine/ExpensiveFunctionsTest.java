package dev.jangada.engine;

import static dev.jangada.api.type.Type.STRING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Resources;
import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.TaskContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Counts the calls of a job's functions in a field, because samples and checks do not add to the job's counters. */
class ExpensiveFunctionsTest {
    private static final int RECORDS = 20;
    private static final String INPUT =
            IntStream.range(0, RECORDS).mapToObj(n -> n + "\n").collect(Collectors.joining());

    private static int calls;

    @TempDir
    private Path work;

    private static <T> T paid(T result) {
        calls++;
        return result;
    }

    private static final class PaidOperator implements Operator<String, String> {
        private @Nullable Collector<String> out;

        @Override
        public void open(TaskContext context, Collector<String> collector) {
            out = collector;
        }

        @Override
        public void accept(String record) {
            Objects.requireNonNull(out).emit(paid(record));
        }
    }

    /** A plan, and the number of calls that it needs. */
    private record Shape(String name, int calls, BiConsumer<JobBuilder, DataSet<String>> plan) {}

    private static void sort(DataSet<String> lines) {
        lines.orderBy(by -> by.asc(String::length)).writeText();
    }

    private static Stream<Shape> shapes() {
        return Stream.concat(sorts(), others());
    }

    private static Stream<Shape> sorts() {
        return Stream.of(
                new Shape("map and sort", RECORDS, (job, lines) -> sort(lines.map(line -> paid(line)))),
                new Shape(
                        "operator and sort", RECORDS, (job, lines) -> sort(lines.transform(STRING, PaidOperator::new))),
                new Shape(
                        "sort key",
                        RECORDS,
                        (job, lines) ->
                                lines.orderBy(by -> by.asc(line -> paid(line))).writeText()),
                new Shape(
                        "between shuffles",
                        RECORDS,
                        (job, lines) -> sort(lines.distinct().map(line -> paid(line)))),
                new Shape(
                        "repartition",
                        RECORDS,
                        (job, lines) -> sort(lines.repartition(4).map(line -> paid(line)))),
                new Shape(
                        "union",
                        2 * RECORDS,
                        (job, lines) -> sort(lines.union(lines).map(line -> paid(line)))),
                new Shape(
                        "sortByKey",
                        RECORDS,
                        (job, lines) ->
                                lines.keyBy(line -> paid(line)).sortByKey().writeText()),
                new Shape(
                        "ranges and sorted values",
                        RECORDS,
                        (job, lines) -> lines.keyBy(String::length)
                                .partitionByRange()
                                .sortValuesBy(line -> paid(line))
                                .writeText()));
    }

    private static Stream<Shape> others() {
        return Stream.of(
                new Shape(
                        "join",
                        3 * RECORDS,
                        (job, lines) -> sort(lines.join(job.readText("in"), line -> paid(line), line -> paid(line))
                                .map((left, right) -> paid(left)))),
                new Shape(
                        "loop",
                        2 * RECORDS,
                        (job, lines) -> lines.iterate(
                                        2,
                                        (all, round) ->
                                                all.map(line -> paid(line)).orderBy(by -> by.asc(String::length)))
                                .writeText()),
                new Shape("rejects", RECORDS, (job, lines) -> {
                    DataSet<String> answers = lines.map(line -> paid(line));
                    answers.filter(String::isEmpty).writeText("_rejects");
                    sort(answers);
                }),
                new Shape(
                        "check of merges",
                        RECORDS - 1,
                        (job, lines) -> lines.map(Long::parseLong)
                                .keyBy(n -> 0L)
                                .reduce((a, b) -> paid(a + b))
                                .writeText()),
                new Shape("check of state", RECORDS, (job, lines) -> {
                    List<String> log = new ArrayList<>();
                    lines.filter(line -> paid(log.add(line))).writeText();
                }));
    }

    private int count(ProgramRunner runner, JobDefinition program) throws Exception {
        calls = 0;
        runner.run(program, Map.of("in", INPUT), work);
        return calls;
    }

    @ParameterizedTest
    @EnumSource(names = "LOCAL_RUN", mode = EnumSource.Mode.EXCLUDE)
    void eachRecordPassesEachFunctionOnce(ProgramRunner runner) throws Exception {
        for (Shape shape : shapes().toList()) {
            JobDefinition program = job -> shape.plan().accept(job.expensiveFunctions(), job.readText("in"));

            assertThat(count(runner, program)).as(shape.name()).isEqualTo(shape.calls());
        }
    }

    @Test
    void resourcesSpareOnlyTheFunctionsBeforeThem() throws Exception {
        Resources resources = Resources.NONE.memory(1 << 20);
        assertThat(count(ProgramRunner.MANY_TASKS, job -> {
                    List<String> log = new ArrayList<>();
                    job.readText("in")
                            .filter(line -> paid(log.add(line)))
                            .withResources(resources)
                            .writeText();
                }))
                .isEqualTo(RECORDS);
        assertRefused((job, seen) -> job.readText("in")
                .map(String::trim)
                .withResources(resources)
                .filter(line -> paid(seen.add(line)))
                .writeText());
    }

    @Test
    void cacheSparesNoFunction() {
        assertRefused((job, seen) ->
                job.readText("in").filter(line -> paid(seen.add(line))).cache().writeText());
    }

    @Test
    void expensiveFunctionWithoutEffectsIsChecked() {
        assertRefused((job, seen) ->
                job.expensiveFunctions().readText("in").filter(seen::add).writeText());
    }

    private void assertRefused(BiConsumer<JobBuilder, Set<String>> program) {
        assertThatThrownBy(() -> count(ProgramRunner.MANY_TASKS, job -> program.accept(job, new HashSet<>())))
                .hasMessageContaining("(Check.STATE)");
    }

    @Test
    void otherJobsCallFunctionsForASample() throws Exception {
        assertThat(count(
                        ProgramRunner.MANY_TASKS, job -> sort(job.readText("in").map(line -> paid(line)))))
                .isGreaterThan(RECORDS);
    }
}
