package dev.jangada.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.Counter;
import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Joined;
import dev.jangada.api.KeyValue;
import dev.jangada.api.Tsv;
import dev.jangada.api.function.AggregateFunction;
import dev.jangada.api.function.MapFunction;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the methods that users know from Spark and from streams, in {@code LocalRun} and in every kind of plan. */
class CommonMethodsTest {
    private static final Map<String, String> INPUTS = Map.of(
            "events",
            "b\t1\t2.0\tx\na\t2\t1.50\t\na\t1\t1.5\ty\na\t2\t2\ty\nc\t3\t1.5\t\n",
            "users",
            "1\tAna\n2\tBo\n4\tDi\n",
            "numbers",
            IntStream.range(0, 60).mapToObj(n -> n * 37 % 60 + "\n").collect(Collectors.joining()));

    @TempDir
    Path work;

    record Event(String page, long user, BigDecimal price, Optional<String> tag) {}

    record User(int id, String name) {}

    record Ids<T>(List<T> all) {}

    private static DataSet<Event> events(JobBuilder job) {
        return job.read(Tsv.of(Event.class), "events");
    }

    private static DataSet<User> users(JobBuilder job) {
        return job.read(Tsv.of(User.class), "users");
    }

    private static DataSet<Long> numbers(JobBuilder job) {
        return job.readText("numbers").map(Long::parseLong);
    }

    private ProgramRunner.Result run(ProgramRunner runner, JobDefinition program) throws Exception {
        return runner.run(program, INPUTS, Files.createTempDirectory(work, "job"));
    }

    private void assertOutput(JobDefinition program, String... lines) throws Exception {
        for (ProgramRunner runner : ProgramRunner.values()) {
            assertThat(run(runner, program).lines("")).as(runner.name()).containsExactlyInAnyOrder(lines);
        }
    }

    private void assertFails(JobDefinition program, String... words) {
        assertThatThrownBy(() -> run(ProgramRunner.LOCAL_RUN, program)).hasMessageContainingAll(words);
    }

    @Test
    void valuesAreAStreamOrAList() throws Exception {
        assertOutput(
                job -> events(job)
                        .keyBy(Event::page)
                        .mapGroups((page, all) ->
                                all.stream().map(each -> "" + each.user()).collect(Collectors.joining()))
                        .writeText(),
                "a\t212",
                "b\t1",
                "c\t3");
        assertFails(
                job -> events(job)
                        .keyBy(Event::page)
                        .mapGroups((page, all) ->
                                all.toList().size() + all.stream().count())
                        .writeText(),
                "only once");
    }

    @Test
    void valuesAreOrderedBySeveralKeys() throws Exception {
        assertOutput(
                job -> events(job)
                        .keyBy(event -> event.price())
                        .orderValuesBy(by -> by.desc(Event::page).asc(Event::user))
                        .mapGroups((price, all) -> all.toList().stream()
                                .map(each -> each.page() + each.user())
                                .collect(Collectors.joining(" ")))
                        .values()
                        .writeText(),
                "c3 a1 a2",
                "b1 a2");
        assertOutput(
                job -> events(job)
                        .keyBy(Event::page)
                        .orderValuesBy(by -> by.desc(Event::user))
                        .first()
                        .mapValues(Event::price)
                        .writeText(),
                "a\t1.50",
                "b\t2.0",
                "c\t1.5");
    }

    @Test
    void everyKindOfJoinCanBeFiltered() throws Exception {
        assertOutput(
                job -> events(job)
                        .leftJoin(users(job), Event::user, User::id)
                        .filter((event, user) -> !event.page().equals("b"))
                        .filter((event, user) -> user.isEmpty() || event.user() == 1)
                        .map((event, user) ->
                                event.page() + user.map(User::name).orElse("-"))
                        .writeText(),
                "aAna",
                "c-");
        assertOutput(
                job -> events(job)
                        .fullJoin(events(job), Event::tag, Event::tag)
                        .filter((left, right) ->
                                left.isEmpty() && right.orElseThrow().user() == 3)
                        .flatMap((left, right) -> List.of("one", "two"))
                        .writeText(),
                "one",
                "two");
        assertOutput(
                job -> events(job)
                        .keyBy(event -> (int) event.user())
                        .cogroup(users(job).keyBy(User::id))
                        .filter((all, found) -> !found.isEmpty())
                        .map((all, found) -> all.stream().count())
                        .writeText(),
                "1\t2",
                "2\t2",
                "4\t0");
    }

