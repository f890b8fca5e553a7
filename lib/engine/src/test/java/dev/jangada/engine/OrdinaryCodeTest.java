package dev.jangada.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.Aggregates;
import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyValue;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.Text;
import dev.jangada.api.function.AggregateFunction;
import dev.jangada.api.function.FilterFunction;
import dev.jangada.api.function.MapFunction;
import dev.jangada.testing.LocalRun;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Code that users of Spark and of Java streams write without reading the reference. The input is the lines b, a, c, a.
 */
class OrdinaryCodeTest {
    private static final Set<String> SEEN = new HashSet<>();

    private EngineAndLocalRun both;

    @BeforeEach
    void createRunner(@TempDir Path work) {
        both = new EngineAndLocalRun(work);
    }

    record Box<T>(T content, int size) {}

    record Price(long id, BigDecimal price) {}

    sealed interface Shape {}

    record Dot(int x) implements Shape {}

    record Line(int x, int y) implements Shape {}

    @Test
    void linesAndWordsAreStrings() throws Exception {
        both.assertOutput(
                job -> job.readText()
                        .flatMap(Text::words)
                        .filter(word -> word.equals("a"))
                        .countByValue()
                        .writeText(),
                "a\t2");
        assertThat(LocalRun.of(job -> job.readText().filter("raft"::equals).writeText())
                        .input("raft\r\nx\r\n")
                        .run()
                        .output())
                .containsExactly("raft");
        assertThat(Text.words(" a\t\tb c\r\n")).containsExactly("a", "b", "c");
    }

    @Test
    @SuppressWarnings("EqualsIncompatibleType")
    void comparingUtf8WithAStringFails() {
        both.assertFails(
                job -> job.read(Text.utf8()).filter(line -> isEqual(line, "a")).writeText(), "contentEquals");
        both.assertFails(
                job -> job.read(Text.utf8())
                        .filter(Set.<Object>of("a")::contains)
                        .writeText(),
                "contentEquals");
    }

    private static boolean isEqual(Object first, Object second) {
        return first.equals(second);
    }

    @Test
    @SuppressWarnings("EqualsIncompatibleType")
    void theBytecodeOfAJobThatIsALambdaIsChecked() {
        assertRefused(
                job -> job.read(Text.utf8()).filter(line -> "a".equals(line)).writeText(),
                "compares a Utf8 with a String");
        assertRefused(job -> job.readText().filter(line -> SEEN.add(line)).writeText(), "static field SEEN");
        assertRefused(job -> filtered(job, SEEN::add), "static field SEEN");
        assertRefused(OrdinaryCodeTest::testsForNull, "never null");
        assertThat(LocalRun.of(job -> filtered(job, "a"::equals))
                        .input("a\nb\n")
                        .run()
                        .output())
                .containsExactly("a");
    }

    private static void filtered(JobBuilder job, FilterFunction<String> condition) {
        job.readText().filter(condition).writeText();
    }

    @SuppressWarnings("NullOptional")
    private static void testsForNull(JobBuilder job) {
        job.readText()
                .leftJoin(job.readText(), a -> a, b -> b)
                .map((a, b) -> b == null ? 0 : 1)
                .writeText();
    }

    private static void assertRefused(JobDefinition job, String message) {
        assertThatThrownBy(() -> LocalRun.of(job).input("a\n").run()).hasMessageContaining(message);
    }

    @Test
    void countIsTheTotal() throws Exception {
        both.assertOutput(job -> job.readText().count().writeText(), "4");
        both.assertOutput(job -> job.readText().filter(String::isEmpty).count().writeText(), "0");
    }

    @Test
    void operatorsThatSparkAppliesToAllPairsAreRefusedAfterAnAggregation() throws Exception {
        both.assertFails(job -> job.readText().countByValue().top(2).writeText(), "only one value", "orderBy");
        both.assertFails(
                job -> job.readText()
                        .countByValue()
                        .filter((word, n) -> n > 1)
                        .count()
                        .writeText(),
                "keys().count()");
        both.assertFails(
                job -> job.readText()
                        .keyBy(line -> line)
                        .reduce(String::concat)
                        .sortByKey()
                        .first()
                        .writeText(),
                "only one value");
        both.assertOutput(
                job -> job.readText()
                        .countByValue()
                        .map((key, value) -> new KeyValue<>(key, value))
                        .orderBy(by -> by.desc(KeyValue::value))
                        .limit(1)
                        .writeText(),
                "a\t2");
    }

