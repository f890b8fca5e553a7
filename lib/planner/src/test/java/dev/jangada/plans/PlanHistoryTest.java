package dev.jangada.plans;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Arguments;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.Text;
import dev.jangada.api.Tsv;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.OperatorCode;
import dev.jangada.planner.PlanHistory;
import dev.jangada.planner.PlanIdentity;
import dev.jangada.planner.PlanPrinter;
import dev.jangada.planner.physical.NextStep;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.usercode.hash.JobHashes;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the steps that one program has run with another program. Only their operators can differ here. */
class PlanHistoryTest {
    private static final class Before {
        enum Size {
            SMALL,
            LARGE
        }

        record Item(Size size) {}
    }

    private static final class After {
        enum Size {
            LARGE,
            SMALL
        }

        record Item(Size size) {}
    }

    /** Returns the first change for a job that has reached its last step. All functions count as equal. */
    static Optional<PlanHistory.Change> firstChange(JobGraph before, JobGraph after) {
        PlanHistory history = PlanHistory.EMPTY;
        PlanCursor start = PlanCursor.START;
        int step = 0;
        for (Optional<PlanCursor> next = Optional.of(start); next.isPresent(); ) {
            start = next.get();
            PlanCursor at = before.resolveForPreview(start, new PlanPrinter.AssumedSize(0), branch -> 0);
            history = history.with(identity(before), at, ++step);
            next = before.step(at, String.valueOf(step)).next().map(NextStep::cursor);
        }
        assertThat(history.changes(identity(before), start, step)).isEmpty();
        return history.changes(identity(after), start, step).stream()
                .min(Comparator.comparingInt(PlanHistory.Change::step));
    }

    private static Optional<PlanHistory.Change> firstChange(JobDefinition before, JobDefinition after) {
        return firstChange(JobGraph.of(before, Arguments.none()), JobGraph.of(after, Arguments.none()));
    }

    /** An earlier release writes no hashes of files at the end, and drops those of a history that it continues. */
    @Test
    void historyOfAnEarlierReleaseOpensAndKeepsNoResults() {
        JobGraph graph = JobGraph.of(job -> job.readText().countByValue().writeText(), Arguments.none());
        PlanCursor first = graph.resolveForPreview(PlanCursor.START, new PlanPrinter.AssumedSize(0), branch -> 0);
        byte[] bytes = PlanHistory.EMPTY.with(identity(graph), first, 1).encode();
        PlanHistory earlier = PlanHistory.decode(Arrays.copyOf(bytes, bytes.length - Short.BYTES));

        PlanHistory continued =
                PlanHistory.decode(earlier.with(identity(graph), first, 1).encode());

        assertThat(PlanHistory.decode(bytes).changes(identity(graph), PlanCursor.START, 1))
                .isEmpty();
        assertThat(continued.changes(identity(graph), PlanCursor.START, 1))
                .containsExactly(new PlanHistory.Change(
                        1, false, false, "an earlier release, which compares less of the code, has run the job"));
        assertThat(continued.revised(identity(graph)).changes(identity(graph), PlanCursor.START, 1))
                .isEmpty();
    }

    private static PlanIdentity identity(JobGraph graph) {
        List<JobHashes.Result> functions = Collections.nCopies(graph.callSites().size(), JobHashes.Result.of(""));
        return new PlanIdentity(graph, new OperatorCode(Map.of(), Map.of(), functions, Optional.empty()));
    }

    private static KeyedDataSet<String, Long> counts(JobBuilder job) {
        return job.read(Text.lines()).countByValue();
    }

    @Test
    void newOperatorAffectsOnlyItsOwnStep() {
        assertThat(firstChange(
                        job -> counts(job).values().countByValue().writeText(),
                        job -> counts(job)
                                .values()
                                .countByValue()
                                .filter((count, words) -> true)
                                .writeText()))
                .hasValueSatisfying(change -> {
                    assertThat(change.step()).isEqualTo(2);
                    assertThat(change.isOfReduces()).isTrue();
                    assertThat(change.reason()).contains("the operator filter");
                });
    }

    @Test
    void newOperatorBeforeTheFirstShuffleAffectsEverything() {
        assertThat(firstChange(
                        job -> counts(job).writeText(),
                        job -> job.read(Text.lines())
                                .filter(line -> true)
                                .countByValue()
                                .writeText()))
                .hasValueSatisfying(change -> {
                    assertThat(change.step()).isOne();
                    assertThat(change.isOfReduces()).isFalse();
                });
    }

    static Stream<List<JobDefinition>> incompatiblePrograms() {
        return Stream.of(
                List.of(
                        job -> job.read(Text.utf8()).sample(0.5, 1).writeText(),
                        job -> job.read(Text.utf8()).sample(1, 1).writeText()),
                List.of(
                        job -> job.read(Text.utf8()).sample(0.5, 1).writeText(),
                        job -> job.read(Text.utf8()).sample(0.5, 2).writeText()),
                List.of(
                        job -> job.of(List.of("old")).writeText(),
                        job -> job.of(List.of("new")).writeText()),
                List.of(
                        job -> job.generate(1)
                                .semiJoin(job.generate(2), left -> left, right -> right)
                                .writeText(),
                        job -> job.generate(1)
                                .antiJoin(job.generate(2), left -> left, right -> right)
                                .writeText()),
                List.of(
                        job -> job.read(Tsv.of(Before.Item.class))
                                .orderBy(by -> by.asc(item -> 1))
                                .writeText(),
                        job -> job.read(Tsv.of(After.Item.class))
                                .orderBy(by -> by.asc(item -> 1))
                                .writeText()),
                List.of(
                        job -> job.read(Text.utf8())
                                .orderBy(by -> by.asc(line -> 1))
                                .writeText(),
                        job -> job.read(Text.utf8())
                                .orderBy(by -> by.desc(line -> 1))
                                .writeText()),
                List.of(
                        job -> counts(job).reduce(Long::sum).writeText(),
                        job -> counts(job)
                                .partitionBy((key, count) -> 0)
                                .reduce(Long::sum)
                                .writeText()));
    }

    @ParameterizedTest
    @MethodSource("incompatiblePrograms")
    void otherParametersTypesAndPartitionsCannotBeKept(List<JobDefinition> programs) {
        assertThat(firstChange(programs.get(0), programs.get(1)))
                .hasValueSatisfying(
                        change -> assertThat(change.isIncompatible()).isTrue());
    }
}
