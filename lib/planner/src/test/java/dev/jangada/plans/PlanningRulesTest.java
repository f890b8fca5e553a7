package dev.jangada.plans;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Arguments;
import dev.jangada.api.Broadcast;
import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.Text;
import dev.jangada.api.function.TextSearch;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.PlanPrinter;
import dev.jangada.planner.PlanPrinter.BuildSide;
import dev.jangada.planner.graph.ShuffledSide;
import dev.jangada.planner.graph.StepResults;
import dev.jangada.planner.physical.NextStep;
import dev.jangada.planner.physical.PlanCursor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Golden tests for the rules of the planner: each test has a job and its steps. {@code docs/internals/planner.md}
 * explains the notation.
 *
 * <p>This class is outside the planner's package, because call sites skip the stack frames of that package.
 */
class PlanningRulesTest {

    private static DataSet<String> lines(JobBuilder job, String input) {
        return job.read(Text.utf8(), input).map(Utf8::toString);
    }

    private static KeyedDataSet<String, Long> pairs(JobBuilder job, String input) {
        return job.read(Text.utf8(), input)
                .flatMapToPairs(Type.STRING, Type.LONG, (line, out) -> out.emit(line.toString(), line.length()));
    }

    private static void joinAndCount(JobBuilder job) {
        pairs(job, "a")
                .join(pairs(job, "b"))
                .map(Long::sum)
                .values()
                .countByValue()
                .writeText();
    }

    private static String plan(JobDefinition definition) {
        return plan(definition, BuildSide.SMALL);
    }

    private static String plan(JobDefinition definition, BuildSide buildSide) {
        return PlanPrinter.print(JobGraph.of(definition, Arguments.none()), buildSide);
    }

    private static final class EmptyResults implements StepResults {
        @Override
        public List<Object> read(String step, ElementTypes types) {
            return List.of();
        }

        @Override
        public long storedBytes(ShuffledSide side) {
            return 0;
        }
    }

    /** Prints every iteration, and passes the cursor from step to step in encoded form, as a cluster does. */
    private static String allIterations(JobDefinition definition) {
        JobGraph graph = JobGraph.of(definition, Arguments.none());
        StringBuilder text = new StringBuilder();
        Optional<PlanCursor> next = Optional.of(PlanCursor.START);
        for (int step = 1; next.isPresent(); step++) {
            PlanCursor cursor =
                    graph.resolve(PlanCursor.decode(next.get().encode()), Map.of(), new EmptyResults(), branch -> 0);
            text.append(PlanPrinter.printStep(graph, cursor, String.valueOf(step)));
            next = graph.step(cursor, String.valueOf(step)).next().map(NextStep::cursor);
        }
        return text.toString();
    }

    @Test
    void mapOnlyJobIsOneStepWithoutAShuffle() {
        JobDefinition definition = job -> job.read(Text.utf8())
                .filter(line -> line.length() > 0)
                .map(Utf8::toString)
                .writeText();
        assertThat(plan(definition)).isEqualTo("""
                step 1: writeText
                  map      files text > filter > map
                  write    directory lines
                """);
    }

    @Test
    void substringFilterIsPushedIntoTheReader() {
        JobDefinition definition =
                job -> job.read(Text.utf8()).filter(TextSearch.of("error")).writeText();
        assertThat(plan(definition)).isEqualTo("""
                step 1: writeText
                  map      files text with substring search > filter
                  write    directory lines
                """);
    }

    @Test
    void pairFunctionEmitsDirectlyIntoTheShuffle() {
        JobDefinition definition = job -> job.read(Text.utf8())
                .flatMapToPairs(Type.TEXT, Type.LONG, (line, out) -> out.emit(line, 1))
                .sum()
                .writeText();
        assertThat(plan(definition)).isEqualTo("""
                step 1: sum
                  map      files text > emit
                  shuffle  hash of (TEXT, [sum])
                  reduce   aggregate
                  write    directory lines
                """);
    }

    @Test
    void transformsAreFusedAroundAShuffle() {
        JobDefinition definition = job -> lines(job, "a")
                .filter(word -> !word.isEmpty())
                .countByValue()
                .filter((word, n) -> n > 1)
                .mapValues(n -> n * 2)
                .writeText();
        assertThat(plan(definition)).isEqualTo("""
                step 1: countByValue a
                  map      files text [a] > map > filter > emit
                  shuffle  hash of (STRING, [count])
                  reduce   aggregate > filter > map-values
                  write    directory lines
                """);
    }

