package dev.jangada.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.Tsv;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.Counters;
import dev.jangada.planner.physical.JoinLimits;
import dev.jangada.storage.memory.InMemoryStorage;
import dev.jangada.testing.LocalRun;
import dev.jangada.testsupport.Slow;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which strategy a running job chooses for a join, what it shuffles, and that the records stay the same. */
class JoinStrategyTest {
    private static final int SALES = 20_000;
    private static final int PRODUCTS = 2_000;

    /** A tenth of the products fits, and all of them do not. */
    private static final JoinLimits LIMITS = new JoinLimits(10_000, 2);

    record Sale(long id, long product) {}

    record Product(long id, String name) {}

    @TempDir
    private Path work;

    /** What a run reports. */
    private record Run(List<String> joins, Counters counters, String output) {}

    private static DataSet<Sale> sales(JobBuilder job) {
        return job.read(Tsv.of(Sale.class), "sales");
    }

    private static DataSet<Product> products(JobBuilder job, int oneIn) {
        return job.read(Tsv.of(Product.class), "products").filter(product -> product.id() % oneIn == 0);
    }

    private static String lines(int count, IntFunction<String> line) {
        return IntStream.range(0, count).mapToObj(i -> line.apply(i) + "\n").collect(Collectors.joining());
    }

    /** Runs a job, and compares its output with that of {@code LocalRun}. */
    private Run run(JobDefinition definition) throws Exception {
        String sales = lines(SALES, i -> i + "\t" + (i * 7 % PRODUCTS));
        String products = lines(PRODUCTS, i -> i + "\tproduct " + i);
        InMemoryStorage storage = new InMemoryStorage().with("sales", sales).with("products", products);
        LocalJob job = new LocalJob(definition, storage, work)
                .input("sales", "sales")
                .input("products", "products")
                .reducers(3)
                .splitBytes(50_000)
                .joinLimits(LIMITS);
        Counters counters = job.run();
        List<String> expected = LocalRun.of(definition)
                .file("sales=sales", sales)
                .file("products=products", products)
                .run()
                .output();
        assertThat(storage.output().lines().sorted())
                .isNotEmpty()
                .containsExactlyElementsOf(expected.stream().sorted().toList());
        return new Run(job.joins(), counters, storage.output());
    }

    @Test
    void sideIsBroadcastIfItIsSmallAfterItsFilter() throws Exception {
        Run run = run(job -> sales(job)
                .join(products(job, 10), Sale::product, Product::id)
                .map((sale, product) -> product.name())
                .writeText());
        assertThat(run.joins()).singleElement().asString().contains("broadcast join; the right side has");
        assertThat(run.counters().get(Counter.SHUFFLE_BYTES)).isZero();
    }

    @Test
    void innerJoinBroadcastsItsLeftSide() throws Exception {
        Run run = run(job -> products(job, 10)
                .join(sales(job), Product::id, Sale::product)
                .map((product, sale) -> product.name() + sale.id())
                .writeText());
        assertThat(run.joins()).singleElement().asString().contains("broadcast join; the left side has");
    }

    @Test
    void largerInputIsMeasuredFirstIfOnlyItIsFiltered() throws Exception {
        Run run = run(job -> job.read(Tsv.of(Product.class), "products")
                .join(sales(job).filter(sale -> sale.id() < 100), Product::id, Sale::product)
                .map((product, sale) -> product.name())
                .writeText());
        assertThat(run.joins()).singleElement().asString().contains("broadcast join; the right side has");
    }

    @Test
    void resultsOfJoinsAndGroupingsAreBroadcast() throws Exception {
        Run run = run(job -> {
            DataSet<Long> rare =
                    sales(job).map(Sale::product).filter(id -> id % 20 == 0).distinct();
            DataSet<Product> sold = products(job, 1).semiJoin(rare, Product::id, id -> id);
            sales(job)
                    .join(sold, Sale::product, Product::id)
                    .map((sale, product) -> product.name())
                    .countByValue()
                    .writeText();
        });
        assertThat(run.joins()).hasSize(2).allMatch(join -> join.contains("broadcast join"));
    }

    @Test
    void resultOfAGroupingIsStreamedPastASmallSide() throws Exception {
        Run run = run(job -> sales(job)
                .keyBy(Sale::id)
                .mapGroups((id, all) -> all.iterator().next())
                .values()
                .join(products(job, 10), Sale::product, Product::id)
                .map((sale, product) -> product.name())
                .writeText());
        assertThat(run.joins()).singleElement().asString().contains("broadcast join; the right side has");
    }