    @Test
    void mistakesInTheFilterOfAJoinAreRefused() {
        assertFails(
                job -> {
                    Joined<Event, User> joined = events(job).join(users(job), Event::user, User::id);
                    joined.filter((event, user) -> false);
                    joined.map((event, user) -> user).writeText();
                },
                "never uses");
        assertFails(
                job -> {
                    Set<String> seen = new HashSet<>();
                    events(job)
                            .join(users(job), Event::user, User::id)
                            .filter((event, user) -> seen.add(event.page()))
                            .map((event, user) -> user)
                            .writeText();
                },
                "remembers earlier records");
    }

    private void assertMatches(MapFunction<Event, ?> key, MapFunction<User, ?> otherKey) throws Exception {
        assertOutput(
                job -> events(job)
                        .antiJoin(users(job), key, otherKey)
                        .map(Event::page)
                        .writeText(),
                "c");
    }

    @Test
    void wholeNumbersMatchByTheirValue() throws Exception {
        assertMatches(Event::user, User::id);
        assertMatches(event -> Optional.of(event.user()), user -> (short) user.id());
        assertMatches(event -> List.of("k", event.user()), user -> List.of("k", user.id()));
        assertMatches(event -> Map.entry(event.user(), Set.of(1)), user -> Map.entry(user.id(), Set.of(1L)));
        assertMatches(event -> new KeyValue<>("k", event.user()), user -> new KeyValue<>("k", user.id()));
        assertMatches(event -> new Ids<>(List.of(event.user())), user -> new Ids<>(List.of(user.id())));
        assertOutput(
                job -> users(job)
                        .antiJoin(events(job), user -> user.id(), event -> event.user())
                        .writeText(),
                "4\tDi");
    }

    @Test
    void wholeNumbersMatchNoOtherClass() {
        assertFails(job -> users(job).semiJoin(users(job), User::id, User::name).writeText(), "same class");
        assertFails(
                job -> users(job)
                        .semiJoin(users(job), one -> one.id(), other -> other.id() * 1.0)
                        .writeText(),
                "a whole number and java.lang.Double");
        assertFails(
                job -> users(job)
                        .semiJoin(users(job), one -> new KeyValue<>(1, one.id()), other -> new KeyValue<>(1, "1"))
                        .writeText(),
                "a whole number and java.lang.String");
    }

    @Test
    @SuppressWarnings("NullAway") // A null value is not counted.
    void distinctValuesAreCountedBesideOtherAggregates() throws Exception {
        record Page(String page, long events, long users, long prices, int tags, long known, long max, long late) {}

        assertOutput(
                job -> events(job)
                        .keyBy(Event::page)
                        .aggregate(
                                Page.class,
                                all -> all.count()
                                        .countDistinct(Event::user)
                                        .countDistinct(Event::price)
                                        .countDistinct(Event::tag)
                                        .countDistinct(event -> event.tag().orElse(null))
                                        .max(Event::user)
                                        .countDistinct(event -> Optional.of(event.price()))
                                        .where(event -> event.user() == 1))
                        .writeText(),
                "a\t3\t2\t2\t1\t1\t2\t1",
                "b\t1\t1\t1\t1\t1\t1\t1",
                "c\t1\t1\t1\t0\t0\t3\t0");
    }

    /** Depends on the order of its values. */
    private static final class Concatenation implements AggregateFunction<String, String, String> {
        @Override
        public String create() {
            return "";
        }

        @Override
        public String add(String text, String value) {
            return text + value;
        }

