package dev.jangada.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyValue;
import dev.jangada.testing.LocalRun;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Runs programs that use the classes and the nulls of plain Java. */
@SuppressWarnings({"NullAway", "StringSplitter"}) // The programs are written as users write them.
class OrdinaryJavaTest {
    private static final String USERS = "name,age\na,1\nb,\nc,3\n";

    record User(String name, Integer age) {}

    record Tagged(String name, String tag) {}

    record Counted<T>(T value, long n) {}

    private static List<String> run(String input, JobDefinition job) {
        return LocalRun.of(job).input(input).run().output();
    }

    private static Map<String, String> row(String line) {
        Map<String, String> row = new LinkedHashMap<>();
        row.put("sku", line);
        row.put("category", "tools");
        return row;
    }

    @Test
    void distinctKeepsTheOrderOfAMap() {
        assertThat(run(
                        "A\nA\n",
                        job -> job.readText()
                                .map(OrdinaryJavaTest::row)
                                .distinct()
                                .map(row -> String.join(";", row.values()))
                                .writeText()))
                .containsExactly("A;tools");
    }

    @Test
    void keyKeepsTheOrderOfAMap() {
        assertThat(run(
                        "A\nA\n",
                        job -> job.readText()
                                .map(OrdinaryJavaTest::row)
                                .countByValue()
                                .map((row, n) -> row.values() + " " + n)
                                .writeText()))
                .containsExactly("[A, tools] 2");
    }

    @Test
    void keyOfAnUnknownClassIsRefusedIfItWouldLoseItsOrder() {
        assertThatThrownBy(() -> run(
                        "A\n",
                        job -> job.readText()
                                .flatMap(line -> List.of(row(line)))
                                .countByValue()
                                .map((row, n) -> row.toString())
                                .writeText()))
                .hasMessageContaining("the order of its elements");
    }

    @Test
    void secondConsumerDoesNotReorderASet() {
        JobDefinition definition = job -> {
            DataSet<Set<String>> words = job.readText().map(line -> new LinkedHashSet<>(List.of(line.split(" "))));
            words.map(set -> String.join(" ", set)).writeText("joined");
            words.count().writeText("count");
        };
        assertThat(LocalRun.of(definition)
                        .input("the raft sails\n")
                        .run()
                        .outputs()
                        .get("joined"))
                .containsExactly("the raft sails");
    }

    record Versions(Map<Integer, String> byNumber) {}

    private static Versions versions(Comparator<Integer> order) {
        Map<Integer, String> map = new TreeMap<>(order);
        map.putAll(Map.of(1, "old", 2, "new"));
        return new Versions(map);
    }

    @Test
    void comparatorIsKeptOrRefused() {
        assertThat(run(
                        "x\n",
                        job -> job.readText()
                                .map(line -> versions(Collections.reverseOrder()))
                                .repartition(2)
                                .map(all -> all.byNumber().values().iterator().next())
                                .writeText()))
                .containsExactly("new");
        assertThatThrownBy(() -> run(
                        "x\n",
                        job -> job.readText()
                                .map(line -> versions((a, b) -> b - a))
                                .repartition(2)
                                .map(Versions::toString)
                                .writeText()))
                .hasMessageContaining("a TreeMap has a comparator that Jangada cannot store");
    }

    @Test
    void valueClassesOfTheJdkAreKeysAndHaveTheirOrder() {
        assertThat(run(
                        "2024-01-30\n2024-01-31\n",
                        job -> job.readText()
                                .keyBy(day -> YearMonth.from(LocalDate.parse(day)))
                                .count()
                                .write(Csv.output())))
                .containsExactly("key,value", "\"2024-01\",2");
        assertThat(run(
                        "20\n120\n",
                        job -> job.readText()
                                .keyBy(line -> "k")
                                .mapValues(line -> Duration.ofMinutes(Long.parseLong(line)))
                                .max()
                                .writeText()))
                .containsExactly("k\tPT2H");
    }

    record Posting(String word, Set<String> docs) {}

    @Test
    void mutableComponentIsMergedAndAHashSetIsWrittenSorted() {
        assertThat(run(
                        "p\nd2\nd1\n",
                        job -> job.readText()
                                .map(doc -> new Posting("raft", new HashSet<>(Set.of(doc))))
                                .keyBy(Posting::word)
                                .reduce((a, b) -> {
                                    a.docs().addAll(b.docs());
                                    return a;
                                })
                                .values()
                                .write(Json.output())))
                .containsExactly("{\"word\":\"raft\",\"docs\":[\"d1\",\"d2\",\"p\"]}");
    }