    private static <T, K> KeyedDataSet<K, Long> countBy(DataSet<T> in, MapFunction<T, K> key) {
        return in.keyBy(key).count();
    }

    /** The compiler erases the result of every lambda here. */
    private static <T, K> DataSet<Box<K>> boxes(DataSet<T> in, Function<T, K> key) {
        return in.keyBy(record -> key.apply(record))
                .count()
                .map((found, n) -> new Box<>(found, n.intValue()))
                .distinct();
    }

    @Test
    void genericHelpersWork() throws Exception {
        both.assertOutput(job -> countBy(job.readText(), String::length).writeText(), "1\t4");
        both.assertOutput(job -> boxes(job.readText(), line -> line).writeText(), "a\t2", "b\t1", "c\t1");
        both.assertOutput(job -> boxes(job.readText(), line -> new Dot(7)).writeText(), "7\t4");
    }

    @Test
    void collectionsEntriesAndSealedTypesAreShuffled() throws Exception {
        both.assertOutput(
                job -> job.readText().map(line -> List.of(line, "x")).distinct().writeText(), "a\tx", "b\tx", "c\tx");
        both.assertOutput(
                job -> job.readText()
                        .map(line -> Map.entry(line, 2.5))
                        .keyBy(Map.Entry::getKey)
                        .mapValues(Map.Entry::getValue)
                        .sum()
                        .writeText(),
                "a\t5.0",
                "b\t2.5",
                "c\t2.5");
        both.assertOutput(
                job -> job.readText()
                        .<Shape>map(line -> line.equals("a") ? new Dot(1) : new Line(2, 3))
                        .countByValue()
                        .writeText(),
                "1\t2",
                "2\t3\t2");
        both.assertFails(
                job -> job.readText()
                        .flatMap(line -> List.of(new Thread(line)))
                        .distinct()
                        .writeText(),
                "OrdinaryCodeTest.java:",
                "cannot store a java.lang.Thread");
    }

    @Test
    void erasedAndKnownTypesMeetInJoinsUnionsAndLoops() throws Exception {
        both.assertOutput(
                job -> {
                    var erased = job.readText().flatMap(line -> List.of(line)).countByValue();
                    var known = job.readText().countByValue();
                    erased.join(known)
                            .map(Long::sum)
                            .union(known.join(erased).map(Long::sum))
                            .sum()
                            .writeText();
                },
                "a\t8",
                "b\t4",
                "c\t4");
        both.assertOutput(
                job -> job.of(List.of(1L))
                        .iterate(
                                2,
                                (now, loop) ->
                                        now.flatMap(n -> List.of(n, n + 1)).distinct())
                        .writeText(),
                "1",
                "2",
                "3");
        both.assertFails(
                job -> job.readText()
                        .flatMap(line -> List.of(line))
                        .countByValue()
                        .save("x"),
                ".returns(Type.of(");
    }

    private static final class DistinctCount implements AggregateFunction<String, Set<String>, Long> {
        @Override
        public Set<String> create() {
            return new HashSet<>();
        }

        @Override
        public Set<String> add(Set<String> seen, String value) {
            seen.add(value);
            return seen;
        }

        @Override
        public Set<String> merge(Set<String> first, Set<String> second) {
            first.addAll(second);
            return first;
        }

        @Override
        public Long finish(Set<String> seen) {
            return (long) seen.size();
        }
    }

    @Test
    void usersWriteAggregates() throws Exception {
        record Totals(long lines, long different) {}

        both.assertOutput(
                job -> job.readText()
                        .keyBy(String::length)
                        .aggregate(new DistinctCount())
                        .writeText(),
                "1\t3");
        both.assertOutput(
                job -> job.readText()
                        .aggregate(Totals.class, all -> all.count().apply(line -> line, new DistinctCount()))
                        .writeText(),
                "4\t3");
    }

    @Test
    void keyComponentsOfAnAggregateAreMatchedByName() throws Exception {
        record Route(String from, String to) {}
        record Reversed(String to, String from, long flights) {}
        record Shifted(String to, String via, long flights) {}
        record Range(long max, long min) {}
        Function<JobBuilder, KeyedDataSet<Route, Route>> routes =
                job -> job.of(List.of(new Route("LIS", "GRU"))).keyBy(route -> route);

        both.assertOutput(
                job -> routes.apply(job)
                        .aggregate(Reversed.class, Aggregates::count)
                        .writeText(),
                "GRU\tLIS\t1");
        both.assertFails(
                job -> routes.apply(job)
                        .aggregate(Shifted.class, Aggregates::count)
                        .writeText(),
                "name them from, to");
        both.assertFails(
                job -> job.of(List.of(1L))
                        .aggregate(Range.class, all -> all.min(n -> n).max(n -> n))
                        .writeText(),
                "the component max would get the min");
    }

