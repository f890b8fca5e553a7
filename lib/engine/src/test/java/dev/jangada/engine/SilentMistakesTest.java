package dev.jangada.engine;

import static dev.jangada.engine.EngineAndLocalRun.words;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.Counter;
import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Tsv;
import dev.jangada.api.annotation.Check;
import dev.jangada.api.annotation.SuppressCheck;
import dev.jangada.api.function.AggregateFunction;
import dev.jangada.api.function.MergeFunction;
import dev.jangada.api.staged.StagePlan;
import dev.jangada.api.staged.StagePlanning;
import dev.jangada.api.staged.StagedOperator;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.engine.task.UserCodeException;
import dev.jangada.storage.memory.InMemoryStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Mistakes that throw no exception fail the job, and correct jobs that resemble them do not. */
class SilentMistakesTest {
    @TempDir
    Path work;

    record Mean(double mean, long count) {
        Mean merge(Mean other) {
            return new Mean((mean * count + other.mean * other.count) / (count + other.count), count + other.count);
        }
    }

    record Tally(long count, byte[] flags) {}

    private EngineAndLocalRun both() {
        return new EngineAndLocalRun(work);
    }

    private List<String> engine(JobDefinition program, String input) throws Exception {
        InMemoryStorage storage = new InMemoryStorage().with("in", input);
        new LocalJob(program, storage, work).run();
        return storage.output().lines().toList();
    }

    private static DataSet<Long> letters(JobBuilder job) {
        return words(job).map(word -> (long) (word.charAt(0) - 'a' + 1) * 100);
    }

    static Stream<MergeFunction<Long>> notAssociative() {
        return Stream.of((a, b) -> a - b, (a, b) -> (a + b) / 2, (a, b) -> a + 1, (a, b) -> a + b * b);
    }

    @ParameterizedTest
    @MethodSource("notAssociative")
    void mergeThatIsNotAssociativeFails(MergeFunction<Long> merge) {
        both().assertFails(
                        job -> letters(job).keyBy(n -> "all").reduce(merge).writeText(),
                        "is not associative",
                        "SilentMistakesTest.java:");
    }

    @Test
    void meanOfMeansInARecordFails() {
        both().assertFails(
                        job -> letters(job)
                                .map(n -> new Mean(n, 1))
                                .keyBy(n -> "all")
                                .reduce((a, b) -> new Mean((a.mean() + b.mean()) / 2, a.count() + b.count()))
                                .writeText(),
                        "is not associative");
    }

    @Test
    void roundingAndRandomChoicesAreNoMistakes() throws Exception {
        Random random = new Random(1);
        StringBuilder input = new StringBuilder("1e16\n1\n-1e16\n");
        for (int i = 0; i < 5_000; i++) {
            input.append(random.nextGaussian() * Math.pow(10, random.nextInt(30) - 15))
                    .append('\n');
        }
        JobDefinition program = job -> {
            DataSet<Double> numbers = words(job).map(Double::valueOf);
            numbers.keyBy(x -> 0L)
                    .reduce(Double::sum)
                    .values()
                    .union(numbers.keyBy(x -> 0L)
                            .reduce((a, b) -> (double) (a.floatValue() + b.floatValue()))
                            .values())
                    .union(numbers.keyBy(x -> 0L)
                            .reduce((a, b) -> ThreadLocalRandom.current().nextBoolean() ? a : b)
                            .values())
                    .union(numbers.map(x -> new Mean(x, 1))
                            .keyBy(x -> 0L)
                            .reduce(Mean::merge)
                            .values()
                            .map(Mean::mean))
                    .writeText();
        };

        assertThat(engine(program, input.toString())).hasSize(4);
    }

    @Test
    void mergeMayChangeItsArgumentsAndCount() throws Exception {
        JobDefinition program = job -> {
            Counter merges = job.counter("merges");
            words(job)
                    .map(word -> new Tally(1, new byte[] {1}))
                    .keyBy(tally -> "all")
                    .reduce((a, b) -> {
                        merges.add(1);
                        a.flags()[0] += b.flags()[0];
                        return new Tally(a.count() + b.count(), a.flags());
                    })
                    .map((key, tally) -> tally.count() + " " + tally.flags()[0])
                    .writeText();
        };

        both().assertOutput(program, "4 4");
        assertThat(both().local(program).counters()).containsEntry("merges", 3L);
    }

