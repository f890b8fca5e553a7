package dev.jangada.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.Aggregates;
import dev.jangada.api.DataSet;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Text;
import dev.jangada.api.Tsv;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.text.Utf8;
import dev.jangada.testing.LocalRun;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The operators for tables and the types that they need, in {@code LocalRun}, which runs each job in two ways. */
class TableOperatorsTest {

    record Sale(String shop, Optional<Integer> items, BigDecimal price, LocalDate day) {}

    private static final String SALES = "a\t1\t10.10\t2026-01-02\na\t\t0.20\t2026-01-01\nb\t\t5\t2026-01-03\n";

    private static List<String> run(Function<DataSet<Sale>, DataSet<?>> query, String input) {
        return LocalRun.of(job -> query.apply(job.read(Tsv.of(Sale.class))).writeText())
                .input(input)
                .run()
                .output();
    }

    private static List<String> numbers(Function<DataSet<Long>, DataSet<?>> query, int count) {
        String input = LongStream.range(0, count).mapToObj(n -> n + "\n").collect(Collectors.joining());
        return LocalRun.of(job ->
                        query.apply(job.read(Text.utf8()).map(Utf8::parseLong)).writeText())
                .input(input)
                .run()
                .output();
    }

    @Test
    void aggregatesAreExactAndSkipMissingValues() {
        record Summary(
                String shop,
                long sales,
                BigDecimal total,
                BigDecimal mean,
                LocalDate first,
                Optional<Integer> maxItems) {}

        assertThat(run(
                        sales -> sales.keyBy(Sale::shop)
                                .aggregate(
                                        Summary.class,
                                        all -> all.count()
                                                .sum(Sale::price)
                                                .average(Sale::price)
                                                .min(Sale::day)
                                                .max(sale -> sale.items().orElseThrow())
                                                .where(sale -> sale.items().isPresent())),
                        SALES))
                .containsExactly("a\t2\t10.30\t5.15\t2026-01-01\t1", "b\t1\t5\t5\t2026-01-03\t");
    }

    @Test
    void extremesOfNumbersAndDatesRespectTheirSigns() {
        record Extremes(long lowest, long highest, double half, int negated, LocalDate day) {}

        assertThat(numbers(
                        all -> all.map(n -> (n + 2) % 7 - 3)
                                .aggregate(
                                        Extremes.class,
                                        each -> each.min(n -> n)
                                                .max(n -> n)
                                                .min(n -> n / 2.0)
                                                .max(n -> -10 - n.intValue())
                                                .min(LocalDate::ofEpochDay)),
                        7))
                .containsExactly("-3\t3\t-1.5\t-7\t1969-12-29");
    }

    @Test
    void aggregateOfNothingIsOneRecord() {
        record Totals(long sales, BigDecimal total, Optional<Double> mean) {}
        record Latest(long sales, LocalDate day) {}
        record Mean(double price) {}

        assertThat(run(
                        sales -> sales.aggregate(
                                Totals.class,
                                all -> all.count().sum(Sale::price).average(Sale::price)),
                        ""))
                .containsExactly("0\t0\t");
        assertThat(run(sales -> sales.aggregate(Latest.class, all -> all.count().max(Sale::day)), ""))
                .containsExactly("0\t");
        assertThatThrownBy(() -> run(sales -> sales.aggregate(Mean.class, all -> all.average(Sale::price)), ""))
                .hasMessageContainingAll("price", "Optional");
    }

    @Test
    void resultMustMatchTheAggregates() {
        record Wrong(String shop, double total) {}

        assertThatThrownBy(() -> run(
                        sales -> sales.keyBy(Sale::shop).aggregate(Wrong.class, all -> all.sum(Sale::price)), SALES))
                .hasMessageContainingAll("total", "BigDecimal");
        assertThatThrownBy(() -> run(sales -> sales.keyBy(Sale::day).aggregate(Wrong.class, Aggregates::count), SALES))
                .hasMessageContaining("the key DATE first");
    }

    @Test
    void onlyTheFinalSumMustFit() {
        record Sum(long sum) {}
        List<Long> values = List.of(Long.MAX_VALUE, Long.MAX_VALUE, -Long.MAX_VALUE, 1L);

        assertThat(numbers(all -> all.aggregate(Sum.class, each -> each.sum(n -> values.get(n.intValue()))), 3))
                .containsExactly("" + Long.MAX_VALUE);
        assertThatThrownBy(() ->
                        numbers(all -> all.aggregate(Sum.class, each -> each.sum(n -> values.get(n.intValue()))), 4))
                .hasMessageContaining("overflows");
    }

