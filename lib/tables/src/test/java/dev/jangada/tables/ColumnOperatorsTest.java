package dev.jangada.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.jangada.api.Arguments;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.type.Type;
import dev.jangada.data.PartCache;
import dev.jangada.engine.SequentialJob;
import dev.jangada.engine.source.InputPattern;
import dev.jangada.engine.source.SplitRequest;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.Counters;
import dev.jangada.engine.task.ProgressSink;
import dev.jangada.engine.task.SkipMode;
import dev.jangada.engine.task.StepResultParts;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.planner.GraphSource;
import dev.jangada.planner.JobGraph;
import dev.jangada.storage.memory.InMemoryStorage;
import dev.jangada.tables.ColumnPrograms.Branch;
import dev.jangada.tables.ColumnPrograms.Case;
import dev.jangada.tables.ColumnPrograms.Item;
import dev.jangada.tables.ColumnPrograms.Kind;
import dev.jangada.tables.ColumnPrograms.Sale;
import dev.jangada.tables.ColumnPrograms.Tables;
import dev.jangada.tables.ColumnPrograms.Variation;
import dev.jangada.testsupport.Tier;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.parquet.format.ConvertedType;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs each program on column vectors and on records, and compares the outputs, the failures and the counters. A task
 * that may skip records takes no batches, and serves as the reference.
 */
class ColumnOperatorsTest {
    private static final long SEED = 20270109;
    private static final int ROWS = 3_000;
    private static final SkipMode RECORDS = new SkipMode(Set.of(-1L), SkipMode.Listener.NONE);

    private static final List<Counter> COMPARED = List.of(
            Counter.MAP_INPUT_RECORDS,
            Counter.MAP_OUTPUT_RECORDS,
            Counter.MAP_OUTPUT_BYTES,
            Counter.COMBINE_INPUT_RECORDS,
            Counter.COMBINE_OUTPUT_RECORDS,
            Counter.SHUFFLE_BYTES);

    @TempDir
    private static Path work;

    private static InMemoryStorage files;

    private record Run(String output, Counters counters) {}

    private static Sale sale(long id, String format) {
        Random random = new Random(SEED + 1_000_003 * id);
        List<String> shops = List.of(
                "North",
                "south",
                "\u00e9\ud83d\ude00",
                format.equals("csv") ? "ab" : "a\0b",
                "a name of more than forty bytes, no less");
        double[] prices = {Double.NaN, -0.0, 0.0, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY};
        int choice = random.nextInt(1_000);
        return new Sale(
                id == 2_500 ? 1L << 40 : id,
                choice % 23 == 0 ? null : shops.get(random.nextInt(shops.size())),
                "https://example.org/" + random.nextInt(1 << 20) + (choice % 50 == 0 ? "\u00fc" : ""),
                random.nextInt(20) - 10,
                choice < prices.length ? prices[choice] : random.nextGaussian() * 100,
                id > 1_500 && choice % 3 == 0 ? null : random.nextInt(5),
                choice % 5 == 0 ? Optional.empty() : Optional.of(LocalDate.ofEpochDay(random.nextInt(800))),
                BigDecimal.valueOf(random.nextInt(10_000), 2),
                Kind.values()[choice % 2],
                random.nextInt(4) / 3f,
                random.nextBoolean());
    }

    @BeforeAll
    static void writeTables() throws Exception {
        System.out.println("ColumnOperatorsTest seed " + SEED);
        files = new InMemoryStorage();
        for (String format : List.of("csv", "parquet")) {
            write("sales_" + format, Sale.class, ROWS, id -> sale(id, format));
            write("more_" + format, Sale.class, ROWS / 2, id -> sale(ROWS + id, format));
            write("items_" + format, Item.class, 4, i -> new Item((int) i % 3, "item " + i));
        }
        write("region=east/a", Item.class, 100, i -> new Item(1, ""));
        write("region=west/a", Item.class, 100, i -> new Item(2, ""));
        write("many_parquet", Item.class, 70_000, i -> new Item((int) (i < 65_000 ? i : i % 97), "n" + i % 3));
    }

