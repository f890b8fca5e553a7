package dev.jangada.engine;

import static dev.jangada.engine.EngineAndLocalRun.words;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.Arguments;
import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.Text;
import dev.jangada.api.annotation.Check;
import dev.jangada.api.annotation.SuppressCheck;
import dev.jangada.api.function.AggregateFunction;
import dev.jangada.api.function.CombineFunction;
import dev.jangada.api.function.Emitter;
import dev.jangada.api.function.ReduceFunction;
import dev.jangada.api.function.Values;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.planner.JobGraph;
import dev.jangada.storage.memory.InMemoryStorage;
import java.io.Reader;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the check of combiners, and the checks of functions whose variables or records need deep copies. */
class FunctionChecksTest {
    private static final String INPUT = "1\n20\n300\n20\n7\n";
    private static final List<Double> WRITTEN = new ArrayList<>();

    @TempDir
    Path work;

    record Basket(List<Long> items, Map<String, Long> prices) {}

    record Total(long sum) {}

    private List<String> run(JobDefinition program, String input) throws Exception {
        InMemoryStorage storage = new InMemoryStorage().with("in", input);
        new LocalJob(program, storage, Files.createTempDirectory(work, "job")).run();
        return storage.output().lines().toList();
    }

    private static KeyedDataSet<String, Double> numbers(JobBuilder job) {
        return words(job).map(Double::valueOf).keyBy(x -> "all");
    }

    private static DataSet<Basket> baskets(JobBuilder job) {
        return words(job).map(word -> new Basket(List.of(Long.valueOf(word)), Map.of(word, 1L)));
    }

    private static <T> Stream<T> stream(Values<T> values) {
        return StreamSupport.stream(values.spliterator(), false);
    }

    private static DoubleStream all(Values<Double> values) {
        return stream(values).mapToDouble(x -> x);
    }

    private static double mean(Values<Double> values) {
        return all(values).average().orElseThrow();
    }

    private static KeyedDataSet<String, Double> summed(JobBuilder job) {
        return numbers(job).combine((key, values, out) -> out.emit(all(values).sum()));
    }

    static Stream<JobDefinition> wrongCombiners() {
        return Stream.of(
                job -> numbers(job)
                        .combine((key, values, out) -> out.emit(mean(values)))
                        .mapGroups((key, values) -> mean(values))
                        .writeText(),
                job -> summed(job)
                        .mapGroups((key, values) -> "mean " + mean(values))
                        .writeText(),
                job -> summed(job)
                        .reduceGroups(Type.STRING, Type.LONG, (key, values, out) -> {
                            out.context().count("groups", 1);
                            out.emit(key, all(values).count());
                        })
                        .writeText(),
                job -> numbers(job)
                        .mapValues(x -> 1.0)
                        .combine((key, values, out) ->
                                out.emit((double) all(values).count()))
                        .mapGroups((key, values) -> all(values).sum())
                        .writeText(),
                job -> numbers(job)
                        .combine(
                                (key, values, out) -> out.emit(values.iterator().next()))
                        .flatMapGroups((key, values) -> all(values).count() > 2 ? List.of("many") : List.<String>of())
                        .writeText());
    }

    @ParameterizedTest
    @MethodSource("wrongCombiners")
    void combinerThatChangesTheResultFails(JobDefinition program) throws Exception {
        assertThatThrownBy(() -> run(program, INPUT))
                .hasMessageContainingAll("the combiner changes the result", "FunctionChecksTest.java:");
        run(job -> defineUnchecked(program, job), INPUT);
    }

    @SuppressCheck(Check.COMBINER)
    private static void defineUnchecked(JobDefinition program, JobBuilder job) {
        program.define(job);
    }