    @Test
    void sortedValuesAreMergedOneByOne() throws Exception {
        both().assertOutput(
                        job -> letters(job)
                                .keyBy(n -> "all")
                                .sortValuesBy(n -> -n)
                                .reduce((a, b) -> a - b)
                                .writeText(),
                        "all\t-100");
    }

    static Stream<JobDefinition> remembering() {
        return Stream.of(
                job -> words(job).filter(new HashSet<String>()::add).writeText(),
                job -> words(job)
                        .filter(ConcurrentHashMap.<String>newKeySet()::add)
                        .writeText(),
                job -> {
                    AtomicLong id = new AtomicLong();
                    words(job).map(word -> id.incrementAndGet() + word).writeText();
                },
                job -> {
                    int[] taken = {0};
                    words(job).filter(word -> taken[0]++ < 4).writeText();
                },
                job -> {
                    AtomicBoolean isHeader = new AtomicBoolean(true);
                    words(job)
                            .flatMap(word -> isHeader.getAndSet(false) ? List.<String>of() : List.of(word))
                            .writeText();
                },
                job -> {
                    List<String> all = new ArrayList<>();
                    words(job)
                            .keyBy(word -> word)
                            .count()
                            .map((word, count) -> {
                                all.add(word);
                                return all.size();
                            })
                            .writeText();
                });
    }

    @ParameterizedTest
    @MethodSource("remembering")
    void functionThatRemembersRecordsFails(JobDefinition program) {
        both().assertFails(program, "remembers earlier records", "SilentMistakesTest.java:");
    }

    @Test
    void cachesBuffersAndStatisticsAreNoMistakes() throws Exception {
        AtomicLong calls = new AtomicLong();
        JobDefinition program = job -> {
            Map<String, String> cache = new HashMap<>();
            Set<String> warned = new HashSet<>();
            char[] buffer = new char[2];
            Counter seen = job.counter("seen");
            words(job)
                    .map(word -> {
                        calls.incrementAndGet();
                        seen.add(1);
                        warned.add(word);
                        buffer[0] = word.charAt(0);
                        buffer[1] = cache.computeIfAbsent(word, unused -> "!").charAt(0);
                        return new String(buffer);
                    })
                    .writeText();
        };

        assertThat(engine(program, "b\na\nb\n")).containsExactly("b!", "a!", "b!");
        assertThat(calls).hasValue(3);
        assertThat(both().local(program).counters()).containsEntry("seen", 4L);
    }

    @Test
    void randomResultIsNotTakenForState() throws Exception {
        JobDefinition program = job -> {
            long[] calls = {0};
            words(job)
                    .filter(word ->
                            calls[0]++ >= 0 && ThreadLocalRandom.current().nextBoolean())
                    .writeText();
        };

        assertThat(engine(program, "a\nb\n")).isSubsetOf("a", "b");
    }

    static Stream<JobDefinition> changingACapturedObject() {
        return Stream.of(
                job -> {
                    DataSet<Long> numbers = letters(job);
                    for (int[] n = {0}; n[0] < 2; n[0]++) {
                        int[] captured = n;
                        numbers = numbers.map(x -> x + captured[0]);
                    }
                    numbers.writeText();
                },
                job -> {
                    List<String> wanted = new ArrayList<>(List.of("a"));
                    DataSet<String> first = words(job).filter(wanted::contains);
                    wanted.set(0, "b");
                    first.union(words(job)
                                    .keyBy(w -> w)
                                    .mapGroups((w, all) -> wanted.get(0))
                                    .values())
                            .writeText();
                },
                job -> {
                    Set<String> wanted = new HashSet<>();
                    for (String word : List.of("a", "b")) {
                        wanted.add(word);
                        words(job).filter(wanted::contains).writeText(word);
                    }
                });
    }

    @ParameterizedTest
    @MethodSource("changingACapturedObject")
    void objectThatIsCapturedWithDifferentContentsIsRefused(JobDefinition program) {
        both().assertFails(program, "with different contents", "SilentMistakesTest.java:");
    }

    @Test
    void tablesMayBeFilledLateOrEntryByEntry() throws Exception {
        JobDefinition program = job -> {
            List<Long> late = new ArrayList<>();
            long[] steps = new long[2];
            Map<Integer, Long> named = new HashMap<>();
            DataSet<Long> numbers = letters(job).filter(late::contains);
            for (int i = 0; i < 2; i++) {
                int index = i;
                steps[i] = i + 1;
                named.put(i, 10L);
                numbers = numbers.map(x -> x + steps[index] + named.getOrDefault(index, 0L));
            }
            late.add(200L);
            numbers.map(x -> x + late.size()).writeText();
        };

        both().assertOutput(program, "224");
    }

