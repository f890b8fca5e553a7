package dev.jangada.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.type.Type;
import dev.jangada.engine.task.CorruptSegmentException;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.Counters;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.planner.physical.JoinLimits;
import dev.jangada.storage.memory.InMemoryStorage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks by their counters which way programs take through the engine, and that memory changes no byte. */
class DataPathTest {
    private static final int ROWS = 5_000;
    private static final int SHOPS = 7;
    private static final long AMPLE = 256 << 20;

    record Sale(long id, String shop, double price) {}

    record Total(String shop, long count) {}

    record Place(String shop, boolean isEven) {}

    @TempDir
    private Path work;

    private record Run(Counters counters, String output) {}

    private static DataSet<Sale> sales(JobBuilder job, int rows) {
        return job.generate(2)
                .flatMap(task -> () -> LongStream.range(task * rows / 2, (task + 1) * rows / 2)
                        .mapToObj(id -> new Sale(id, "shop" + id % SHOPS, 1.0 / (id + 3)))
                        .iterator())
                .returns(Type.record(Sale.class));
    }

    private static DataSet<Sale> sales(JobBuilder job) {
        return sales(job, ROWS);
    }

    private Run run(JobDefinition definition, long memory) throws Exception {
        InMemoryStorage storage = new InMemoryStorage();
        Counters counters = new LocalJob(definition, storage, Files.createTempDirectory(work, "job"))
                .reducers(2)
                .joinLimits(new JoinLimits(1_000, 2))
                .memory(memory)
                .run();
        return new Run(counters, storage.output());
    }

    private long count(JobDefinition definition, Counter counter) throws Exception {
        return run(definition, AMPLE).counters().get(counter);
    }

    private static KeyedDataSet<Long, Long> loop(JobBuilder job) {
        KeyedDataSet<Long, Long> edges = sales(job).keyBy(Sale::id).mapValues(sale -> sale.id() / 2);
        return edges.max()
                .iterate(
                        3,
                        (labels, iteration) -> labels.leftJoin(edges.join(labels)
                                        .map((target, label) -> target)
                                        .values()
                                        .keyBy(target -> target)
                                        .min())
                                .map((label, offer) -> offer.orElse(label)));
    }

    static Stream<Named<JobDefinition>> programsWithoutAnOrder() {
        return Stream.of(
                Named.of(
                        "aggregate",
                        job -> sales(job)
                                .keyBy(Sale::shop)
                                .aggregate(Total.class, all -> all.count())
                                .writeText()),
                Named.of("distinct", job -> sales(job).distinct().writeText()),
                Named.of(
                        "countDistinct",
                        job -> sales(job)
                                .keyBy(Sale::shop)
                                .aggregate(Total.class, all -> all.countDistinct(Sale::id))
                                .writeText()),
                Named.of(
                        "reduce",
                        job -> sales(job)
                                .keyBy(Sale::id)
                                .reduce((a, b) -> a)
                                .keys()
                                .count()
                                .writeText()),
                Named.of(
                        "mapGroups",
                        job -> sales(job)
                                .keyBy(Sale::id)
                                .mapGroups((id, all) -> id)
                                .keys()
                                .count()
                                .writeText()),
                Named.of(
                        "top",
                        job -> sales(job)
                                .orderBy(by -> by.desc(Sale::price))
                                .limit(3)
                                .writeText()),
                Named.of(
                        "join",
                        job -> sales(job)
                                .join(sales(job), Sale::id, Sale::id)
                                .map((a, b) -> a)
                                .writeText()),
                Named.of(
                        "fullJoin",
                        job -> sales(job)
                                .fullJoin(sales(job), Sale::id, Sale::id)
                                .map((a, b) -> 1)
                                .writeText()),
                Named.of(
                        "semiJoin",
                        job -> sales(job)
                                .semiJoin(sales(job), Sale::id, Sale::id)
                                .writeText()),
                Named.of("loop", job -> loop(job).values().count().writeText()));
    }

    @ParameterizedTest
    @MethodSource("programsWithoutAnOrder")
    void sortsNothingAndWritesTheSameBytesWithAnyMemory(JobDefinition program) throws Exception {
        Run ample = run(program, AMPLE);
        Run least = run(program, TaskEnvironment.MIN_MEMORY);
        assertThat(ample.output()).isNotEmpty().isEqualTo(least.output());
        assertThat(ample.counters().get(Counter.SORTED_RECORDS)).isZero();
        assertThat(least.counters().get(Counter.SORTED_RECORDS)).isZero();
        assertThat(least.counters().get(Counter.SHUFFLE_BYTES))
                .isEqualTo(ample.counters().get(Counter.SHUFFLE_BYTES));
    }