    static Stream<JobDefinition> rightCombiners() {
        CombineFunction<Long, Double> sum =
                (key, values, out) -> out.emit(all(values).sum());
        CombineFunction<Long, Double> any = (key, values, out) -> {
            List<Double> some = stream(values).toList();
            out.emit(some.get(ThreadLocalRandom.current().nextInt(some.size())));
        };
        Comparator<Double> ties = (a, b) -> 0;
        return Stream.of(
                job -> keyed(job)
                        .combine(sum)
                        .mapGroups((key, values) -> all(values).sum())
                        .writeText(),
                job -> keyed(job)
                        .combine(sum)
                        .mapGroups((key, values) ->
                                String.format(Locale.ROOT, "%.1f", all(values).reduce(0, Double::sum)))
                        .writeText(),
                job -> keyed(job)
                        .combine(any)
                        .mapGroups((key, values) -> values.iterator().next())
                        .writeText(),
                job -> keyed(job)
                        .combine(
                                (key, values, out) -> out.emit(all(values).max().orElseThrow()))
                        .mapGroups((key, values) -> stream(values).max(ties).orElseThrow())
                        .writeText(),
                job -> keyed(job)
                        .combine((key, values, out) ->
                                new HashSet<>(stream(values).toList()).forEach(out::emit))
                        .flatMapGroups(
                                (key, values) -> stream(values).distinct().toList())
                        .writeText());
    }

    private static KeyedDataSet<Long, Double> keyed(JobBuilder job) {
        return words(job)
                .keyBy(line -> Long.valueOf(line.split(" ", -1)[0]))
                .mapValues(line -> Double.valueOf(line.split(" ", -1)[1]));
    }

    @ParameterizedTest
    @MethodSource("rightCombiners")
    void combinerMayRoundReorderAndChoose(JobDefinition program) throws Exception {
        Random random = new Random(1);
        StringBuilder input = new StringBuilder("0 1e16\n0 1\n0 -1e16\n");
        for (int i = 0; i < 300; i++) {
            input.append(1 + random.nextInt(100))
                    .append(' ')
                    .append(random.nextInt(200) * 5 / 100.0)
                    .append('\n');
        }

        assertThat(run(program, input.toString())).isNotEmpty();
    }

    private static final class Counting implements ReduceFunction<String, Double, String, Long> {
        @Override
        public void reduce(String key, Values<Double> values, Emitter<String, Long> out) {
            out.emit(key, all(values).count());
        }
    }

    @Test
    void reducerClassIsChecked() {
        JobDefinition program = job ->
                summed(job).reduceGroups(Type.STRING, Type.LONG, new Counting()).writeText();

        assertThatThrownBy(() -> run(program, INPUT)).hasMessageContaining("the combiner changes the result");
    }

    @Test
    void reductionWithAnEffectGetsNoPartialGroup() throws Exception {
        WRITTEN.clear();
        Path log = work.resolve("log");
        String name = log.toString();

        run(
                job -> summed(job)
                        .mapGroups((key, values) -> WRITTEN.add(all(values).sum()))
                        .discard(),
                INPUT);
        run(
                job -> summed(job)
                        .mapGroups((key, values) -> append(name, all(values).sum()))
                        .discard(),
                INPUT);

        assertThat(WRITTEN).containsExactly(348.0);
        assertThat(log).hasContent("348.0;");
    }

    private static boolean append(String name, double sum) throws Exception {
        Path file = Path.of(name);
        Files.writeString(file, (Files.exists(file) ? Files.readString(file) : "") + sum + ";");
        return true;
    }