    private static DataSet<Price> prices(JobBuilder job) {
        return job.of(List.of(
                new Price(1, new BigDecimal("19.90")),
                new Price(2, new BigDecimal("100.00")),
                new Price(1, new BigDecimal("19.900"))));
    }

    @Test
    void decimalKeysKeepTheirScale() throws Exception {
        record Count(BigDecimal price, long sales) {}

        both.assertOutput(job -> prices(job).distinct().writeText(), "1\t19.90", "2\t100.00");
        both.assertOutput(
                job -> prices(job).flatMap(each -> List.of(each)).distinct().writeText(), "1\t19.90", "2\t100.00");
        both.assertOutput(job -> prices(job).map(Price::price).countByValue().writeText(), "19.90\t2", "100.00\t1");
        both.assertOutput(
                job -> prices(job)
                        .keyBy(Price::price)
                        .aggregate(Count.class, Aggregates::count)
                        .writeText(),
                "19.90\t2",
                "100.00\t1");
        both.assertOutput(
                job -> prices(job)
                        .keyBy(Price::price)
                        .mapValues(Price::id)
                        .sortValuesBy(id -> -id)
                        .first()
                        .writeText(),
                "19.90\t1",
                "100.00\t2");
        both.assertOutput(
                job -> prices(job)
                        .keyBy(Price::price)
                        .mapValues(Price::id)
                        .sortByKey()
                        .writeText(),
                "19.90\t1",
                "19.900\t1",
                "100.00\t2");
        both.assertOutput(
                job -> prices(job)
                        .keyBy(Price::price)
                        .count()
                        .join(job.of(List.of(new BigDecimal("19.9"))).countByValue())
                        .map(Long::sum)
                        .values()
                        .writeText(),
                "3");
    }

    @Test
    void joinOfPairsKeepsTheScaleOfItsKeys() throws Exception {
        Function<JobBuilder, KeyedDataSet<BigDecimal, Long>> left =
                job -> prices(job).keyBy(Price::price).mapValues(Price::id);
        Function<JobBuilder, KeyedDataSet<BigDecimal, Long>> right = job ->
                job.of(List.of(new BigDecimal("19.9"), new BigDecimal("5.0"))).countByValue();

        both.assertOutput(
                job -> left.apply(job).join(right.apply(job)).map(Long::sum).writeText(), "19.90\t2", "19.900\t2");
        both.assertOutput(job -> left.apply(job).antiJoin(right.apply(job)).writeText(), "100.00\t2");
        both.assertOutput(
                job -> left.apply(job)
                        .fullJoin(right.apply(job))
                        .map((a, b) -> a.orElse(0L))
                        .writeText(),
                "5.0\t0",
                "19.90\t1",
                "19.900\t1",
                "100.00\t2");
        both.assertOutput(
                job -> left.apply(job)
                        .cogroup(right.apply(job))
                        .map((a, b) -> b.size())
                        .writeText(),
                "5.0\t1",
                "19.90\t1",
                "100.00\t0");
    }

    @Test
    void decimalInsideAKeyKeepsItsScaleOrIsRefused() throws Exception {
        record Offer(Optional<BigDecimal> price) {}
        record Stock(Map<BigDecimal, Long> byPrice) {}

        both.assertOutput(
                job -> prices(job)
                        .map(each -> new Offer(Optional.of(each.price())))
                        .keyBy(Offer::price)
                        .count()
                        .writeText(),
                "19.90\t2",
                "100.00\t1");
        both.assertOutput(
                job -> prices(job)
                        .map(each -> new Stock(Map.of(each.price(), 1L)))
                        .distinct()
                        .map(each -> each.byPrice() + " " + each.byPrice().get(new BigDecimal("19.90")))
                        .writeText(),
                "{19.90=1} 1",
                "{100.00=1} null");
        both.assertOutput(
                job -> prices(job)
                        .keyBy(each -> List.of(each.price().stripTrailingZeros()))
                        .count()
                        .writeText(),
                "19.9\t2",
                "100\t1");
        both.assertFails(
                job -> prices(job).keyBy(each -> List.of(each.price())).count().writeText(), "trailing zeros");
        both.assertFails(job -> prices(job).keyBy(each -> List.of(each)).count().writeText(), "trailing zeros");
    }
}