    @Test
    void keysAreWrittenWithoutDecoding() {
        JobDefinition definition = job -> lines(job, "a").distinct().writeText();
        assertThat(plan(definition)).isEqualTo("""
                step 1: distinct a
                  map      files text [a] > map > emit
                  shuffle  hash of (STRING, [count])
                  reduce   aggregate
                  write    directory keys
                """);
    }

    @Test
    void mergeFunctionIsAlsoTheCombiner() {
        JobDefinition definition = job -> pairs(job, "a").reduce(Long::sum).writeText();
        assertThat(plan(definition)).isEqualTo("""
                step 1: reduce a
                  map      files text [a] > emit
                  shuffle  hash of (STRING, [reduce])
                  reduce   aggregate
                  write    directory lines
                """);
    }

    @Test
    void unionBecomesOneBranchForEachSource() {
        JobDefinition definition =
                job -> lines(job, "a").union(lines(job, "b")).countByValue().writeText();
        assertThat(plan(definition)).isEqualTo("""
                step 1: countByValue
                  map      files text [a] > map > emit
                  map      files text [b] > map > emit
                  shuffle  hash of (STRING, [count])
                  reduce   aggregate
                  write    directory lines
                """);
    }

    @Test
    void secondGroupingHasNoMapTasks() {
        JobDefinition definition =
                job -> lines(job, "a").countByValue().values().countByValue().writeText();
        assertThat(plan(definition)).isEqualTo("""
                step 1: countByValue a
                  map      files text [a] > map > emit
                  shuffle  hash of (STRING, [count])
                  reduce   aggregate > values > to-pairs
                  write    shuffle output, hash of (LONG, [count])
                step 2: countByValue
                  merge    shuffle output of step 1
                  shuffle  hash of (LONG, [count])
                  reduce   aggregate
                  write    directory lines
                """);
    }

    @Test
    void globalSortUsesRangePartitioning() {
        JobDefinition definition =
                job -> lines(job, "a").orderBy(by -> by.asc(String::length)).writeText();
        assertThat(plan(definition)).isEqualTo("""
                step 1: orderBy a
                  map      files text [a] > map > map > emit
                  shuffle  range of (sorted STRING, TEXT)
                  reduce   function
                  write    directory values
                """);
    }

    @Test
    void sortAfterAGroupingMaterializesItsInputForSampling() {
        JobDefinition definition = job -> lines(job, "a")
                .countByValue()
                .values()
                .orderBy(by -> by.asc(n -> -n))
                .writeText();
        assertThat(plan(definition)).isEqualTo("""
                step 1: countByValue a
                  map      files text [a] > map > emit
                  shuffle  hash of (STRING, [count])
                  reduce   aggregate
                  write    materialized (STRING, LONG)
                step 2: orderBy
                  map      step 1 > values > map > emit
                  shuffle  range of (sorted LONG, TEXT)
                  reduce   function
                  write    directory values
                """);
    }

    @Test
    void sortedValuesUseASecondarySort() {
        JobDefinition definition =
                job -> pairs(job, "a").sortValuesBy(n -> -n).first().writeText();
        assertThat(plan(definition)).isEqualTo("""
                step 1: first a
                  map      files text [a] > to-pairs > map > emit
                  shuffle  hash of (STRING, LONG), secondary sort, combiner
                  reduce   function
                  write    directory lines
                """);
    }

    @Test
    void userPartitionerAddsAShuffle() {
        JobDefinition definition =
                job -> pairs(job, "a").partitionBy((word, partitions) -> 0).writeText();
        assertThat(plan(definition)).isEqualTo("""
                step 1: writeText a
                  map      files text [a] > emit
                  shuffle  partitioner of (STRING, LONG)
                  reduce   identity
                  write    directory lines
                """);
    }

    @Test
    void globalTopUsesASinglePartition() {
        JobDefinition definition = job ->
                lines(job, "a").orderBy(by -> by.desc(String::length)).limit(3).writeText();
        assertThat(plan(definition)).isEqualTo("""
                step 1: limit a
                  map      files text [a] > map > map > to-pairs > emit
                  shuffle  single-partition of (LONG, [top])
                  reduce   aggregate
                  write    directory values
                """);
    }

    @Test
    void joinThatIsWrittenIsAShuffleJoin() {
        JobDefinition definition =
                job -> pairs(job, "a").join(pairs(job, "b")).map(Long::sum).writeText();
        assertThat(plan(definition)).isEqualTo("""
                step 1: join a with b
                  map      files text [a] > to-pairs > emit
                  map      files text [b] > to-pairs > emit
                  shuffle  hash of (STRING, LONG or LONG)
                  reduce   join
                  write    directory lines
                """);
    }

