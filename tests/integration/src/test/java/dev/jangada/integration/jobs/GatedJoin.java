package dev.jangada.integration.jobs;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.type.Type;
import java.nio.file.Path;
import java.util.stream.LongStream;

/**
 * Joins 200,000 sales with products, and adds up the sales of each category. The sales pass the gate, so a closed gate
 * stops the job after it has computed the products.
 *
 * <p>The argument {@code strategy} is {@code broadcast}, {@code filtered}, {@code shuffle} or {@code merge}. It changes
 * the sizes and the plan so that the planner chooses that strategy. The output is always the same.
 */
public final class GatedJoin implements JobDefinition {
    private static final int TASKS = 4;
    private static final int PRODUCTS = 10_000;
    private static final int SALES = 200_000;
    /** Makes the products larger than the limit of a broadcast join. */
    private static final int LONG_DESCRIPTION = 4_000;

    record Product(long id, long category, String description) {}

    record Sale(long product, long amount) {}

    record Revenue(long category, long amount) {}

    @Override
    public void define(JobBuilder job) {
        Gate gate = new Gate(Path.of(job.arguments().string("gate", "")));
        String strategy = job.arguments().string("strategy", "");
        String description =
                "x".repeat(strategy.equals("filtered") || strategy.equals("shuffle") ? LONG_DESCRIPTION : 1);
        DataSet<Product> products = job.generate(TASKS).flatMap(Type.record(Product.class), (task, out) -> {
            numbers(task, PRODUCTS).forEach(id -> out.emit(new Product(id, id % 7, description + id)));
        });
        DataSet<Sale> sales = job.generate(TASKS).flatMap(Type.record(Sale.class), (task, out) -> {
            gate.pass();
            numbers(task, SALES).forEach(id -> out.emit(new Sale(id % (3 * PRODUCTS), id)));
        });
        revenues(strategy, sales, products)
                .filter(revenue -> revenue.category() >= 0)
                .keyBy(Revenue::category)
                .mapValues(Revenue::amount)
                .sum()
                .writeText();
    }

    private static LongStream numbers(long task, long count) {
        return LongStream.range(task * count / TASKS, (task + 1) * count / TASKS);
    }

    private static DataSet<Revenue> revenues(String strategy, DataSet<Sale> sales, DataSet<Product> products) {
        return switch (strategy) {
            case "merge" ->
                products.keyBy(Product::id)
                        .first()
                        .join(sales.keyBy(Sale::product).mapValues(Sale::amount).sum())
                        .map((product, amount) -> new Revenue(product.category(), amount))
                        .values();
            // A Bloom filter cannot drop the left records of a left join.
            case "shuffle" ->
                sales.leftJoin(products, Sale::product, Product::id)
                        .map((sale, product) ->
                                new Revenue(product.map(Product::category).orElse(-1L), sale.amount()));
            default ->
                sales.join(products, Sale::product, Product::id)
                        .map((sale, product) -> new Revenue(product.category(), sale.amount()));
        };
    }
}