    @Test
    void moreGroupsThanTheTableOfATaskHolds() {
        record Group(long key, long count, double sum) {}

        assertThat(numbers(
                        all -> all.keyBy(n -> n % 20_000)
                                .aggregate(Group.class, each -> each.count().sum(n -> 0.5))
                                .map(group -> group.count() + " " + group.sum())
                                .distinct(),
                        40_000))
                .containsExactly("2 1.0");
    }

    @Test
    void sumMinAndMaxOfPairsTakeAnyType() {
        assertThat(run(
                        sales -> sales.keyBy(Sale::shop)
                                .mapValues(Sale::price)
                                .sum()
                                .values(),
                        SALES))
                .containsExactly("10.30", "5");
        assertThat(run(
                        sales -> sales.keyBy(Sale::shop)
                                .mapValues(Sale::price)
                                .min()
                                .values(),
                        SALES))
                .containsExactly("0.20", "5");
        assertThat(run(
                        sales -> sales.keyBy(sale -> 0)
                                .mapValues(Sale::shop)
                                .max()
                                .values(),
                        SALES))
                .containsExactly("b");
    }

    @Test
    void decimalsOfDifferentScalesAreOneKey() {
        String input = "a\t\t1.0\t2026-01-01\nb\t\t1.00\t2026-01-01\n";

        assertThat(run(sales -> sales.map(Sale::price).distinct(), input)).containsExactly("1.0");
        assertThat(run(
                        sales -> sales.join(sales, Sale::price, Sale::price).map((a, b) -> a.price() + " " + b.price()),
                        input))
                .hasSize(4)
                .contains("1.0 1.00");
        assertThat(run(
                        sales -> sales.orderBy(by -> by.asc(Sale::price).desc(Sale::shop))
                                .map(Sale::price),
                        input))
                .containsExactly("1.00", "1.0");
    }

    @Test
    void orderMixesDirectionsAndLimitAgreesWithIt() {
        UnaryOperator<DataSet<Long>> sorted = all ->
                all.orderBy(by -> by.desc(n -> "x".repeat(n.intValue() % 3)).asc(n -> n / 6));

        assertThat(numbers(sorted::apply, 9)).containsExactly("2", "5", "8", "1", "4", "7", "0", "3", "6");
        assertThat(numbers(all -> sorted.apply(all).limit(4), 9)).containsExactly("2", "5", "8", "1");
        assertThat(numbers(all -> sorted.apply(all).map(n -> -n).limit(4), 9)).containsExactly("-2", "-5", "-8", "-1");
        assertThat(numbers(all -> sorted.apply(all).limit(200_000), 9)).isEqualTo(numbers(sorted::apply, 9));
        assertThat(numbers(all -> all.limit(2), 9)).containsExactly("0", "1");
        assertThat(numbers(all -> sorted.apply(all).limit(0), 9)).isEmpty();
    }

    @Test
    @SuppressWarnings("unchecked") // The array that carries the class of the key is generic.
    void emptyOptionalIsTheSmallestSortKey() {
        MapFunction<Long, Optional<Long>> odd = n -> Optional.of(-n).filter(value -> value % 2 != 0);

        assertThat(numbers(all -> all.orderBy(by -> by.asc(odd)), 4)).containsExactly("0", "2", "3", "1");
        assertThat(numbers(all -> all.orderBy(by -> by.desc(odd)).limit(3), 4)).containsExactly("1", "3", "0");
    }

    @Test
    void sampleIsRepeatableAndTreatsEqualRecordsSeparately() {
        assertThat(numbers(all -> all.sample(0.1, 1), 5_000))
                .hasSizeBetween(430, 570)
                .isNotEqualTo(numbers(all -> all.sample(0.1, 2), 5_000));
        assertThat(numbers(all -> all.map(n -> 7L).sample(0.1, 1), 5_000)).hasSizeBetween(430, 570);
        assertThat(numbers(all -> all.distinct().sample(0.1, 1), 5_000)).hasSizeBetween(430, 570);
    }

    @Test
    void joinKeysMustHaveOneClass() {
        assertThatThrownBy(() -> numbers(all -> all.semiJoin(all, n -> n, Long::doubleValue), 1))
                .hasMessageContaining("same class");
    }

    @Test
    void keyThatADataSetWouldShortenIsRefused() {
        JobDefinition save =
                job -> job.readText().map(BigDecimal::new).countByValue().save("prices");

        LocalRun.of(save).input("19.9\n100\n1E+3\n").run();
        assertThatThrownBy(LocalRun.of(save).input("19.90\n")::run).hasMessageContainingAll("19.90", "trailing zeros");
    }
}