    @Test
    void joinBeforeAGroupingBroadcastsASmallBuildSide() {
        JobDefinition definition = PlanningRulesTest::joinAndCount;
        assertThat(plan(definition)).isEqualTo("""
                step 1: flatMapToPairs b
                  map      files text [b] > to-pairs
                  write    shuffle output, hash of (STRING, LONG or LONG)
                step 2: countByValue a
                  build    step 1
                  map      files text [a] > to-pairs > broadcast-join > values > emit
                  shuffle  hash of (LONG, [count])
                  reduce   aggregate
                  write    directory lines
                """);
    }

    @Test
    void sideThatIsTooLargeToBroadcastFiltersTheOther() {
        JobDefinition definition = PlanningRulesTest::joinAndCount;
        assertThat(plan(definition, BuildSide.MEDIUM)).isEqualTo("""
                step 1: flatMapToPairs b
                  map      files text [b] > to-pairs
                  write    shuffle output, hash of (STRING, LONG or LONG)
                step 2: join a with b
                  map      files text [a] > to-pairs > bloom-filter > emit
                  merge    shuffle output of step 1
                  shuffle  hash of (STRING, LONG or LONG)
                  reduce   join > values > to-pairs
                  write    shuffle output, hash of (LONG, [count])
                step 3: countByValue a
                  merge    shuffle output of step 2
                  shuffle  hash of (LONG, [count])
                  reduce   aggregate
                  write    directory lines
                """);
    }

    @Test
    void largeSideIsReadWithoutPartitioningItAgain() {
        JobDefinition definition = PlanningRulesTest::joinAndCount;
        assertThat(plan(definition, BuildSide.LARGE)).isEqualTo("""
                step 1: flatMapToPairs b
                  map      files text [b] > to-pairs
                  write    shuffle output, hash of (STRING, LONG or LONG)
                step 2: join a with b
                  map      files text [a] > to-pairs > emit
                  merge    shuffle output of step 1
                  shuffle  hash of (STRING, LONG or LONG)
                  reduce   join > values > to-pairs
                  write    shuffle output, hash of (LONG, [count])
                step 3: countByValue a
                  merge    shuffle output of step 2
                  shuffle  hash of (LONG, [count])
                  reduce   aggregate
                  write    directory lines
                """);
    }

    @Test
    void leftJoinCanBeBroadcast() {
        JobDefinition definition = job -> pairs(job, "a")
                .leftJoin(pairs(job, "b"))
                .map((left, right) -> right.orElse(left))
                .values()
                .countByValue()
                .writeText();
        assertThat(plan(definition)).isEqualTo("""
                step 1: flatMapToPairs b
                  map      files text [b] > to-pairs
                  write    shuffle output, hash of (STRING, LONG or LONG)
                step 2: countByValue a
                  build    step 1
                  map      files text [a] > to-pairs > broadcast-join > values > emit
                  shuffle  hash of (LONG, [count])
                  reduce   aggregate
                  write    directory lines
                """);
    }

    @Test
    void cogroupIsNeverBroadcast() {
        JobDefinition definition = job -> pairs(job, "a")
                .cogroup(pairs(job, "b"))
                .map((left, right) -> right.size())
                .values()
                .countByValue()
                .writeText();
        assertThat(plan(definition)).isEqualTo("""
                step 1: cogroup a with b
                  map      files text [a] > to-pairs > emit
                  map      files text [b] > to-pairs > emit
                  shuffle  hash of (STRING, LONG or LONG)
                  reduce   join > values > to-pairs
                  write    shuffle output, hash of (INT, [count])
                step 2: countByValue a
                  merge    shuffle output of step 1
                  shuffle  hash of (INT, [count])
                  reduce   aggregate
                  write    directory lines
                """);
    }

    @Test
    void coPartitionedInputsUseAMergeJoin() {
        JobDefinition definition = job -> pairs(job, "a")
                .sum()
                .join(pairs(job, "b").sum().mapValues(n -> -n))
                .map(Long::sum)
                .writeText();
        assertThat(plan(definition)).isEqualTo("""
                step 1: sum a
                  map      files text [a] > emit
                  shuffle  hash of (STRING, [sum])
                  reduce   aggregate
                  write    materialized (STRING, LONG)
                step 2: sum b
                  map      files text [b] > emit
                  shuffle  hash of (STRING, [sum])
                  reduce   aggregate > merge-join(left: step 1)
                  write    directory lines
                """);
    }