    @Test
    void bloomFilterDropsMostOfTheLargeSide() throws Exception {
        Run run = run(job -> sales(job)
                .join(products(job, 4), Sale::product, Product::id)
                .map((sale, product) -> product.name())
                .writeText());
        assertThat(run.joins()).singleElement().asString().contains("Bloom filter", "too much to broadcast");
        assertThat(run.counters().get(Counter.MAP_OUTPUT_RECORDS)).isBetween(SALES / 4L, SALES / 4L + SALES / 20);
    }

    @Test
    void leftJoinKeepsItsWholeLeftSide() throws Exception {
        Run run = run(job -> sales(job)
                .leftJoin(products(job, 2), Sale::product, Product::id)
                .map((sale, product) -> sale.id() + " " + product.isPresent())
                .writeText());
        assertThat(run.joins()).singleElement().asString().contains("shuffle join; the right side has");
    }

    /** One key of the right side has most of its values. */
    @ParameterizedTest
    @ValueSource(strings = {"inner", "left", "semi", "anti"})
    void shuffleJoinMatchesEveryValueOfAFrequentKey(String kind) throws Exception {
        Run run = run(job -> {
            KeyedDataSet<Long, Sale> sales =
                    sales(job).filter(sale -> sale.id() < PRODUCTS).keyBy(Sale::product);
            KeyedDataSet<Long, Product> products =
                    products(job, 2).keyBy(product -> product.id() % 10 == 0 ? product.id() : 4L);
            KeyedDataSet<Long, Long> ids = switch (kind) {
                case "inner" -> sales.join(products).map((sale, product) -> sale.id() + product.id());
                case "left" ->
                    sales.leftJoin(products)
                            .map((sale, product) ->
                                    sale.id() + product.map(Product::id).orElse(-1L));
                case "semi" -> sales.semiJoin(products).mapValues(Sale::id);
                default -> sales.antiJoin(products).mapValues(Sale::id);
            };
            ids.sum().writeText();
        });
        assertThat(run.joins()).singleElement().asString().contains("shuffle join");
    }

    @Test
    void smallLeftSideOfASemiJoinFiltersTheRightSide() throws Exception {
        Run run = run(job -> products(job, 10)
                .semiJoin(sales(job), Product::id, Sale::product)
                .writeText());
        assertThat(run.joins()).singleElement().asString().contains("Bloom filter", "cannot broadcast it");
    }

    @Test
    void keyedJoinThatIsWrittenStaysSorted() throws Exception {
        Run run = run(job -> sales(job)
                .keyBy(Sale::product)
                .join(products(job, 10).keyBy(Product::id))
                .map((sale, product) -> sale.id())
                .writeText());
        assertThat(run.joins()).singleElement().asString().contains("Bloom filter", "must be sorted");
    }

    @Test
    void tablesOfOneTaskShareTheLimit() throws Exception {
        Run run = run(job -> sales(job)
                .join(products(job, 10), Sale::product, Product::id)
                .map((sale, product) -> sale)
                .join(products(job, 10), Sale::product, Product::id)
                .map((sale, product) -> product.name())
                .writeText());
        assertThat(run.joins().get(0)).contains("broadcast join");
        assertThat(run.joins().get(1)).contains("shuffle join", "beside the earlier joins");
    }

    @Test
    @Slow
    void loopInvariantSideIsSortedOnce() throws Exception {
        long[] mapInput = new long[2];
        for (int extra = 0; extra < 2; extra++) {
            int iterations = 2 + extra;
            Run run = run(job -> {
                KeyedDataSet<Long, Sale> sales = sales(job).keyBy(Sale::product);
                products(job, 1)
                        .keyBy(Product::id)
                        .mapValues(product -> 1L)
                        .iterate(
                                iterations,
                                (weights, loop) -> sales.join(weights)
                                        .map((sale, weight) -> sale.id() + weight)
                                        .sum())
                        .writeText();
            });
            mapInput[extra] = run.counters().get(Counter.MAP_INPUT_RECORDS);
        }
        assertThat(mapInput[1] - mapInput[0]).isEqualTo(PRODUCTS);
    }
}