    private static <T> void write(String name, Class<T> record, int rows, LongFunction<T> row) throws Exception {
        InMemoryStorage output = new InMemoryStorage();
        JobDefinition definition = job -> job.generate(1)
                .flatMap(task -> LongStream.range(0, rows).mapToObj(row).toList())
                .returns(Type.record(record))
                .write(name.endsWith("csv") ? Csv.output() : Parquet.output());
        run(() -> JobGraph.of(definition, Arguments.none()), output, SkipMode.OFF);
        files.with(name, output.parts().values().iterator().next());
    }

    private static Run run(Case each, String format, SkipMode mode) throws Exception {
        return run(each, format, Optional.empty(), mode);
    }

    private static Run run(Case each, String format, Optional<Variation> variation, SkipMode mode) throws Exception {
        JobDefinition definition = job -> each.program().accept(new Tables(job, format, variation));
        InMemoryStorage output = new InMemoryStorage();
        Counters counters = run(() -> JobGraph.of(definition, Arguments.none()).with(each.limits()), output, mode);
        return new Run(output.output(), counters);
    }

    private static Counters run(GraphSource graphs, InMemoryStorage output, SkipMode mode) throws Exception {
        TaskEnvironment environment = new TaskEnvironment(
                Files.createTempDirectory(work, "job"),
                16 << 20,
                files,
                output.area(),
                ProgressSink.NONE,
                CancellationCheck.NEVER,
                mode,
                StepResultParts.NONE,
                PartCache.NONE);
        List<InputPattern> inputs = graphs.get().inputNames().names().stream()
                .flatMap(name -> filesOf(name).map(file -> new InputPattern(name, file, file)))
                .toList();
        return new SequentialJob(environment, new SplitRequest(inputs, 1, 0, 1), segments -> segments)
                .run(graphs)
                .counters();
    }

    private static Stream<String> filesOf(String input) {
        if (input.startsWith("both")) {
            return Stream.of(input.replace("both", "sales"), input.replace("both", "more"));
        }
        return input.startsWith("branches") ? Stream.of("region=east/a", "region=west/a") : Stream.of(input);
    }

    static Stream<Case> programs() {
        return Stream.of(
                        ColumnPrograms.AGGREGATES,
                        ColumnPrograms.FILTERS_AND_RANKS,
                        ColumnPrograms.JOINS,
                        ColumnPrograms.CHANGED_VALUES)
                .flatMap(List::stream);
    }

    static List<Case> failures() {
        return ColumnPrograms.FAILURES;
    }

    @ParameterizedTest
    @MethodSource("programs")
    void columnsGiveTheResultOfRecordsAndBuildFew(Case each) throws Exception {
        boolean hasCsv = Tier.isLongForm() || each.name().length() % 3 == 0;
        for (String format : hasCsv ? List.of("csv", "parquet") : List.of("parquet")) {
            Run actual = run(each, format, SkipMode.OFF);
            assertSame(format, actual, run(each, format, RECORDS));
            assertThat(actual.output()).isNotEmpty();
            if (format.equals("parquet")) {
                double rows = actual.counters().get(Counter.MAP_BATCHED_RECORDS);
                assertThat(rows).isGreaterThanOrEqualTo(ROWS - 1);
                assertThat(actual.counters().get(Counter.MAP_BUILT_RECORDS) / rows)
                        .as("records for each row")
                        .isLessThanOrEqualTo(each.records());
                assertThat(actual.counters().get(Counter.MAP_LATE_VALUES) / rows)
                        .as("values for each row")
                        .isLessThanOrEqualTo(each.values());
            }
        }
    }