    @Test
    void keyByPreventsAMergeJoin() {
        JobDefinition definition = job -> pairs(job, "a")
                .sum()
                .join(pairs(job, "b").sum().keys().keyBy(word -> word))
                .map((n, word) -> n)
                .writeText();
        assertThat(plan(definition)).isEqualTo("""
                step 1: sum b
                  map      files text [b] > emit
                  shuffle  hash of (STRING, [sum])
                  reduce   aggregate > keys > to-pairs
                  write    shuffle output, hash of (STRING, LONG or STRING)
                step 2: sum a
                  map      files text [a] > emit
                  shuffle  hash of (STRING, [sum])
                  reduce   aggregate
                  write    shuffle output, hash of (STRING, LONG or STRING)
                  retain   step 1
                step 3: join
                  merge    shuffle output of step 2
                  merge    shuffle output of step 1
                  shuffle  hash of (STRING, LONG or STRING)
                  reduce   join
                  write    directory lines
                """);
    }

    @Test
    void namedDataSetsUseAMergeJoin() {
        JobDefinition definition = job -> job.load("a", String.class, Long.class)
                .join(job.load("b", String.class, Long.class))
                .map(Long::sum)
                .writeText();
        assertThat(plan(definition)).isEqualTo("""
                step 1: writeText a
                  map      merge-join(data-set a, data-set b) > to-pairs
                  write    directory lines
                """);
    }

    @Test
    void broadcastValueIsComputedBeforeTheFunctionsThatReadIt() {
        JobDefinition definition = job -> {
            Broadcast<Map<String, Long>> counts = lines(job, "a").countByValue().broadcastMap();
            lines(job, "b").filter(word -> counts.get().containsKey(word)).writeText();
        };
        assertThat(plan(definition)).isEqualTo("""
                step 1: countByValue a
                  map      files text [a] > map > emit
                  shuffle  hash of (STRING, [count])
                  reduce   aggregate
                  write    materialized (STRING, LONG)
                step 2: writeText b
                  map      files text [b] > map > filter
                  write    directory lines
                """);
    }

    @Test
    void foldIsAGlobalReduction() {
        JobDefinition definition = job -> {
            Broadcast<Long> max = pairs(job, "a").values().broadcastReduce(0L, Math::max);
            pairs(job, "b").filter((word, n) -> n > max.get()).writeText();
        };
        assertThat(plan(definition)).isEqualTo("""
                step 1: broadcastReduce a
                  map      files text [a] > to-pairs > values > to-pairs > emit
                  shuffle  single-partition of (LONG, [reduce])
                  reduce   aggregate
                  write    materialized (LONG, LONG)
                step 2: writeText b
                  map      files text [b] > to-pairs > filter
                  write    directory lines
                """);
    }

    @Test
    void dataSetWithTwoConsumersIsMaterializedOnce() {
        JobDefinition definition = job -> {
            DataSet<String> words = lines(job, "a");
            words.filter(String::isBlank)
                    .union(words.map(String::strip))
                    .countByValue()
                    .writeText();
        };
        assertThat(plan(definition)).isEqualTo("""
                step 1: map a
                  map      files text [a] > map
                  write    materialized STRING with locations
                step 2: countByValue
                  map      step 1 > filter > emit
                  map      step 1 > map > emit
                  shuffle  hash of (STRING, [count])
                  reduce   aggregate
                  write    directory lines
                """);
    }

    @Test
    void unparsedInputIsReadAgainByEachConsumer() {
        JobDefinition definition = job -> {
            DataSet<Utf8> text = job.read(Text.utf8());
            text.filter(line -> line.length() > 1).union(text).countByValue().writeText();
        };
        assertThat(plan(definition)).isEqualTo("""
                step 1: countByValue
                  map      files text > filter > emit
                  map      files text > emit
                  shuffle  hash of (TEXT, [count])
                  reduce   aggregate
                  write    directory lines
                """);
    }

    @Test
    void severalOutputsAreWrittenByOneFinalStep() {
        JobDefinition definition = job -> {
            lines(job, "a").countByValue().writeText("counts");
            lines(job, "b").writeText("copy");
        };
        assertThat(plan(definition)).isEqualTo("""
                step 1: countByValue a
                  map      files text [a] > map > emit
                  shuffle  hash of (STRING, [count])
                  reduce   aggregate
                  write    materialized (STRING, LONG)
                step 2: writeText
                  map      step 1 > map
                  map      files text [b] > map > map
                  write    multiple outputs
                """);
    }

    @Test
    void computedOutputNamesNeedNoExtraStep() {
        JobDefinition definition = job ->
                lines(job, "a").countByValue().write(Text.outputBy(pair -> pair.value() > 1 ? "frequent" : "rare"));
        assertThat(plan(definition)).isEqualTo("""
                step 1: countByValue a
                  map      files text [a] > map > emit
                  shuffle  hash of (STRING, [count])
                  reduce   aggregate > map
                  write    named-outputs lines
                """);
    }