    private record Average(MergeFunction<Mean> merger) implements AggregateFunction<Long, Mean, Double> {
        @Override
        public Mean create() {
            return new Mean(0, 0);
        }

        @Override
        public Mean add(Mean all, Long value) {
            return new Mean(all.mean() + (value - all.mean()) / (all.count() + 1), all.count() + 1);
        }

        @Override
        public Mean merge(Mean first, Mean second) throws Exception {
            return merger.merge(first, second);
        }

        @Override
        public Double finish(Mean all) {
            return all.mean();
        }
    }

    static Stream<MergeFunction<Mean>> wrongMerges() {
        return Stream.of((a, b) -> a, (a, b) -> new Mean((a.mean() + b.mean()) / 2, a.count() + b.count()));
    }

    @ParameterizedTest
    @MethodSource("wrongMerges")
    void aggregateWhoseMergeDisagreesWithAddFails(MergeFunction<Mean> merge) throws Exception {
        JobDefinition program = job ->
                letters(job).keyBy(n -> "all").aggregate(new Average(merge)).writeText();
        JobDefinition approximate = job -> defineUnchecked(program, job);

        assertThatThrownBy(() -> engine(program, "b\na\nc\na\n"))
                .hasMessageContainingAll("merge disagrees with add", "SilentMistakesTest.java:");
        assertThat(engine(approximate, "b\na\nc\na\n")).hasSize(1);
    }

    @SuppressCheck(Check.MERGE)
    private static void defineUnchecked(JobDefinition program, JobBuilder job) {
        program.define(job);
    }

    private static final class RemembersInAField implements JobDefinition {
        private final Set<String> seen = new HashSet<>();

        @Override
        public void define(JobBuilder job) {
            words(job).filter(word -> seen.add(word)).writeText();
        }
    }

    @Test
    void fieldOfTheJobThatRemembersRecordsFails() {
        assertThatThrownBy(() -> engine(new RemembersInAField(), "a\nb\na\n"))
                .hasMessageContainingAll("remembers earlier records", "Check.STATE");
    }

    @Test
    void ioFailureOfAStagedOperatorIsOneOfUserCode() {
        StagedOperator operator = new StagedOperator() {
            @Override
            public byte[] plan(byte[] state, StagePlanning planning) {
                return state;
            }

            @Override
            public StagePlan stage(byte[] plan) {
                return StagePlan.of("fails", 1, task -> {
                    throw new IOException("no dictionary");
                });
            }
        };

        assertThatThrownBy(() -> engine(
                        job -> job.runStages(operator, List.of(words(job).map(Utf8::of)), Type.STRING)
                                .writeText(),
                        "a\n"))
                .isInstanceOf(UserCodeException.class)
                .hasMessageContaining("no dictionary");
    }

    @Test
    void aggregateMayRoundDifferentlyInMerge() throws Exception {
        JobDefinition program = job -> words(job)
                .map(Long::valueOf)
                .keyBy(n -> "all")
                .aggregate(new Average(Mean::merge))
                .writeText();

        assertThat(engine(program, "1000000007\n-3\n11\n-1000000015\n")).hasSize(1);
    }

    static Stream<JobDefinition> rememberingInOtherFunctions() {
        return Stream.of(
                job -> {
                    Set<String> seen = new HashSet<>();
                    words(job)
                            .flatMap(Type.STRING, (word, out) -> {
                                if (seen.add(word)) {
                                    out.emit(word);
                                }
                            })
                            .writeText();
                },
                job -> {
                    long[] rank = {0};
                    words(job)
                            .keyBy(w -> w)
                            .mapGroups((w, all) -> all.iterator().next() + rank[0]++)
                            .writeText();
                },
                job -> {
                    Set<Integer> seen = new HashSet<>();
                    words(job)
                            .keyBy(w -> w)
                            .flatMapGroups((w, all) -> seen.add(w.length()) ? List.of(w) : List.<String>of())
                            .writeText();
                },
                job -> {
                    AtomicLong id = new AtomicLong();
                    words(job)
                            .keyBy(w -> w)
                            .reduceGroups(Type.STRING, Type.LONG, (w, all, out) -> out.emit(w, id.incrementAndGet()))
                            .writeText();
                },
                job -> {
                    AtomicLong id = new AtomicLong();
                    words(job)
                            .join(words(job), w -> w, w -> w)
                            .map((a, b) -> a + id.incrementAndGet())
                            .writeText();
                });
    }

