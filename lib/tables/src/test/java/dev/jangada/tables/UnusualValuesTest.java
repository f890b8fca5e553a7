package dev.jangada.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobDefinition;
import dev.jangada.testing.LocalRun;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs programs whose values have state or an order that their elements and fields do not show. */
@SuppressWarnings({"NullAway", "unchecked", "deprecation"}) // The programs are written as users write them.
class UnusualValuesTest {
    private static final String NUMBERS = "1\n2\n3\n";

    private static List<String> run(String input, JobDefinition job) {
        return LocalRun.of(job).input(input).run().output();
    }

    private static Map<String, Integer> filled(Map<String, Integer> map) {
        Stream.of("the", "raft", "Sails", "away").forEach(word -> map.put(word, word.length()));
        return map;
    }

    private static String changed(Object value) {
        Map<String, Integer> map = (Map<String, Integer>) value;
        map.put("boat", map.get("the"));
        return map.toString();
    }

    /** A value, and what a function can observe of it. */
    @SuppressWarnings("ImmutableEnumChecker")
    enum Sample {
        SORTED_VIEW(
                () -> Collections.unmodifiableMap(filled(new TreeMap<>(String.CASE_INSENSITIVE_ORDER))),
                map -> map + " " + ((Map<?, ?>) map).get("sails")),
        SYNCHRONIZED(() -> Collections.synchronizedMap(filled(new TreeMap<>())), UnusualValuesTest::changed),
        BY_ACCESS(() -> filled(new LinkedHashMap<>(16, 0.75f, true)), UnusualValuesTest::changed),
        HASHED_VIEW(() -> Collections.unmodifiableMap(filled(new HashMap<>())), Object::toString),
        KEYS(() -> filled(new HashMap<>()).keySet(), Object::toString),
        COPY_ON_WRITE(() -> new CopyOnWriteArraySet<>(List.of("the", "raft")), Object::toString),
        EMPTY_ENUM_MAP(
                () -> new EnumMap<>(Thread.State.class), map -> map.getClass().getName()),
        LOCALE_WITHOUT_TAG(() -> new Locale("pt_BR"), Object::toString),
        INFINITIES(() -> DoubleStream.of(1.0 / 0, -1.0 / 0, 1).summaryStatistics(), Object::toString);

        private final Supplier<Object> value;
        private final Function<Object, String> observer;

        Sample(Supplier<Object> value, Function<Object, String> observer) {
            this.value = value;
            this.observer = observer;
        }
    }

    @ParameterizedTest
    @EnumSource
    void functionCannotTellThatAShuffleCameFirst(Sample sample) {
        assertThat(run(
                        "x\n",
                        job -> job.readText()
                                .map(line -> sample.value.get())
                                .repartition(2)
                                .map(value -> sample.observer.apply(value))
                                .writeText()))
                .containsExactly(sample.observer.apply(sample.value.get()));
    }

    @Test
    void stateThatWouldBeLostIsRefused() {
        Properties defaults = new Properties();
        defaults.setProperty("k", "v");
        for (Object value : List.of(new Properties(defaults), new ArrayBlockingQueue<>(1))) {
            assertThatThrownBy(() -> run(
                            "x\n",
                            job -> job.readText()
                                    .map(line -> value)
                                    .repartition(2)
                                    .map(Object::toString)
                                    .writeText()))
                    .hasMessageContainingAll("would be lost", "job.type(");
        }
    }

    sealed interface Event extends Comparable<Event> {
        int time();

        @Override
        default int compareTo(Event other) {
            return Integer.compare(time(), other.time());
        }
    }

    record Click(int time) implements Event {}

    record View(int time) implements Event {}

    private static Event event(String line) {
        return line.equals("2") ? new View(2) : new Click(Integer.parseInt(line));
    }

    @Test
    void orderAmongSeveralClassesIsRefused() {
        assertThatThrownBy(() -> run(
                        NUMBERS,
                        job -> job.readText()
                                .orderBy(by -> by.asc(UnusualValuesTest::event))
                                .writeText()))
                .hasMessageContaining("have several classes");
        assertThatThrownBy(() -> run(
                        NUMBERS,
                        job -> job.readText()
                                .orderBy(by ->
                                        by.asc(line -> line.equals("2") ? (Object) 2.5 : (Object) Long.valueOf(line)))
                                .writeText()))
                .hasMessageContaining("have several classes");
    }

    @Test
    void unionHoldsBothSubclasses() {
        assertThat(run("1\n", job -> {
                    DataSet<Integer> times = job.readText().map(Integer::valueOf);
                    DataSet<Event> clicks = times.map(Click::new);
                    DataSet<Event> views = times.map(View::new);
                    clicks.union(views).repartition(2).map(Object::toString).writeText();
                }))
                .containsExactlyInAnyOrder("Click[time=1]", "View[time=1]");
    }

