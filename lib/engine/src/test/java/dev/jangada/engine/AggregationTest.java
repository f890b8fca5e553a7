package dev.jangada.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Aggregates;
import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.function.AggregateFunction;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.Counters;
import dev.jangada.storage.memory.InMemoryStorage;
import dev.jangada.testsupport.Slow;
import dev.jangada.testsupport.Tier;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every aggregate uses the hash table, and gives the same bytes with any amount of memory. */
class AggregationTest {
    private static final int ROWS = 60_000;
    private static final int KEYS = 12_000;
    private static final int TASKS = 2;

    @TempDir
    Path work;

    record Row(long id, String key, long whole, double real, BigDecimal price, Optional<Long> maybe) {
        static Row of(long id) {
            Random random = new Random(id * 0x9E3779B97F4A7C15L);
            int key = random.nextInt(KEYS);
            return new Row(
                    id,
                    (key % 3 == 0 ? "a key that is too long for an entry " : "k") + key,
                    random.nextLong() >> random.nextInt(64),
                    Math.scalb(random.nextGaussian(), key % 50 == 0 ? random.nextInt(400) : 0),
                    BigDecimal.valueOf(random.nextLong() >> random.nextInt(64), random.nextInt(3)),
                    random.nextBoolean() ? Optional.of(id) : Optional.empty());
        }
    }

    record All(
            String key,
            long count,
            BigDecimal whole,
            double real,
            double mean,
            BigDecimal price,
            Optional<Long> maybe,
            String text) {}

    record Mixed(String key, long rows, double rounded) {}

    /** Rounds in each step, so that its result shows how the values were grouped. */
    static final class RoundedSum implements AggregateFunction<Double, Double, Double> {
        @Override
        public Double create() {
            return 0.0;
        }

        @Override
        public Double add(Double sum, Double value) {
            return sum + value;
        }

        @Override
        public Double merge(Double first, Double second) {
            return first + second;
        }

        @Override
        public Double finish(Double sum) {
            return sum;
        }
    }

    private static DataSet<All> all(DataSet<Row> rows) {
        return rows.keyBy(Row::key)
                .aggregate(
                        All.class,
                        all -> all.count()
                                .sum(Row::whole)
                                .sum(Row::real)
                                .average(Row::real)
                                .sum(Row::price)
                                .min(Row::maybe)
                                .max(row -> "t" + row.id()));
    }

    enum Program {
        COUNT,
        SUM,
        AVERAGE,
        MAX,
        SEVERAL,
        REDUCE,
        USER_DEFINED,
        MIXED,
        DECIMAL_KEYS,
        FIRST,
        TOP;

        void define(DataSet<Row> rows) {
            switch (this) {
                case COUNT -> rows.keyBy(Row::key).count().writeText();
                case SUM -> rows.keyBy(Row::key).mapValues(Row::id).sum().writeText();
                case AVERAGE ->
                    rows.keyBy(Row::key).mapValues(Row::real).average().writeText();
                case MAX -> rows.keyBy(Row::key).mapValues(Row::price).max().writeText();
                case SEVERAL -> all(rows).writeText();
                case REDUCE ->
                    rows.keyBy(Row::key)
                            .mapValues(Row::real)
                            .reduce(Double::sum)
                            .writeText();
                case USER_DEFINED ->
                    rows.keyBy(Row::key)
                            .mapValues(Row::real)
                            .aggregate(new RoundedSum())
                            .writeText();
                case MIXED ->
                    rows.keyBy(Row::key)
                            .aggregate(Mixed.class, all -> all.count().apply(Row::real, new RoundedSum()))
                            .writeText();
                case FIRST -> rows.keyBy(Row::key).first().writeText();
                case TOP -> rows.keyBy(Row::key).top(2, Row::real).writeText();
                case DECIMAL_KEYS ->
                    rows.keyBy(row -> BigDecimal.valueOf(row.id() % KEYS).setScale((int) (row.id() / KEYS)))
                            .count()
                            .writeText();
            }
        }
    }

    private Counters run(Program program, InMemoryStorage storage, long memory) throws Exception {
        String input = LongStream.range(0, ROWS)
                .mapToObj(id -> (1_000_000 + id) + "\n")
                .collect(Collectors.joining());
        JobDefinition job = builder -> program.define(builder.readText().map(line -> Row.of(Long.parseLong(line))));
        return new LocalJob(job, storage.with("in", input), Files.createTempDirectory(work, "job"))
                .splitBytes(input.length() / TASKS)
                .memory(memory)
                .run();
    }

    @ParameterizedTest
    @EnumSource
    @Slow
    void shufflesOneRecordForEachKeyAndTaskWithAnyMemory(Program program) throws Exception {
        InMemoryStorage ample = new InMemoryStorage();
        Counters counters = run(program, ample, 64 << 20);
        long shuffled = counters.get(Counter.REDUCE_INPUT_RECORDS);
        assertThat(shuffled).isLessThanOrEqualTo(TASKS * KEYS);
        assertThat(counters.get(Counter.SPILLED_RECORDS))
                .as("records that were written")
                .isEqualTo(shuffled);

        for (long memory : Tier.isLongForm() ? List.of(0L, 400L << 10) : List.of(400L << 10)) {
            InMemoryStorage scarce = new InMemoryStorage();
            Counters spilled = run(program, scarce, memory);
            assertThat(spilled.get(Counter.SPILLED_RECORDS)).isGreaterThan(shuffled);
            assertThat(spilled.get(Counter.REDUCE_INPUT_RECORDS)).isEqualTo(shuffled);
            assertThat(spilled.get(Counter.SHUFFLE_BYTES)).isEqualTo(counters.get(Counter.SHUFFLE_BYTES));
            assertThat(scarce.output()).isEqualTo(ample.output());
        }
    }