    @ParameterizedTest
    @MethodSource("rememberingInOtherFunctions")
    void functionOfAJoinOrAGroupOrWithEmitThatRemembersRecordsFails(JobDefinition program) {
        both().assertFails(program, "remembers earlier records", "SilentMistakesTest.java:");
    }

    @Test
    void joinsGroupsAndEmitMayUseCachesAndBuffers() throws Exception {
        JobDefinition program = job -> {
            Set<String> ofRecord = new HashSet<>();
            Map<String, String> cache = new HashMap<>();
            List<String> ofGroup = new ArrayList<>();
            Counter groups = job.counter("groups");
            words(job)
                    .flatMap(Type.STRING, (word, out) -> {
                        ofRecord.clear();
                        ofRecord.add(word);
                        ofRecord.forEach(out::emit);
                    })
                    .join(words(job), w -> w, w -> w)
                    .map((a, b) -> cache.computeIfAbsent(a, unused -> a + b))
                    .keyBy(w -> w)
                    .mapGroups((w, all) -> {
                        groups.add(1);
                        ofGroup.clear();
                        all.forEach(ofGroup::add);
                        return ofGroup.size();
                    })
                    .writeText();
        };

        both().assertOutput(program, "aa\t4", "bb\t1", "cc\t1");
        assertThat(both().local(program).counters()).containsEntry("groups", 3L);
    }

    @Test
    void exceptionThatIsCaughtAroundEmitFails() {
        both().assertFails(
                        job -> words(job)
                                .flatMap(Type.STRING, (word, out) -> {
                                    try {
                                        out.emit(word);
                                    } catch (RuntimeException e) {
                                        out.context().count("bad lines", 1);
                                    }
                                })
                                .map(word -> 1 / (word.charAt(0) - 'c'))
                                .writeText(),
                        "caught and ignored an exception from emit",
                        "by zero");
    }

    @Test
    void loopThatDoesNotConvergeFails() throws Exception {
        both().assertFails(
                        job -> letters(job)
                                .iterate(2, (numbers, loop) -> {
                                    loop.until(loop.number(), number -> number == 3);
                                    return numbers.map(n -> n / 2);
                                })
                                .writeText(),
                        "has not converged after 2 iterations",
                        "allowUnconverged");
        both().assertOutput(
                        job -> letters(job)
                                .iterate(2, (numbers, loop) -> {
                                    loop.until(loop.number(), number -> number == 2);
                                    return numbers.map(n -> n / 2);
                                })
                                .writeText(),
                        "50",
                        "25",
                        "75",
                        "25");
    }

    @Test
    void sortWhoseOrderIsLostIsRefused() {
        both().assertFails(
                        job -> sorted(job).map(String::trim).distinct().writeText(), "has no effect, because distinct");
        both().assertFails(job -> sorted(job).union(words(job)).writeText(), "has no effect, because union");
        both().assertFails(
                        job -> sorted(job)
                                .semiJoin(words(job), w -> w, w -> w)
                                .limit(1)
                                .writeText(),
                        "because semiJoin");
        both().assertFails(
                        job -> sorted(job).orderBy(by -> by.asc(String::length)).writeText(), "because orderBy");
    }

    @Test
    void sortWhoseOrderIsUsedOrRestoredIsAccepted() throws Exception {
        both().assertOutput(job -> sorted(job).keyBy(String::length).first().writeText(), "1\tc");
        both().assertOutput(job -> sorted(job).limit(2).distinct().writeText(), "c", "b");
        both().assertOutput(
                        job -> sorted(job)
                                .distinct()
                                .orderBy(by -> by.asc(w -> w))
                                .limit(1)
                                .writeText(),
                        "a");
    }

    private static DataSet<String> sorted(JobBuilder job) {
        return words(job).orderBy(by -> by.desc(word -> word));
    }

    record Person(String name, String homeTown) {}

    @Test
    void headerOfATsvFileIsNoRecord() throws Exception {
        JobDefinition copy = job -> job.read(Tsv.of(Person.class)).writeText();

        assertThatThrownBy(() -> engine(copy, "Name\thome_town\r\nAna\tRio\r\n"))
                .hasMessageContaining("is a header");
        assertThat(engine(copy, "name\tRio\nname\thomeTown\n")).hasSize(2);
    }
}
