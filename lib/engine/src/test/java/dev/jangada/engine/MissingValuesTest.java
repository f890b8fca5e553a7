package dev.jangada.engine;

import dev.jangada.api.Aggregates;
import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.function.MapFunction;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An empty {@code Optional} behaves like {@code NULL} in SQL. */
class MissingValuesTest {
    private EngineAndLocalRun both;

    @BeforeEach
    void createRunner(@TempDir Path work) {
        both = new EngineAndLocalRun(work);
    }

    record Purchase(long id, Optional<String> email, Optional<BigDecimal> amount) {}

    record Customer(String name, Optional<String> email) {}

    record Key(Optional<String> email) {}

    private static DataSet<Purchase> orders(JobBuilder job) {
        return job.of(List.of(
                new Purchase(1, Optional.of("a@x"), Optional.empty()),
                new Purchase(2, Optional.empty(), Optional.of(new BigDecimal("1.50"))),
                new Purchase(3, Optional.empty(), Optional.of(new BigDecimal("2.50")))));
    }

    private static DataSet<Customer> customers(JobBuilder job) {
        return job.of(List.of(
                new Customer("Ana", Optional.of("a@x")),
                new Customer("Bo", Optional.empty()),
                new Customer("Cy", Optional.empty())));
    }

    private static String show(Optional<Purchase> order, Optional<Customer> customer) {
        return order.map(Purchase::id).orElse(0L) + customer.map(Customer::name).orElse("-");
    }

    @Test
    void missingKeysFormOneGroup() throws Exception {
        record Count(Optional<String> email, long orders) {}

        both.assertOutput(job -> orders(job).keyBy(Purchase::email).count().writeText(), "a@x\t1", "\t2");
        both.assertOutput(
                job -> orders(job)
                        .keyBy(order -> order.email())
                        .aggregate(Count.class, Aggregates::count)
                        .writeText(),
                "a@x\t1",
                "\t2");
    }

    private <K> void assertJoins(MapFunction<Purchase, K> left, MapFunction<Customer, K> right) throws Exception {
        both.assertOutput(
                job -> orders(job)
                        .join(customers(job), left, right)
                        .map((a, b) -> a.id() + b.name())
                        .writeText(),
                "1Ana");
        both.assertOutput(
                job -> orders(job)
                        .leftJoin(customers(job), left, right)
                        .map((a, b) -> show(Optional.of(a), b))
                        .writeText(),
                "1Ana",
                "2-",
                "3-");
        both.assertOutput(
                job -> orders(job)
                        .fullJoin(customers(job), left, right)
                        .map(MissingValuesTest::show)
                        .writeText(),
                "1Ana",
                "2-",
                "3-",
                "0Bo",
                "0Cy");
        both.assertOutput(
                job -> orders(job)
                        .semiJoin(customers(job), left, right)
                        .map(Purchase::id)
                        .writeText(),
                "1");
        both.assertOutput(
                job -> orders(job)
                        .antiJoin(customers(job), left, right)
                        .map(Purchase::id)
                        .writeText(),
                "2",
                "3");
        assertJoinsOfPairs(left, right);
    }

    private <K> void assertJoinsOfPairs(MapFunction<Purchase, K> left, MapFunction<Customer, K> right)
            throws Exception {
        Function<JobBuilder, KeyedDataSet<K, Purchase>> a = job -> orders(job).keyBy(left);
        Function<JobBuilder, KeyedDataSet<K, Customer>> b =
                job -> customers(job).keyBy(right);
        both.assertOutput(
                job -> a.apply(job)
                        .join(b.apply(job))
                        .map((x, y) -> x.id() + y.name())
                        .values()
                        .writeText(),
                "1Ana");
        both.assertOutput(
                job -> a.apply(job)
                        .fullJoin(b.apply(job))
                        .map(MissingValuesTest::show)
                        .values()
                        .writeText(),
                "1Ana",
                "2-",
                "3-",
                "0Bo",
                "0Cy");
        both.assertOutput(
                job -> a.apply(job)
                        .semiJoin(b.apply(job))
                        .values()
                        .map(Purchase::id)
                        .writeText(),
                "1");
        both.assertOutput(
                job -> a.apply(job)
                        .antiJoin(b.apply(job))
                        .values()
                        .map(Purchase::id)
                        .writeText(),
                "2",
                "3");
    }

    @Test
    void missingKeyMatchesNothing() throws Exception {
        assertJoins(Purchase::email, Customer::email);
        assertJoins(order -> order.email(), customer -> customer.email());
    }

    @Test
    void keyWithAMissingComponentMatchesNothing() throws Exception {
        assertJoins(order -> new Key(order.email()), customer -> new Key(customer.email()));
        assertJoins(order -> List.of(order.email()), customer -> List.of(customer.email()));
    }

    @Test
    void optionalKeyMatchesAPlainOne() throws Exception {
        both.assertOutput(
                job -> orders(job)
                        .semiJoin(job.of(List.of("a@x")), Purchase::email, String::strip)
                        .map(Purchase::id)
                        .writeText(),
                "1");
    }

    @Test
    void keysOfDifferentClassesAreRefusedEvenIfTheCompilerHasErasedThem() {
        both.assertFails(
                job -> orders(job)
                        .semiJoin(orders(job), a -> List.of(a.id()), b -> List.of("" + b.id()))
                        .writeText(),
                "same class",
                "a whole number",
                "String");
        both.assertFails(
                job -> orders(job)
                        .semiJoin(customers(job), Purchase::amount, Customer::email)
                        .writeText(),
                "same class");
        both.assertFails(
                job -> orders(job)
                        .semiJoin(customers(job), order -> order.amount(), customer -> customer.email())
                        .writeText(),
                "same class",
                "BigDecimal",
                "String");
    }

    @Test
    void aggregatesSkipMissingValues() throws Exception {
        record Summary(
                Optional<String> email,
                long amounts,
                Optional<BigDecimal> total,
                Optional<Double> mean,
                Optional<BigDecimal> max) {}

        both.assertOutput(
                job -> orders(job)
                        .keyBy(Purchase::email)
                        .aggregate(
                                Summary.class,
                                all -> all.count(Purchase::amount)
                                        .sum(Purchase::amount)
                                        .average(Purchase::amount)
                                        .max(Purchase::amount))
                        .writeText(),
                "a@x\t0\t\t\t",
                "\t2\t4.00\t2.0\t2.50");
        both.assertOutput(
                job -> orders(job)
                        .keyBy(Purchase::email)
                        .aggregate(
                                Summary.class,
                                all -> all.count(x -> x.amount())
                                        .sum(x -> x.amount())
                                        .average(x -> x.amount())
                                        .max(x -> x.amount()))
                        .writeText(),
                "a@x\t0\t\t\t",
                "\t2\t4.00\t2.0\t2.50");
        both.assertOutput(
                job -> orders(job)
                        .keyBy(Purchase::email)
                        .mapValues(Purchase::amount)
                        .sum()
                        .writeText(),
                "a@x\t",
                "\t4.00");
        both.assertOutput(
                job -> orders(job)
                        .keyBy(order -> 0)
                        .mapValues(order -> order.amount())
                        .min()
                        .writeText(),
                "0\t1.50");
        both.assertFails(
                job -> orders(job)
                        .keyBy(Purchase::email)
                        .mapValues(Purchase::amount)
                        .average()
                        .writeText(),
                "all values are missing");
    }
}