    @Test
    void arraysAndSortedSetsAreReduced() {
        assertThat(run(
                        "2\n1\n1\n",
                        job -> job.readText()
                                .keyBy(line -> "k")
                                .mapValues(line -> new double[] {Double.parseDouble(line), 1})
                                .reduce((a, b) -> new double[] {a[0] + b[0], a[1] + b[1]})
                                .writeText()))
                .containsExactly("k\t4.0\t3.0");
        assertThat(run(
                        "/c\n/a\n",
                        job -> job.readText()
                                .keyBy(line -> "k")
                                .mapValues(line -> new TreeSet<>(Set.of(line)))
                                .reduce((a, b) -> {
                                    a.addAll(b);
                                    return a;
                                })
                                .map((key, paths) -> paths.last())
                                .writeText()))
                .containsExactly("/c");
    }

    public static class Product {
        @Column("product_name")
        private String name;

        private int stock;

        public String getName() {
            return name;
        }

        public void setName(String name) {
            this.name = name.strip();
        }

        Product merge(Product other) {
            stock += other.stock;
            return this;
        }
    }

    @Test
    void beanIsReadThroughItsSettersAndIsReduced() {
        assertThat(run(
                        "product_name,stock\n saw ,1\nsaw,2\n",
                        job -> job.read(Csv.of(Product.class))
                                .keyBy(Product::getName)
                                .reduce(Product::merge)
                                .values()
                                .write(Csv.output())))
                .containsExactly("product_name,stock", "saw,3");
    }

    static final class Account {
        final long id;
        final String owner;

        Account(long id, String owner) {
            this.id = id;
            this.owner = owner;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Account account && account.id == id;
        }

        @Override
        public int hashCode() {
            return Long.hashCode(id);
        }
    }

    @Test
    void keyWhoseEqualsIgnoresAFieldIsRefused() {
        assertThatThrownBy(() -> run(
                        "a\n",
                        job -> job.readText()
                                .map(line -> new Account(1, line))
                                .distinct()
                                .map(account -> account.owner)
                                .writeText()))
                .hasMessageContaining("has its own equals");
    }

    static final class Side {
        static final Side LEFT = new Side();
        static final Side RIGHT = new Side();
    }

    record Turn(Side side) {}

    @Test
    void constantKeepsItsIdentity() {
        assertThat(run(
                        "a\n",
                        job -> job.readText()
                                .map(line -> new Turn(Side.RIGHT))
                                .repartition(2)
                                .map(turn -> turn.side() == Side.RIGHT && turn.side() != Side.LEFT)
                                .writeText()))
                .containsExactly("true");
    }

    @Test
    void differentConstantsAreDifferentKeys() {
        assertThat(run(
                        "a\nb\n",
                        job -> job.readText()
                                .map(line -> new Turn(line.equals("a") ? Side.LEFT : Side.RIGHT))
                                .distinct()
                                .count()
                                .writeText()))
                .containsExactly("2");
    }

    static class Link {
        @Nullable
        Link next;
    }

    @Test
    void cycleIsRefused() {
        assertThatThrownBy(() -> run(
                        "a\n",
                        job -> job.readText()
                                .map(line -> {
                                    Link link = new Link();
                                    link.next = link;
                                    return link;
                                })
                                .repartition(2)
                                .count()
                                .writeText()))
                .hasMessageContaining("refers to itself");
    }

    static final class Money {
        transient long cents;

        Money(long cents) {
            this.cents = cents;
        }
    }

    record Price(String item, Money price) {}

    @Test
    void unknownClassIsRefusedWithTheLineThatAddsIt() {
        assertThatThrownBy(() -> run("", job -> job.read(Csv.of(Price.class)).write(Csv.output())))
                .hasMessageContainingAll("component price of record", "job.type(Money.class, ");
    }

    @Test
    void registeredClassServesInEveryPosition() {
        assertThat(run("item,price\na,5\nb,5\nc,70\n", job -> {
                    job.type(Money.class, Long.class, money -> money.cents, Money::new);
                    job.type(Path.class, String.class, Path::toString, Path::of);
                    job.read(Csv.of(Price.class))
                            .keyBy(Price::price)
                            .mapValues(price -> Path.of(price.item()))
                            .max()
                            .map((money, path) -> new Price(path.toString(), money))
                            .orderBy(by -> by.desc(Price::price))
                            .write(Csv.output());
                }))
                .containsExactly("item,price", "c,70", "b,5");
    }

    @Test
    void resultOfAnyLambdaIsATable() {
        assertThat(run(
                        "a b\n",
                        job -> job.readText()
                                .flatMap(line -> List.of(line.split(" ")).stream()
                                        .map(tag -> new Tagged("ana", tag))
                                        .toList())
                                .write(Csv.output())))
                .containsExactly("name,tag", "ana,a", "ana,b");
        assertThat(run(
                        "a\na\n",
                        job -> job.readText()
                                .countByValue()
                                .map((word, n) -> new Counted<>(word, n))
                                .write(Csv.output())))
                .containsExactly("value,n", "a,2");
        assertThat(run(
                        "a\n",
                        job -> job.readText()
                                .keyBy(line -> line)
                                .flatMapGroups((key, all) -> List.of(new Counted<>(1.5, 2)))
                                .write(Json.output())))
                .containsExactly("{\"key\":\"a\",\"value\":1.5,\"n\":2}");
        assertThat(run(
                        "A\n",
                        job -> job.readText()
                                .map(line -> (Map<String, Object>) new LinkedHashMap<String, Object>(row(line)))
                                .write(Csv.output())))
                .containsExactly("sku,category", "A,tools");
    }