        @Override
        public String merge(String first, String second) {
            return first + second;
        }

        @Override
        public String finish(String text) {
            return text;
        }
    }

    @Test
    void distinctCountInALoopDoesNotDisturbOtherAggregates() throws Exception {
        record Pages(long user, String path, long pages, String first, double price) {}

        assertOutput(
                job -> {
                    var byUser = events(job).keyBy(Event::user);
                    job.of(List.of(new Pages(0, "", 0, "", 0)))
                            .iterate(
                                    2,
                                    (last, loop) -> last.filter(each -> false)
                                            .union(byUser.aggregate(
                                                    Pages.class,
                                                    all -> all.apply(Event::page, new Concatenation())
                                                            .countDistinct(Event::page)
                                                            .min(Event::page)
                                                            .average(Event::price))))
                            .writeText();
                },
                "1\tba\t2\ta\t1.75",
                "2\taa\t1\ta\t1.75",
                "3\tc\t1\tc\t1.5");
    }

    @Test
    void distinctCountKeepsTheFormOfItsKeyInAnyPartitioning() throws Exception {
        record Price(BigDecimal price, long pages) {}

        for (boolean isRange : List.of(false, true)) {
            assertOutput(
                    job -> {
                        var pairs = events(job.expensiveFunctions()).keyBy(Event::price);
                        (isRange ? pairs.partitionByRange() : pairs)
                                .aggregate(Price.class, all -> all.countDistinct(Event::page))
                                .writeText();
                    },
                    "1.50\t2",
                    "2.0\t2");
        }
    }

    @Test
    void distinctValuesOfAllRecordsAreCountedWithOneCallForEach() throws Exception {
        record Total(long records, long digits) {}

        JobDefinition program = job -> {
            Counter calls = job.counter("calls");
            numbers(job)
                    .aggregate(
                            Total.class,
                            all -> all.count().countDistinct(n -> {
                                calls.add(1);
                                return n % 10;
                            }))
                    .writeText();
        };
        assertOutput(program, "60\t10");
        assertThat(run(ProgramRunner.MANY_TASKS, program).counters()).containsEntry("calls", 60L);
        assertOutput(
                job -> numbers(job)
                        .filter(n -> n < 0)
                        .aggregate(Total.class, all -> all.count().countDistinct(n -> n))
                        .writeText(),
                "0\t0");
    }

    private static String[] lines(int count, IntFunction<String> line) {
        return IntStream.range(0, count).mapToObj(line).toArray(String[]::new);
    }

    @Test
    void indexFollowsTheOrderOfTheDataSet() throws Exception {
        assertOutput(job -> numbers(job).zipWithIndex().writeText(), lines(60, i -> i * 37 % 60 + "\t" + i));
        assertOutput(
                job -> numbers(job)
                        .orderBy(by -> by.desc(n -> n))
                        .zipWithIndex()
                        .writeText(),
                lines(60, i -> (59 - i) + "\t" + i));
        assertOutput(
                job -> events(job)
                        .orderBy(by -> by.desc(Event::user).asc(Event::price))
                        .limit(3)
                        .map(Event::price)
                        .zipWithIndex()
                        .map((price, index) -> index + " " + price)
                        .writeText(),
                "0 1.5",
                "1 1.50",
                "2 2");
    }

    @Test
    void recordsWithoutAnOrderAreIndexedByTheirContent() throws Exception {
        assertOutput(
                job -> numbers(job).map(n -> n % 20).distinct().zipWithIndex().writeText(),
                lines(20, i -> i + "\t" + i));
        assertOutput(job -> numbers(job).repartition(4).zipWithIndex().writeText(), lines(60, i -> i + "\t" + i));
        assertOutput(
                job -> numbers(job)
                        .fullJoin(numbers(job), n -> Optional.of(n), n -> Optional.of(n))
                        .map((left, right) -> left.orElseThrow())
                        .zipWithIndex()
                        .writeText(),
                lines(60, i -> i + "\t" + i));
    }
}