    @Test
    void subclassesWithTheSameComponentsAreRefusedInATable() {
        record Logged(Event event) {}

        assertThatThrownBy(() -> run(
                        NUMBERS,
                        job -> job.readText()
                                .map(line -> new Logged(event(line)))
                                .write(Json.output())))
                .hasMessageContaining("have the same components");
    }

    static final class Point {
        static final Point ORIGIN = new Point(0);

        final int x;

        Point(int x) {
            this.x = x;
        }
    }

    @Test
    void constantIsTheSameKeyAsItsCopy() {
        assertThat(run(
                        NUMBERS,
                        job -> job.readText()
                                .keyBy(line -> line.equals("1") ? Point.ORIGIN : new Point(Integer.parseInt(line) - 2))
                                .count()
                                .map((point, n) -> point.x + " " + (point == Point.ORIGIN) + " " + n)
                                .writeText()))
                .containsExactlyInAnyOrder("0 true 2", "1 false 1");
    }

    @Test
    void equalUrisAreOneKey() {
        assertThat(run(
                        "http://Example.com/%7e\nHTTP://example.com/%7E\n",
                        job -> job.readText().keyBy(URI::create).count().writeText()))
                .containsExactly("http://Example.com/%7e\t2");
    }

    @SuppressWarnings("UnusedVariable") // The fields are the key.
    static final class Both<A, B> {
        private final A first;
        private final B second;

        Both(A first, B second) {
            this.first = first;
            this.second = second;
        }
    }

    @Test
    void wholeNumbersMatchInAnyGenericKey() {
        assertThat(run(
                        NUMBERS,
                        job -> job.readText()
                                .semiJoin(
                                        job.readText(),
                                        line -> new Both<>("a", Integer.valueOf(line)),
                                        line -> new Both<>("a", Long.parseLong(line) + 1))
                                .writeText()))
                .containsExactlyInAnyOrder("2", "3");
    }

    @Test
    void joinOfPairsRefusesKeysOfDifferentClasses() {
        assertThatThrownBy(() -> run(
                        NUMBERS,
                        job -> job.readText()
                                .keyBy(line -> List.<Object>of("a", Integer.valueOf(line)))
                                .join(job.readText().keyBy(line -> List.<Object>of("a", Long.valueOf(line))))
                                .map(String::concat)
                                .writeText()))
                .hasMessageContainingAll("the same class", "java.lang.Integer");
    }

    static class Base {
        @Override
        public int hashCode() {
            return 0;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Base;
        }
    }

    static final class Derived extends Base {}

    @Test
    void keyThatEqualsOneOfAnotherClassIsRefused() {
        assertThatThrownBy(() -> run(
                        NUMBERS,
                        job -> job.readText()
                                .map(line -> line.equals("1") ? new Base() : new Derived())
                                .distinct()
                                .count()
                                .writeText()))
                .hasMessageContaining("inherits its equals");
    }

    @Test
    void emptyOptionalIntMatchesNothing() {
        assertThat(run(
                        NUMBERS,
                        job -> job.readText()
                                .semiJoin(job.readText(), line -> OptionalInt.empty(), line -> OptionalInt.empty())
                                .writeText()))
                .isEmpty();
    }

    public static class Person {
        private String name;
        private List<String> tags = new ArrayList<>();
        private Person boss;

        public void setName(String name) {
            this.name = name.toUpperCase(Locale.ROOT);
        }
    }

    @Test
    void beanKeepsItsDefaultsAndUsesItsSetters() {
        assertThat(run(
                        "{\"name\":\"a\",\"tags\":[],\"boss\":{\"name\":\"x\"}}\n",
                        job -> job.read(Json.of(Person.class))
                                .map(person -> person.name + person.boss.name + person.boss.tags)
                                .writeText()))
                .containsExactly("AX[]");
    }

    public static class Member {
        public String name;
        public Integer age = 18;
    }

    @Test
    void missingValueDoesNotBecomeTheDefaultOfABean() {
        assertThatThrownBy(() -> run(
                        "name,age\nb,\n", job -> job.read(Csv.of(Member.class)).write(Csv.output())))
                .hasMessageContaining("remove the default");
    }

    record Customer(String country, Integer age) {}

    @Test
    void nullKeyIsAMissingValueInATable() {
        assertThat(run(
                        "country,age\npt,1\nbr,\n",
                        job -> job.read(Csv.of(Customer.class))
                                .keyBy(Customer::age)
                                .count()
                                .write(Csv.output())))
                .containsExactlyInAnyOrder("key,value", "1,1", ",1");
    }
}