    @Test
    void saveReusesAHashGrouping() {
        JobDefinition definition = job -> lines(job, "a").countByValue().save("counts");
        assertThat(plan(definition)).isEqualTo("""
                step 1: countByValue a
                  map      files text [a] > map > emit
                  shuffle  hash of (STRING, [count])
                  reduce   aggregate
                  write    data-set
                """);
    }

    @Test
    void saveAddsAGroupingIfThereIsNone() {
        JobDefinition definition = job -> pairs(job, "a").save("lengths");
        assertThat(plan(definition)).isEqualTo("""
                step 1: save a
                  map      files text [a] > emit
                  shuffle  hash of (STRING, LONG)
                  reduce   identity
                  write    data-set
                """);
    }

    @Test
    void loopThatPreservesPartitioningUsesAMergeJoin() {
        JobDefinition definition = job -> {
            KeyedDataSet<String, Long> fixed = pairs(job, "a").sum();
            pairs(job, "b")
                    .sum()
                    .iterate(2, (state, loop) -> state.join(fixed).map(Long::sum))
                    .writeText();
        };
        assertThat(allIterations(definition)).isEqualTo("""
                step 1: sum a
                  map      files text [a] > emit
                  shuffle  hash of (STRING, [sum])
                  reduce   aggregate
                  write    materialized (STRING, LONG)
                step 2: sum b
                  map      files text [b] > emit
                  shuffle  hash of (STRING, [sum])
                  reduce   aggregate
                  write    materialized (STRING, LONG)
                  retain   step 1
                step 3: join (iteration 1 of at most 2)
                  map      merge-join(step 2, step 1) > to-pairs
                  write    materialized (STRING, LONG)
                  retain   step 1
                step 4: join (iteration 2 of at most 2)
                  map      merge-join(step 3, step 1) > to-pairs
                  write    materialized (STRING, LONG)
                  retain   step 1
                step 5: writeText
                  map      step 4
                  write    directory lines
                """);
    }

    @Test
    void loopThatChangesKeysPartitionsItsInvariantSideOnce() {
        JobDefinition definition = job -> {
            KeyedDataSet<String, Long> fixed = pairs(job, "a").sum();
            pairs(job, "b")
                    .sum()
                    .iterate(
                            2,
                            (state, loop) ->
                                    state.join(fixed).map(Long::sum).values().keyBy(n -> "key " + n))
                    .writeText();
        };
        assertThat(allIterations(definition)).isEqualTo("""
                step 1: sum a
                  map      files text [a] > emit
                  shuffle  hash of (STRING, [sum])
                  reduce   aggregate
                  write    materialized (STRING, LONG)
                step 2: sum b
                  map      files text [b] > emit
                  shuffle  hash of (STRING, [sum])
                  reduce   aggregate
                  write    materialized (STRING, LONG)
                  retain   step 1
                step 3: partition (iteration 1 of at most 2)
                  map      step 1
                  write    shuffle output, hash of (STRING, LONG or LONG)
                  retain   step 1, step 2
                step 4: join (iteration 1 of at most 2)
                  build    step 3
                  map      step 2 > broadcast-join > values > to-pairs
                  write    materialized (STRING, LONG)
                  retain   step 3, step 1
                step 5: join (iteration 2 of at most 2)
                  build    step 3
                  map      step 4 > broadcast-join > values > to-pairs
                  write    materialized (STRING, LONG)
                  retain   step 3, step 1
                step 6: writeText
                  map      step 5
                  write    directory lines
                """);
    }

    @Test
    void outputInALoopIsRetainedUntilTheFinalStep() {
        JobDefinition definition = job -> {
            lines(job, "a")
                    .iterate(2, (words, loop) -> {
                        DataSet<String> next = words.map(word -> word + "!");
                        next.writeText("history");
                        return next;
                    })
                    .writeText("result");
        };
        assertThat(allIterations(definition)).isEqualTo("""
                step 1: map a
                  map      files text [a] > map
                  write    materialized STRING with locations
                step 2: map a (iteration 1 of at most 2)
                  map      step 1 > map
                  write    materialized STRING with locations
                step 3: map a (iteration 2 of at most 2)
                  map      step 2 > map
                  write    materialized STRING with locations
                  retain   step 2
                step 4: writeText
                  map      step 2 > map
                  map      step 3 > map
                  map      step 3 > map
                  write    multiple outputs
                """);
    }
}