    static Stream<BiConsumer<JobBuilder, Set<Object>>> remembering() {
        return Stream.of(
                (job, seen) -> words(job)
                        .flatMapToPairs(Type.STRING, Type.LONG, (word, out) -> out.emit(word, seen.add(word) ? 1 : 0))
                        .sum()
                        .writeText(),
                (job, seen) -> numbers(job)
                        .cogroup(numbers(job))
                        .map((left, right) -> seen.add(left.iterator().next() + right.get(0)))
                        .writeText(),
                (job, seen) -> words(job)
                        .flatMap(Type.STRING, (word, out) -> {
                            out.context().count("words", 1);
                            out.emit(out.context().file() + seen.add(word));
                        })
                        .writeText(),
                (job, seen) -> words(job)
                        .keyBy(word -> word)
                        .mapGroups((word, all) -> word.equals("1") || seen.add(word.charAt(1 % word.length())))
                        .writeText(),
                (job, seen) -> words(job)
                        .join(words(job), w -> w, w -> w)
                        .map((a, b) -> !a.equals("20") || seen.add(a))
                        .writeText(),
                (job, seen) -> words(job)
                        .filter(word -> !word.equals("20") || seen.add(word))
                        .writeText(),
                (job, seen) -> baskets(job).filter(seen::add).discard(),
                (job, seen) -> job.read(Text.utf8())
                        .map(line -> Utf8.of(line.toString().repeat(5_000)))
                        .filter(line -> seen.add(line.toString()))
                        .writeText(),
                (job, seen) -> {
                    Map<String, List<String>> lists = new HashMap<>(Map.of("all", new ArrayList<>(List.of("x"))));
                    words(job)
                            .map(word ->
                                    lists.computeIfAbsent("all", k -> List.of()).add(word) + "" + lists)
                            .writeText();
                },
                (job, seen) -> {
                    String[] previous = {""};
                    words(job)
                            .filter(word -> !previous[0].equals(previous[0] = word))
                            .writeText();
                },
                (job, seen) -> {
                    StringBuilder text = new StringBuilder();
                    words(job).map(word -> text.append(word).toString()).writeText();
                });
    }

    @ParameterizedTest
    @MethodSource("remembering")
    void functionThatRemembersRecordsFails(BiConsumer<JobBuilder, Set<Object>> program) {
        assertThatThrownBy(() -> run(job -> program.accept(job, new HashSet<>()), INPUT))
                .hasMessageContainingAll("remembers earlier records", "FunctionChecksTest.java:");
        assertThatThrownBy(() -> run(job -> program.accept(job, new HashSet<>(Set.of("filled"))), INPUT))
                .hasMessageContaining("remembers earlier records");
    }

    /** The reduce tasks of the count also run the function and the join. */
    @Test
    void functionBetweenAGroupingAndAJoinIsChecked() {
        JobDefinition program = job -> {
            long[] id = {0};
            words(job)
                    .countByValue()
                    .join(words(job).countByValue().mapValues(count -> ++id[0]))
                    .map((count, number) -> count + number)
                    .writeText();
        };
        assertThatThrownBy(() -> run(program, INPUT)).hasMessageContaining("remembers earlier records");
    }

    @Test
    void functionThatOpensAResourceIsNotCalledAgain() throws Exception {
        String name = work.resolve("log").toString();
        JobDefinition program = job -> {
            Reader[] holder = {null};
            words(job)
                    .filter(word -> {
                        holder[0] = new StringReader(word);
                        return append(name, 1);
                    })
                    .discard();
        };

        run(program, "a\n");

        assertThat(Path.of(name)).hasContent("1.0;");
    }

    @Test
    void scratchSetMayChangeItsOrderWhenItGrows() throws Exception {
        JobDefinition program = job -> {
            Set<Integer> scratch = new HashSet<>();
            Map<String, List<String>> cache = new HashMap<>(Map.of("x", List.of("y")));
            words(job)
                    .flatMapToPairs(Type.STRING, Type.LONG, (word, out) -> {
                        scratch.clear();
                        IntStream.range(0, word.length() * word.length()).forEach(i -> scratch.add(17 * (i + 7)));
                        out.emit(scratch + "" + cache.computeIfAbsent(word, List::of), 1);
                    })
                    .sum()
                    .writeText();
        };

        assertThat(run(program, "12\n1234567890\n12\n")).hasSize(2);
    }

    private record Items(boolean merges) implements AggregateFunction<Basket, Long, Long> {
        @Override
        public Long create() {
            return 0L;
        }

