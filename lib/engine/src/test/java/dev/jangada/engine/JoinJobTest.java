package dev.jangada.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.Tsv;
import dev.jangada.storage.memory.InMemoryStorage;
import dev.jangada.testsupport.Slow;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks joins against nested loops, including keys that are prefixes of each other. */
class JoinJobTest {
    private static final long SEED = 12;
    private static final String[] KEYS = {
        "", "\0", "\1", "a", "a\0", "a\0\0", "a\1", "a\0\1", "b", "only users", "only visits"
    };

    /**
     * The inputs have the names of output parts, because any other text file is rejected if it has a NUL near its
     * start.
     */
    private static final String USERS = "part-m-00000";

    private static final String VISITS = "part-m-00001";

    @TempDir
    private Path work;

    record User(String name, long id) {}

    record Visit(String user, String url) {}

    private final List<User> users = new ArrayList<>();
    private final List<Visit> visits = new ArrayList<>();
    private int splitBytes = 700;

    JoinJobTest() {
        Random random = new Random(SEED);
        users.add(new User("\0\1", -1));
        visits.add(new Visit("\0\1", "/"));
        for (int i = 0; i < 40; i++) {
            users.add(new User(KEYS[random.nextInt(KEYS.length - 1)], i));
        }
        for (int i = 0; i < 300; i++) {
            String name = KEYS[random.nextInt(KEYS.length)];
            visits.add(new Visit(name.equals("only users") ? "a" : name, "/" + i));
        }
    }

    private static KeyedDataSet<String, User> users(JobBuilder job) {
        return job.read(Tsv.of(User.class), "users").keyBy(User::name);
    }

    private static KeyedDataSet<String, Visit> visits(JobBuilder job) {
        return job.read(Tsv.of(Visit.class), "visits").keyBy(Visit::user);
    }

    private List<String> run(JobDefinition job, int reducers, long memory) throws Exception {
        InMemoryStorage storage = new InMemoryStorage()
                .with(
                        USERS,
                        users.stream()
                                .map(user -> user.name() + "\t" + user.id() + "\n")
                                .collect(Collectors.joining()))
                .with(
                        VISITS,
                        visits.stream()
                                .map(visit -> visit.user() + "\t" + visit.url() + "\n")
                                .collect(Collectors.joining()));
        new LocalJob(job, storage, work)
                .input("users", USERS)
                .input("visits", VISITS)
                .reducers(reducers)
                .splitBytes(splitBytes)
                .memory(memory)
                .run();
        return storage.output().lines().toList();
    }

    private List<User> usersOf(Visit visit) {
        return users.stream().filter(user -> user.name().equals(visit.user())).toList();
    }

    private List<String> joined() {
        return visits.stream()
                .flatMap(visit -> usersOf(visit).stream().map(user -> visit.user() + "\t" + visit.url() + user.id()))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"1,100000000", "5,100000000", "5,1"})
    void joinsPairUpValues(int reducers, long memory) throws Exception {
        assertThat(run(
                        job -> visits(job)
                                .join(users(job))
                                .map((visit, user) -> visit.url() + user.id())
                                .writeText(),
                        reducers,
                        memory))
                .containsExactlyInAnyOrderElementsOf(joined());
        assertThat(run(
                        job -> visits(job)
                                .join(users(job))
                                .flatMap((visit, user) -> user.id() % 2 == 0
                                        ? List.<String>of()
                                        : Collections.nCopies(2, visit.url() + user.id()))
                                .writeText(),
                        reducers,
                        memory))
                .containsExactlyInAnyOrderElementsOf(joinedTwiceIfOdd());
    }

    @ParameterizedTest
    @CsvSource({"1,0", "3,0", "3,40000000"})
    @Slow
    void joinResultCanBeGroupedWithOrWithoutBroadcastJoin(int reducers, int longest) throws Exception {
        splitBytes = longest == 0 ? 700 : 1 << 24;
        users.add(new User("x".repeat(longest), 0));
        Map<Long, Long> counts = new TreeMap<>();
        visits.forEach(visit -> usersOf(visit).forEach(user -> counts.merge(user.id(), 1L, Long::sum)));
        assertThat(run(
                        job -> visits(job)
                                .join(users(job))
                                .map((visit, user) -> user.id())
                                .values()
                                .countByValue()
                                .writeText(),
                        reducers,
                        1 << 20))
                .containsExactlyInAnyOrderElementsOf(counts.entrySet().stream()
                        .map(count -> count.getKey() + "\t" + count.getValue())
                        .toList());
        assertThat(run(
                        job -> visits(job)
                                .leftJoin(users(job))
                                .map((visit, user) -> user.isPresent())
                                .values()
                                .filter(found -> !found)
                                .countByValue()
                                .writeText(),
                        reducers,
                        1 << 20))
                .containsExactly("false\t"
                        + visits.stream()
                                .filter(visit -> usersOf(visit).isEmpty())
                                .count());
    }

    private List<String> joinedTwiceIfOdd() {
        return visits.stream()
                .flatMap(visit -> usersOf(visit).stream()
                        .filter(user -> user.id() % 2 != 0)
                        .flatMap(user -> Stream.of(1, 2).map(i -> visit.user() + "\t" + visit.url() + user.id())))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"1,100000000", "5,1"})
    void leftJoinKeepsUnmatchedRecords(int reducers, long memory) throws Exception {
        List<String> expected = new ArrayList<>(joined());
        visits.stream()
                .filter(visit -> usersOf(visit).isEmpty())
                .forEach(visit -> expected.add(visit.user() + "\t" + visit.url() + "?"));

        assertThat(run(
                        job -> visits(job)
                                .leftJoin(users(job))
                                .map((visit, user) -> visit.url()
                                        + user.map(User::id)
                                                .map(String::valueOf)
                                                .orElse("?"))
                                .writeText(),
                        reducers,
                        memory))
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    @ParameterizedTest
    @CsvSource({"1,100000000", "5,1"})
    void cogroupSeesAllValuesOfBothSides(int reducers, long memory) throws Exception {
        TreeSet<String> keys = new TreeSet<>();
        users.forEach(user -> keys.add(user.name()));
        visits.forEach(visit -> keys.add(visit.user()));
        List<String> expected = keys.stream()
                .map(key -> key + "\t"
                        + visits.stream()
                                .filter(visit -> visit.user().equals(key))
                                .count() + " "
                        + users.stream()
                                .filter(user -> user.name().equals(key))
                                .map(User::id)
                                .toList())
                .toList();

        assertThat(run(
                        job -> visits(job)
                                .cogroup(users(job))
                                .map((mine, others) -> {
                                    int count = 0;
                                    for (Visit visit : mine) {
                                        count += visit.url().startsWith("/") ? 1 : 0;
                                    }
                                    return count + " "
                                            + others.stream().map(User::id).toList();
                                })
                                .writeText(),
                        reducers,
                        memory))
                .containsExactlyInAnyOrderElementsOf(expected);
    }
}