    @Test
    void variationsOfTheProgramsGiveTheResultOfRecords() throws Exception {
        Random random = new Random(SEED);
        List<Case> programs =
                programs().filter(each -> !each.name().contains("bypass")).toList();
        for (int round = Tier.isLongForm() ? 500 : 6; round > 0; round--) {
            Case each = programs.get(random.nextInt(programs.size()));
            String format = random.nextInt(4) == 0 ? "csv" : "parquet";
            Optional<Variation> variation = Optional.of(new Variation(
                    random.nextBoolean(),
                    random.ints(random.nextInt(3), 0, ColumnPrograms.FILTERS.size())
                            .boxed()
                            .toList()));
            assertSame(
                    each + " of " + format + " with " + variation,
                    run(each, format, variation, SkipMode.OFF),
                    run(each, format, variation, RECORDS));
        }
    }

    private static void assertSame(String program, Run actual, Run expected) {
        assertThat(expected.counters().get(Counter.MAP_BATCHED_RECORDS)).isZero();
        assertThat(actual.output()).as(program).isEqualTo(expected.output());
        assertThat(COMPARED.stream().map(actual.counters()::get))
                .as("%s of %s", COMPARED, program)
                .isEqualTo(COMPARED.stream().map(expected.counters()::get).toList());
    }

    @SuppressWarnings("ArrayRecordComponent")
    record Raw(int units, byte[] name) {}

    @Test
    void aRejectedRowIsNotCountedAlthoughNothingReadsItsBadValue() throws Exception {
        List<Raw> rows = IntStream.range(0, 100)
                .mapToObj(i -> new Raw(1, new byte[] {(byte) (i == 50 ? 0xff : 'a')}))
                .toList();
        files.with(
                "latin",
                Footers.edit(
                        TableFiles.write(Parquet.output(), Raw.class, rows),
                        footer -> footer.getSchema().get(2).setConverted_type(ConvertedType.UTF8)));
        Case sum = new Case(
                "",
                0,
                0,
                tables -> tables.job()
                        .read(Parquet.of(Item.class).rejects("bad"), "latin")
                        .keyBy(Item::units)
                        .count()
                        .writeText("counts"));
        assertThat(run(sum, "parquet", SkipMode.OFF).output()).contains("1\t99\n", "is not UTF-8");
    }

    @Test
    void eachFileHasItsOwnValueOfADirectory() throws Exception {
        Case sums = new Case(
                "",
                0,
                0,
                tables -> tables.read(Branch.class, "branches")
                        .filter(branch -> branch.region().endsWith("st"))
                        .keyBy(Branch::region)
                        .mapValues(Branch::units)
                        .sum()
                        .writeText());
        assertThat(run(sums, "parquet", SkipMode.OFF).output()).isEqualTo("east\t100\nwest\t200\n");
    }

    @ParameterizedTest
    @MethodSource("failures")
    void columnsFailAtTheSameRowAsRecords(Case each) {
        for (String format : List.of("csv", "parquet")) {
            Throwable expected = catchThrowable(() -> run(each, format, RECORDS));
            assertThat(expected).hasMessageContaining("sales_" + format);
            assertThat(catchThrowable(() -> run(each, format, SkipMode.OFF))).hasMessage(expected.getMessage());
        }
    }

    @Test
    void aFunctionWithEffectsSeesEachRowOnceAndInOrder() throws Exception {
        List<String> calls = new ArrayList<>();
        Case logging = new Case(
                "",
                0,
                0,
                tables -> tables.sales()
                        .filter(sale -> calls.add("filter " + sale.units()))
                        .keyBy(sale -> calls.add("key " + sale.shop()))
                        .count()
                        .writeText());
        run(logging, "parquet", SkipMode.OFF);
        assertThat(calls)
                .isEqualTo(LongStream.range(0, ROWS)
                        .mapToObj(id -> sale(id, "parquet"))
                        .flatMap(sale -> Stream.of("filter " + sale.units(), "key " + sale.shop()))
                        .toList());
    }
}
