package dev.jangada.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.type.Type;
import dev.jangada.planner.physical.JoinLimits;
import dev.jangada.storage.memory.InMemoryStorage;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The lines are b, a, c and a. The key of a is null, and that of b is less than that of c. */
@SuppressWarnings("NullAway") // The programs are written as users write them.
class NullKeysTest {
    @TempDir
    private Path work;

    enum Kind {
        B,
        C
    }

    record Item(String line) {
        private <T> T of(T ofB, T ofC) {
            return line.equals("a") ? null : line.equals("b") ? ofB : ofC;
        }

        String text() {
            return of("", "c");
        }

        Integer small() {
            return of(Integer.MIN_VALUE, 0);
        }

        Long large() {
            return of(Long.MIN_VALUE, 0L);
        }

        long plain() {
            return line.equals("b") ? Long.MIN_VALUE : line.charAt(0);
        }

        Double real() {
            return of(Double.NEGATIVE_INFINITY, 0.0);
        }

        BigDecimal price() {
            return of(new BigDecimal("1.50"), BigDecimal.TEN);
        }

        LocalDate day() {
            return of(LocalDate.MIN, LocalDate.EPOCH);
        }

        YearMonth month() {
            return of(YearMonth.of(2024, 1), YearMonth.of(2024, 2));
        }

        Kind kind() {
            return of(Kind.B, Kind.C);
        }
    }

    static Stream<MapFunction<Item, ?>> keys() {
        return Stream.of(
                (MapFunction<Item, String>) Item::text,
                (MapFunction<Item, String>) item -> item.text(),
                (MapFunction<Item, Integer>) Item::small,
                (MapFunction<Item, Long>) Item::large,
                (MapFunction<Item, Double>) Item::real,
                (MapFunction<Item, BigDecimal>) Item::price,
                (MapFunction<Item, LocalDate>) Item::day,
                (MapFunction<Item, YearMonth>) Item::month,
                (MapFunction<Item, Kind>) Item::kind);
    }

    private static DataSet<Item> items(JobBuilder job) {
        return job.readText().map(Item::new);
    }

    private static <K> KeyedDataSet<K, String> lines(JobBuilder job, MapFunction<Item, K> key) {
        return items(job).keyBy(key).mapValues(Item::line);
    }

    /** Also runs the program without broadcast joins. */
    private void assertOutput(JobDefinition program, String... lines) throws Exception {
        new EngineAndLocalRun(work).assertOutput(program, lines);
        InMemoryStorage storage = new InMemoryStorage().with("in", "b\na\nc\na\n");
        new LocalJob(program, storage, Files.createTempDirectory(work, "job"))
                .joinLimits(new JoinLimits(0, 0))
                .reducers(3)
                .splitBytes(4)
                .run();
        assertThat(storage.output().lines()).containsExactlyInAnyOrder(lines);
    }

    private List<String> ordered(JobDefinition program) throws Exception {
        InMemoryStorage storage = new InMemoryStorage().with("in", "b\na\nc\na\n");
        new LocalJob(program, storage, Files.createTempDirectory(work, "job")).run();
        return storage.output().lines().toList();
    }

    @ParameterizedTest
    @MethodSource("keys")
    <K> void nullKeysFormOneGroup(MapFunction<Item, K> key) throws Exception {
        assertOutput(
                job -> lines(job, key)
                        .count()
                        .map((found, n) -> (found == null) + " " + n)
                        .writeText(),
                "true 2",
                "false 1",
                "false 1");
        assertOutput(
                job -> lines(job, key)
                        .sortValuesBy(line -> line)
                        .mapGroups((found, all) -> (found == null) + " " + all.toList())
                        .values()
                        .writeText(),
                "true [a, a]",
                "false [b]",
                "false [c]");
        assertOutput(
                job -> {
                    var counts = lines(job, key).count().broadcastMap();
                    job.generate(1).map(task -> counts.get().get(null)).writeText();
                },
                "2");
    }

