package dev.jangada.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Arguments;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.Text;
import dev.jangada.api.annotation.Check;
import dev.jangada.api.annotation.SuppressCheck;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.PlanPrinter;
import dev.jangada.storage.memory.InMemoryStorage;
import dev.jangada.testing.LocalRun;
import dev.jangada.testsupport.Slow;
import dev.jangada.testsupport.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A join in the reduce tasks of a grouping gives the records of {@code LocalRun}, for every kind of grouping. */
class ReduceSideJoinTest {
    private static final String INPUT =
            IntStream.range(0, 600).mapToObj(i -> i * i % 1009 + "\n").collect(Collectors.joining());

    private static final List<UnaryOperator<KeyedDataSet<Long, Long>>> GROUPINGS = List.of(
            KeyedDataSet::sum,
            KeyedDataSet::first,
            KeyedDataSet::sortWithinPartitions,
            pairs -> pairs.mapValues(n -> n / 3.0).sum().mapValues(Double::longValue),
            pairs -> pairs.reduce(Math::max).filter((key, n) -> n % 3 != 0).mapValues(n -> n + 1),
            pairs -> pairs.mapGroups((key, values) -> values.iterator().next()),
            pairs -> pairs.mapGroups((key, values) -> key));

    private static final List<
                    BiFunction<KeyedDataSet<Long, Long>, KeyedDataSet<Long, Long>, KeyedDataSet<Long, String>>>
            JOINS = List.of(
                    (left, right) -> left.join(right).map((a, b) -> a + "," + b),
                    (left, right) -> left.leftJoin(right).map((a, b) -> a + "," + b),
                    (left, right) ->
                            left.join(right).flatMap((a, b) -> (a + b) % 3 == 0 ? List.of("" + a, "" + b) : List.of()));

    @TempDir
    private Path work;

    private static KeyedDataSet<Long, Long> numbers(JobBuilder job, int modulus, int offset) {
        return job.read(Text.utf8())
                .map(line -> Long.parseLong(line.toString()))
                .keyBy(n -> n % modulus + offset);
    }

    private void check(JobDefinition definition, String plan, long seed) throws Exception {
        assertThat(PlanPrinter.print(JobGraph.of(definition, Arguments.none()), PlanPrinter.BuildSide.SMALL))
                .contains(plan);
        InMemoryStorage storage = new InMemoryStorage().with("in", INPUT);
        new LocalJob(definition, storage, Files.createTempDirectory(work, "job"))
                .reducers(6)
                .splitBytes(1_000)
                .adaptive(seed)
                .run();
        assertThat(storage.output().lines())
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(
                        LocalRun.of(definition).file("in", INPUT).run().output());
    }

    @Test
    @Slow
    void eitherSideCanComeFromTheReduceTasks() throws Exception {
        long seed = 0;
        for (var grouping : GROUPINGS) {
            var one = JOINS.get(GROUPINGS.indexOf(grouping) % JOINS.size());
            for (var join : Tier.isLongForm() ? JOINS : List.of(one)) {
                check(
                        job -> join.apply(numbers(job, 40, 0).top(2), grouping.apply(numbers(job, 50, 10)))
                                .writeText(),
                        "merge-join(left: step 1)",
                        seed++);
                check(
                        job -> {
                            KeyedDataSet<Long, Long> right = numbers(job, 40, 0).sum();
                            var all = right.broadcastMap(); // A side with a second consumer is stored.
                            join.apply(grouping.apply(numbers(job, 50, 10)), right)
                                    .mapValues(text -> text + all.get().size())
                                    .writeText();
                        },
                        "merge-join(right: step 1)",
                        seed++);
            }
        }
    }

    @Test
    void resultCanFeedAnotherGroupingOrJoin() throws Exception {
        check(
                job -> numbers(job, 40, 0)
                        .sum()
                        .join(numbers(job, 50, 10).count())
                        .map(Long::sum)
                        .values()
                        .keyBy(n -> n % 7)
                        .join(numbers(job, 5, 0))
                        .map(Long::sum)
                        .sum()
                        .writeText(),
                "merge-join(left: step 1)",
                1);
    }

    @Test
    void loopHasOneStepForEachIteration() throws Exception {
        JobDefinition loop = job -> numbers(job, 40, 0)
                .sum()
                .iterate(
                        3,
                        (state, round) -> state.leftJoin(
                                        state.values().keyBy(n -> n % 50).count())
                                .map((old, count) -> old + count.orElse(0L)))
                .writeText();
        check(loop, "merge-join(left: step 1)", 2);

        LocalJob job = new LocalJob(loop, new InMemoryStorage().with("in", INPUT), work);
        job.run();
        assertThat(job.steps()).as("the sum, three iterations and the output").isEqualTo(5);
    }

    record Seen(List<Long> numbers) {}

    @Test
    @SuppressCheck(Check.STATE) // The function changes a value that it has already returned.
    void valuesAreCopiedBeforeTheyAreHeld() throws Exception {
        InMemoryStorage storage = new InMemoryStorage().with("in", "1\n3\n");
        JobDefinition definition = job -> {
            KeyedDataSet<Long, Long> left = numbers(job, 2, 0).count();
            List<Long> shared = new ArrayList<>();
            left.join(numbers(job, 2, 0).sortWithinPartitions().mapValues(n -> {
                        shared.add(n);
                        return new Seen(shared);
                    }))
                    .map((count, seen) -> seen.numbers().size())
                    .values()
                    .writeText();
        };
        new LocalJob(definition, storage, work).run();
        assertThat(storage.output().lines()).containsExactly("1", "2");
    }
}