    @Test
    void writtenPairsAreSortedAfterTheyAreAggregated() throws Exception {
        assertThat(count(job -> sales(job).keyBy(Sale::shop).count().writeText(), Counter.SORTED_RECORDS))
                .isEqualTo(SHOPS);
    }

    @Test
    void writtenPairsOfALoopAreSortedOnce() throws Exception {
        Run run = run(job -> loop(job).writeText(), AMPLE);
        assertThat(run.counters().get(Counter.SORTED_RECORDS)).isEqualTo(ROWS);
        long[] keys = run.output()
                .lines()
                .mapToLong(line -> Long.parseLong(line.substring(0, line.indexOf('\t'))))
                .toArray();
        assertThat(IntStream.range(1, ROWS).filter(i -> keys[i] < keys[i - 1]))
                .as("the starts of parts")
                .hasSize(1);
    }

    @Test
    void aFewKeysAreEncodedOnceInEachTask() throws Exception {
        assertThat(count(job -> sales(job).keyBy(Sale::shop).count().writeText(), Counter.COMBINE_ENCODED_KEYS))
                .isEqualTo(2 * SHOPS);
        assertThat(count(
                        job -> sales(job)
                                .keyBy(sale -> new Place(sale.shop(), sale.id() % 2 == 0))
                                .count()
                                .writeText(),
                        Counter.COMBINE_ENCODED_KEYS))
                .isEqualTo(2 * 2 * SHOPS);
    }

    @Test
    void largeKeysAreNotKeptAsObjects() throws Exception {
        JobDefinition program =
                job -> sales(job).keyBy(sale -> sale.shop().repeat(200)).count().discard();
        assertThat(count(program, Counter.COMBINE_ENCODED_KEYS)).isEqualTo(ROWS);
    }

    @Test
    void keysThatHardlyRepeatBypassTheTable() throws Exception {
        Counters counters = run(
                        job -> sales(job, 200_000).keyBy(Sale::id).count().discard(), AMPLE)
                .counters();
        assertThat(counters.get(Counter.COMBINE_INPUT_RECORDS)).isEqualTo(2 * 61_440);
        assertThat(counters.get(Counter.REDUCE_INPUT_GROUPS)).isEqualTo(200_000);
    }

    /** "Aa" and "BB" have the same hash code, and so do all texts of equally many of them. */
    private static String colliding(long number) {
        return Long.toBinaryString(number % 4_096 + 4_096).replace("0", "Aa").replace("1", "BB");
    }

    @Test
    void keysWithOneHashCodeStayApart() throws Exception {
        Run run = run(
                job -> sales(job, 4 * 4_096)
                        .keyBy(sale -> colliding(sale.id() / 2))
                        .count()
                        .values()
                        .writeText(),
                AMPLE);
        assertThat(run.output()).isEqualTo("4\n".repeat(4_096));
    }

    @Test
    void aFunctionThatRoundsGivesTheSameBytesWithAnyMemory() throws Exception {
        JobDefinition program = job -> sales(job, 300_000)
                .keyBy(sale -> sale.id() % 150_000 < 100_000 ? sale.id() : sale.id() % 10)
                .mapValues(Sale::price)
                .reduce(Double::sum)
                .writeText();
        assertThat(run(program, TaskEnvironment.MIN_MEMORY).output())
                .isEqualTo(run(program, AMPLE).output());
    }

    @Test
    void theRightSideOfAJoinMayHaveAKeyThatExceedsItsMemory() throws Exception {
        int rows = 900_000;
        Run run = run(
                job -> sales(job, 1_000)
                        .leftJoin(sales(job, rows), Sale::id, sale -> sale.id() * 0)
                        .map((left, right) -> right.isPresent())
                        .countByValue()
                        .sortByKey()
                        .values()
                        .writeText(),
                TaskEnvironment.MIN_MEMORY);
        assertThat(run.output()).isEqualTo("999\n" + rows + "\n");
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5, 6, 7, 11, 15, 19, 23, 40})
    void damageAnywhereInABlockOfAJoinIsDetected(int offset) {
        JobDefinition program = job ->
                sales(job).join(sales(job), Sale::id, Sale::id).map((a, b) -> a).writeText();
        LocalJob job =
                new LocalJob(program, new InMemoryStorage(), work).reducers(2).joinLimits(new JoinLimits(1_000, 2));
        assertThatThrownBy(job.damaging(offset)::run).isInstanceOf(CorruptSegmentException.class);
    }
}