    @ParameterizedTest
    @MethodSource("keys")
    <K> void nullSortsFirst(MapFunction<Item, K> key) throws Exception {
        assertThat(ordered(job ->
                        items(job).orderBy(by -> by.asc(key)).map(Item::line).writeText()))
                .containsExactly("a", "a", "b", "c");
        assertThat(ordered(job -> items(job)
                        .orderBy(by -> by.desc(key))
                        .limit(3)
                        .map(Item::line)
                        .writeText()))
                .containsExactly("c", "b", "a");
    }

    @ParameterizedTest
    @MethodSource("keys")
    <K> void nullMatchesNothingInAJoinOfRecords(MapFunction<Item, K> key) throws Exception {
        assertOutput(
                job -> items(job)
                        .join(items(job), key, key)
                        .map((left, right) -> left.line() + right.line())
                        .writeText(),
                "bb",
                "cc");
        assertOutput(
                job -> items(job)
                        .leftJoin(items(job), key, key)
                        .map((left, right) -> left.line() + right.isPresent())
                        .writeText(),
                "afalse",
                "afalse",
                "btrue",
                "ctrue");
        assertOutput(job -> items(job).antiJoin(items(job), key, key).writeText(), "a", "a");
        assertOutput(job -> items(job).semiJoin(items(job), key, key).writeText(), "b", "c");
    }

    /** The results of a grouping are joined by a merge. */
    @ParameterizedTest
    @MethodSource("keys")
    <K> void nullMatchesNothingInAJoinOfGroups(MapFunction<Item, K> key) throws Exception {
        assertOutput(
                job -> lines(job, key)
                        .max()
                        .join(lines(job, key).min())
                        .map(String::concat)
                        .values()
                        .writeText(),
                "bb",
                "cc");
        assertOutput(
                job -> lines(job, key)
                        .max()
                        .fullJoin(lines(job, key).min())
                        .map((left, right) -> left.orElse("-") + right.orElse("-"))
                        .values()
                        .writeText(),
                "a-",
                "-a",
                "bb",
                "cc");
    }

    /** Only one side of these joins has null, and their keys differ in length. */
    @Test
    void nullableKeysAreJoinedWithPlainOnes() throws Exception {
        assertOutput(
                job -> lines(job, Item::large)
                        .leftJoin(lines(job, Item::plain))
                        .map((left, right) -> left + right.orElse("-"))
                        .values()
                        .writeText(),
                "a-",
                "a-",
                "bb",
                "c-");
        assertOutput(
                job -> job.readText()
                        .countByValue()
                        .fullJoin(lines(job, Item::text).max())
                        .map((left, right) -> right.orElse("-"))
                        .map((key, right) -> key + right)
                        .writeText(),
                "a-",
                "b-",
                "cc",
                "b",
                "nulla");
    }

    @Test
    void emittedTextsShareAShuffleWithNullableKeys() throws Exception {
        assertOutput(
                job -> lines(job, Item::text)
                        .mapValues(line -> 1L)
                        .union(job.readText().flatMapToPairs(Type.STRING, Type.LONG, (line, out) -> out.emit("c", 1L)))
                        .sum()
                        .map((key, n) -> key + n)
                        .writeText(),
                "null2",
                "1",
                "c5");
    }

    @Test
    void nullIsWrittenAsAnEmptyColumn() throws Exception {
        assertOutput(job -> lines(job, Item::kind).count().writeText(), "\t2", "B\t1", "C\t1");
    }

    @Test
    void nullIsRefusedIfALaterTypeLacksIt() {
        new EngineAndLocalRun(work)
                .assertFails(
                        job -> job.readText()
                                .countByValue()
                                .union(lines(job, Item::text).count())
                                .sum()
                                .returns(Type.STRING, Type.LONG)
                                .writeText(),
                        "the key function returned null");
    }
}