    @Test
    void resultsEqualThoseOfBigDecimal() throws Exception {
        InMemoryStorage storage = new InMemoryStorage();
        run(Program.SEVERAL, storage, 64 << 20);
        Map<String, List<Row>> groups = LongStream.range(0, ROWS)
                .mapToObj(id -> Row.of(1_000_000 + id))
                .collect(Collectors.groupingBy(Row::key, TreeMap::new, Collectors.toList()));
        List<String> expected = new ArrayList<>();
        groups.forEach((key, rows) -> {
            BigDecimal real = sum(rows, row -> new BigDecimal(row.real()));
            expected.add(Stream.of(
                            key,
                            rows.size(),
                            sum(rows, row -> BigDecimal.valueOf(row.whole())),
                            real.doubleValue(),
                            real.divide(BigDecimal.valueOf(rows.size()), MathContext.DECIMAL128)
                                    .doubleValue(),
                            sum(rows, Row::price).toPlainString(),
                            rows.stream()
                                    .flatMap(row -> row.maybe().stream())
                                    .min(Long::compare)
                                    .map(String::valueOf)
                                    .orElse(""),
                            "t" + rows.get(rows.size() - 1).id())
                    .map(String::valueOf)
                    .collect(Collectors.joining("\t")));
        });
        assertThat(storage.output()
                        .lines()
                        .sorted()
                        .map(AggregationTest::withParsedDoubles)
                        .toList())
                .isEqualTo(expected.stream()
                        .sorted()
                        .map(AggregationTest::withParsedDoubles)
                        .toList());
    }

    /** Counts how often it is encoded. */
    record Counted(long id, long rank) {
        static final AtomicLong READS = new AtomicLong();

        @Override
        public long id() {
            READS.incrementAndGet();
            return id;
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 5_000})
    void topDropsRecordsBeforeItEncodesThem(int limit) throws Exception {
        String input = LongStream.range(0, ROWS).mapToObj(id -> id + "\n").collect(Collectors.joining());
        InMemoryStorage storage = new InMemoryStorage().with("in", input);
        JobDefinition job = builder -> builder.readText()
                .map(line -> new Counted(Long.parseLong(line), Long.parseLong(line) * 7919 % ROWS))
                .orderBy(by -> by.desc(Counted::rank))
                .limit(limit)
                .map(Counted::rank)
                .writeText();
        Counted.READS.set(0);
        new LocalJob(job, storage, work).splitBytes(input.length() / TASKS + 1).run();
        assertThat(storage.output().lines().map(Long::valueOf))
                .containsExactlyElementsOf(
                        LongStream.range(0, limit).mapToObj(i -> ROWS - 1 - i).toList());
        assertThat(Counted.READS.get()).isLessThan(limit < 100 ? ROWS / 100 : ROWS);
    }

    private static List<Object> withParsedDoubles(String line) {
        List<Object> fields = new ArrayList<>(List.of(line.split("\t", -1)));
        IntStream.of(3, 4).forEach(i -> fields.set(i, Double.valueOf((String) fields.get(i))));
        return fields;
    }

    private static BigDecimal sum(List<Row> rows, Function<Row, BigDecimal> number) {
        return rows.stream().map(number).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    record Sale(String product, String user, long id, long qty) {}

    private static KeyedDataSet<String, Sale> sales(JobBuilder job) {
        return job.of(List.of(new Sale("ink", "ann", 12, 7))).keyBy(Sale::product);
    }

    @Test
    void refusesComponentsWhoseNamesShowAnotherOrder() throws Exception {
        record Counted(String product, long qty, long n) {}
        record Summed(String product, long id, long qty) {}
        record Free(String product, long total, long items) {}
        record Key(String p, String u) {}
        record ByBoth(String user, String product, long n) {}
        EngineAndLocalRun both = new EngineAndLocalRun(work);
        both.assertFails(
                job -> sales(job)
                        .aggregate(Counted.class, all -> all.count().sum(Sale::qty))
                        .writeText(),
                "qty would get the count, and n the sum of qty");
        both.assertFails(
                job -> sales(job)
                        .aggregate(Summed.class, all -> all.sum(Sale::qty).sum(Sale::id))
                        .writeText(),
                "id would get the sum of qty");
        both.assertFails(
                job -> sales(job)
                        .values()
                        .keyBy(sale -> new Key(sale.product(), sale.user()))
                        .aggregate(ByBoth.class, Aggregates::count)
                        .writeText(),
                "name them p, u");
        both.assertOutput(
                job -> sales(job)
                        .aggregate(Free.class, all -> all.count().sum(Sale::qty))
                        .writeText(),
                "ink\t1\t7");
    }
}