        @Override
        public Long add(Long sum, Basket basket) {
            return sum + basket.items().get(0);
        }

        @Override
        public Long merge(Long first, Long second) {
            return merges ? first + second : first;
        }

        @Override
        public Long finish(Long sum) {
            return sum;
        }
    }

    @Test
    void aggregateOfValuesWithListsIsChecked() throws Exception {
        assertThatThrownBy(() -> run(
                        job -> baskets(job)
                                .keyBy(b -> 0L)
                                .aggregate(new Items(false))
                                .writeText(),
                        INPUT))
                .hasMessageContaining("merge disagrees with add");
        assertThat(run(
                        job -> baskets(job)
                                .keyBy(b -> 0L)
                                .aggregate(new Items(true))
                                .writeText(),
                        INPUT))
                .containsExactly("0\t348");
    }

    static Stream<BiConsumer<JobBuilder, long[]>> capturing() {
        return Stream.of(
                (job, n) -> numbers(job).reduce((a, b) -> a + b + n[0]).writeText("o" + n[0]),
                (job, n) -> numbers(job)
                        .partitionBy((key, count) -> (int) n[0])
                        .count()
                        .writeText("o" + n[0]),
                (job, n) -> numbers(job)
                        .combine((key, values, out) -> out.emit(all(values).sum() + n[0]))
                        .mapGroups((key, values) -> 1L)
                        .writeText("o" + n[0]),
                (job, n) -> words(job)
                        .aggregate(Total.class, all -> all.sum(word -> n[0]))
                        .writeText("o" + n[0]),
                (job, n) -> words(job)
                        .iterate(2, (all, loop) -> {
                            loop.until(loop.number(), number -> number > n[0]);
                            return all.map(String::trim);
                        })
                        .writeText("o" + n[0]));
    }

    @ParameterizedTest
    @MethodSource("capturing")
    void everyKindOfFunctionIsComparedWithTheOthers(BiConsumer<JobBuilder, long[]> part) {
        assertRefused(job -> {
            for (long[] n = {0}; n[0] < 2; n[0]++) {
                part.accept(job, n);
            }
        });
    }

    @Test
    void everyKindOfContainerIsCompared() {
        assertRefused(twice(new AtomicLong(), AtomicLong::incrementAndGet));
        assertRefused(twice(new StringBuilder(), text -> text.append('a')));
        assertRefused(twice(new byte[] {1, 1}, bytes -> bytes[0]++));
        assertRefused(twice(new ConcurrentHashMap<String, Long>(), map -> map.merge("a", 1L, Long::sum)));
        assertRefused(twice(List.of(new long[] {1, 1}), rows -> rows.get(0)[1]++));
        assertRefused(twice(IntStream.range(0, 5_000).toArray(), all -> all[4_000]++));
    }

    @Test
    void nestedTableMayBeFilledRowByRow() {
        JobGraph.of(
                job -> {
                    long[][] rows = new long[2][2];
                    for (int row : List.of(0, 1)) {
                        rows[row][1] = 7;
                        words(job).map(word -> rows[row][1]).writeText("o" + row);
                    }
                },
                Arguments.none());
    }

    @Test
    void objectOfAnEarlierDefinitionMayBeChangedByItsTasks() {
        AtomicLong calls = new AtomicLong();
        JobGraph.of(twice(calls, unused -> {}), Arguments.none());
        JobGraph.of(twice(calls, AtomicLong::incrementAndGet), Arguments.none());
    }

    private static <T> JobDefinition twice(T object, Consumer<T> change) {
        return job -> {
            for (String output : List.of("a", "b")) {
                change.accept(object);
                words(job).map(word -> word + object).writeText(output);
            }
        };
    }

    private static void assertRefused(JobDefinition program) {
        assertThatThrownBy(() -> JobGraph.of(program, Arguments.none()))
                .hasMessageContainingAll("with different contents", "FunctionChecksTest.java:");
    }
}