    @Test
    void mapOfAKnownClassIsWrittenAsColumnsToo() {
        assertThat(run("A\n", job -> job.readText().map(OrdinaryJavaTest::row).write(Csv.output())))
                .containsExactly("sku,category", "A,tools");
    }

    @Test
    void erasedRecordsOfDifferentClassesAreRefused() {
        assertThatThrownBy(() -> run(
                        "a\n",
                        job -> job.readText()
                                .flatMap(line -> List.of(new Tagged(line, line), new User(line, 1)))
                                .write(Csv.output())))
                .hasMessageContaining("give all rows the same columns");
    }

    @Test
    void missingFieldIsNullAndSurvivesAShuffle() {
        assertThat(run(
                        USERS,
                        job -> job.read(Csv.of(User.class))
                                .orderBy(by -> by.asc(User::name))
                                .write(Csv.output())))
                .containsExactly("name,age", "a,1", "b,", "c,3");
        assertThat(run(
                        "{\"age\":1}\n{\"name\":\"b\",\"age\":null}\n",
                        job -> job.read(Json.of(User.class)).map(User::toString).writeText()))
                .containsExactly("User[name=null, age=1]", "User[name=b, age=null]");
    }

    record Ages(String name, long known, Long sum, Integer youngest, Double mean) {}

    @Test
    void aggregatesSkipNull() {
        assertThat(run(
                        USERS,
                        job -> job.read(Csv.of(User.class))
                                .keyBy(user -> user.name().equals("b") ? "b" : "others")
                                .aggregate(
                                        Ages.class,
                                        all -> all.count(User::age)
                                                .sum(User::age)
                                                .min(User::age)
                                                .average(User::age))
                                .orderBy(by -> by.asc(Ages::name))
                                .write(Csv.output())))
                .containsExactly("name,known,sum,youngest,mean", "b,0,,,", "others,2,4,1,2.0");
    }

    @Test
    void nullPassesToTheNextFunction() {
        assertThat(run(
                        USERS,
                        job -> job.read(Csv.of(User.class))
                                .map(User::age)
                                .filter(Objects::nonNull)
                                .writeText()))
                .containsExactly("1", "3");
        assertThat(run(
                        USERS,
                        job -> job.read(Csv.of(User.class))
                                .keyBy(user -> "k")
                                .mapValues(User::age)
                                .filter((key, age) -> age != null)
                                .sum()
                                .writeText()))
                .containsExactly("k\t4");
    }

    @Test
    void nullThatIsNotInsideAValueIsRefusedAtAShuffle() {
        assertThatThrownBy(() -> run(
                        USERS,
                        job -> job.read(Csv.of(User.class))
                                .map(User::age)
                                .distinct()
                                .writeText()))
                .hasMessageContaining("returned null");
        assertThatThrownBy(() -> run(
                        USERS,
                        job -> job.read(Csv.of(User.class))
                                .keyBy(User::name)
                                .mapValues(User::age)
                                .min()
                                .writeText()))
                .hasMessageContaining("returned null");
    }

    @Test
    void keyWithANullComponentIsGroupedButMatchesNothing() {
        assertThat(run(
                        USERS + "b,\n",
                        job -> job.read(Csv.of(User.class)).distinct().count().writeText()))
                .containsExactly("3");
        assertThat(run(USERS, job -> {
                    DataSet<User> users = job.read(Csv.of(User.class));
                    users.join(users, user -> user, user -> user)
                            .map((left, right) -> left.name())
                            .writeText();
                }))
                .containsExactlyInAnyOrder("a", "c");
    }

    @Test
    void boxedJoinKeyThatIsNullMatchesNothing() {
        assertThat(run(USERS, job -> {
                    DataSet<User> users = job.read(Csv.of(User.class));
                    users.leftJoin(users, User::age, User::age)
                            .map((left, right) -> left.name() + right.isPresent())
                            .writeText();
                }))
                .containsExactlyInAnyOrder("atrue", "bfalse", "ctrue");
    }

    @Test
    void nestedObjectsOfUnknownClassesAreJson() {
        assertThat(run(
                        "a\n",
                        job -> job.readText()
                                .map(line -> {
                                    Map<String, Object> details = new HashMap<>();
                                    details.put("tags", new ArrayList<>(List.of(line, 1)));
                                    details.put("owner", new User(line, null));
                                    return new KeyValue<>(line, details);
                                })
                                .write(Json.output())))
                .containsExactly(
                        "{\"key\":\"a\",\"value\":{\"owner\":{\"name\":\"a\",\"age\":null},\"tags\":[\"a\",1]}}");
    }
}
