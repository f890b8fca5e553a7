package dev.jangada.benchmarks.jobs;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.Text;
import dev.jangada.api.function.AggregateFunction;
import dev.jangada.tables.Csv;
import dev.jangada.tables.Decimal;
import dev.jangada.tables.Json;
import dev.jangada.tables.Parquet;
import dev.jangada.tables.Where;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;

/**
 * Runs the program that the argument {@code program} names. {@code tests/benchmarks/programs.py} has the SQL of each.
 */
public final class Programs implements JobDefinition {
    @Override
    public void define(JobBuilder job) {
        String program = job.arguments().string("program");
        switch (program) {
            case "few-groups", "ten-rows" -> fewGroups(job);
            case "parquet-groups" -> parquetGroups(job);
            case "two-keys" -> twoKeys(job);
            case "many-groups" -> manyGroups(job);
            case "unique-groups" -> uniqueGroups(job);
            case "own-aggregate" -> ownAggregate(job);
            case "stations" -> stations(job);
            case "json" -> json(job);
            case "distinct" -> distinct(job);
            case "count-distinct" -> countDistinct(job);
            case "wide-groups" -> wideGroups(job);
            case "equal-join" -> equalJoin(job);
            case "top" -> top(job);
            case "top-per-key" -> topPerKey(job);
            case "selective" -> selective(job);
            case "small-join" -> smallJoin(job);
            case "large-join" -> largeJoin(job);
            case "components" -> components(job);
            case "word-count" ->
                job.readText().flatMap(Text::words).countByValue().writeText();
            default -> throw new IllegalArgumentException("there is no program " + program);
        }
    }

    private static void fewGroups(JobBuilder job) {
        record Sale(String shop, int quantity) {}
        record Total(String shop, long quantity) {}
        job.read(Csv.of(Sale.class))
                .keyBy(Sale::shop)
                .aggregate(Total.class, all -> all.sum(Sale::quantity))
                .write(Parquet.output());
    }

    private static void parquetGroups(JobBuilder job) {
        record Sale(String shop, int quantity) {}
        record Total(String shop, long quantity) {}
        job.read(Parquet.of(Sale.class))
                .keyBy(Sale::shop)
                .aggregate(Total.class, all -> all.sum(Sale::quantity))
                .write(Parquet.output());
    }

    private static void twoKeys(JobBuilder job) {
        record Sale(String shop, LocalDate day, BigDecimal price, double score) {}
        record Key(String shop, LocalDate day) {}
        record Total(
                String shop,
                LocalDate day,
                @Decimal(precision = 18, scale = 2) BigDecimal price,
                double score) {}
        job.read(Csv.of(Sale.class))
                .keyBy(sale -> new Key(sale.shop(), sale.day()))
                .aggregate(Total.class, all -> all.sum(Sale::price).average(Sale::score))
                .write(Parquet.output());
    }

    private static void manyGroups(JobBuilder job) {
        record Sale(String member, int quantity, double score) {}
        record Total(String member, long quantity, double score) {}
        job.read(Parquet.of(Sale.class))
                .keyBy(Sale::member)
                .aggregate(Total.class, all -> all.sum(Sale::quantity).average(Sale::score))
                .write(Parquet.output());
    }

    private static void uniqueGroups(JobBuilder job) {
        record Sale(long customer, int product, int quantity, double score) {}
        record Key(long customer, int product) {}
        record Total(long customer, int product, long count, double score) {}
        job.read(Parquet.of(Sale.class))
                .filter(sale -> sale.quantity() <= 2)
                .keyBy(sale -> new Key(sale.customer(), sale.product()))
                .aggregate(Total.class, all -> all.count().sum(Sale::score))
                .write(Parquet.output());
    }

    record Moments(long count, double sum, double squares) {}

    /** The standard deviation of a population. */
    static final class Deviation implements AggregateFunction<Double, Moments, Double> {
        @Override
        public Moments create() {
            return new Moments(0, 0, 0);
        }

        @Override
        public Moments add(Moments moments, Double value) {
            return merge(moments, new Moments(1, value, value * value));
        }

        @Override
        public Moments merge(Moments a, Moments b) {
            return new Moments(a.count() + b.count(), a.sum() + b.sum(), a.squares() + b.squares());
        }

        @Override
        public Double finish(Moments moments) {
            double mean = moments.sum() / moments.count();
            return Math.sqrt(moments.squares() / moments.count() - mean * mean);
        }
    }

    private static void ownAggregate(JobBuilder job) {
        record Sale(int product, double score) {}
        record Spread(int product, double deviation) {}
        job.read(Parquet.of(Sale.class))
                .keyBy(Sale::product)
                .aggregate(Spread.class, all -> all.apply(Sale::score, new Deviation()))
                .write(Parquet.output());
    }

    private static void stations(JobBuilder job) {
        record Reading(String station, double degrees) {}
        record Summary(String station, double min, double mean, double max) {}
        job.read(Csv.of(Reading.class))
                .keyBy(Reading::station)
                .aggregate(
                        Summary.class,
                        all -> all.min(Reading::degrees)
                                .average(Reading::degrees)
                                .max(Reading::degrees))
                .write(Parquet.output());
    }

    private static void json(JobBuilder job) {
        record Sale(String shop, LocalDate day, double score) {}
        record Total(String shop, long count, LocalDate day, double score) {}
        job.read(Json.of(Sale.class))
                .keyBy(Sale::shop)
                .aggregate(Total.class, all -> all.count().max(Sale::day).average(Sale::score))
                .write(Parquet.output());
    }

    private static void distinct(JobBuilder job) {
        record Sale(String member, int quantity) {}
        job.read(Csv.of(Sale.class)).distinct().write(Parquet.output());
    }

    private static void countDistinct(JobBuilder job) {
        record Visit(String page, long visitor) {}
        record Total(String page, long count) {}
        job.read(Csv.of(Visit.class))
                .distinct()
                .keyBy(Visit::page)
                .aggregate(Total.class, all -> all.count())
                .write(Parquet.output());
    }

    private static void wideGroups(JobBuilder job) {
        record Line(String id1, String id2, String id3, int id4, int id5, int id6, double v3) {}
        record Key(String id1, String id2, String id3, int id4, int id5, int id6) {}
        record Total(String id1, String id2, String id3, int id4, int id5, int id6, double v3, long count) {}
        job.read(Parquet.of(Line.class))
                .keyBy(line -> new Key(line.id1(), line.id2(), line.id3(), line.id4(), line.id5(), line.id6()))
                .aggregate(Total.class, all -> all.sum(Line::v3).count())
                .write(Parquet.output());
    }

    private static void equalJoin(JobBuilder job) {
        record Left(int id1, int id2, int id3, String id4, String id5, String id6, double v1) {}
        record Right(int id3, String id4, double v2) {}
        record Both(int id1, int id2, int id3, String id4, String id5, String id6, double v1, String tag, double v2) {}
        job.read(Parquet.of(Left.class), "x")
                .join(job.read(Parquet.of(Right.class), "y"), Left::id3, Right::id3)
                .map((x, y) -> new Both(x.id1(), x.id2(), x.id3(), x.id4(), x.id5(), x.id6(), x.v1(), y.id4(), y.v2()))
                .write(Parquet.output());
    }

    private static void top(JobBuilder job) {
        record Sale(long id, String member, String url, double score) {}
        job.read(Parquet.of(Sale.class))
                .orderBy(by -> by.desc(Sale::score).asc(Sale::id))
                .limit(10)
                .write(Parquet.output());
    }

    private static void topPerKey(JobBuilder job) {
        record Sale(String member, double score) {}
        job.read(Parquet.of(Sale.class))
                .keyBy(Sale::member)
                .top(2, Sale::score)
                .values()
                .write(Parquet.output());
    }

    record Wide(
            long id,
            String shop,
            String member,
            int product,
            int quantity,
            @Decimal(precision = 9, scale = 2) BigDecimal price,
            double score,
            LocalDate day,
            String url) {}

    private static void selective(JobBuilder job) {
        job.read(Parquet.of(Wide.class).where("shop", Where.equalTo("shop7")))
                .filter(sale -> sale.url().contains("/5"))
                .write(Parquet.output());
    }

    private static void smallJoin(JobBuilder job) {
        record Product(int product, String name) {}
        record Line(
                long id,
                String shop,
                String member,
                String name,
                int quantity,
                double score,
                LocalDate day,
                String url) {}
        job.read(Parquet.of(Wide.class), "sales")
                .filter(sale -> sale.quantity() <= 2)
                .join(job.read(Parquet.of(Product.class), "products"), Wide::product, Product::product)
                .map((s, p) ->
                        new Line(s.id(), s.shop(), s.member(), p.name(), s.quantity(), s.score(), s.day(), s.url()))
                .write(Parquet.output());
    }

    private static void largeJoin(JobBuilder job) {
        record Sale(long id, long customer, double score) {}
        record Customer(long customer, String name, int region) {}
        record Line(long id, String name, int region, double score) {}
        job.read(Parquet.of(Sale.class), "sales")
                .join(job.read(Parquet.of(Customer.class), "customers"), Sale::customer, Customer::customer)
                .map((sale, customer) -> new Line(sale.id(), customer.name(), customer.region(), sale.score()))
                .filter(line -> line.region() + line.score() < 45)
                .write(Parquet.output());
    }

    private static void components(JobBuilder job) {
        record Edge(long source, long target) {}
        record Label(long node, long label) {}

        KeyedDataSet<Long, Edge> edges = job.read(Csv.of(Edge.class))
                .flatMap(edge -> List.of(edge, new Edge(/* source= */ edge.target(), /* target= */ edge.source())))
                .keyBy(Edge::source);
        edges.first()
                .mapValues(Edge::source)
                .iterate(10, (labels, iteration) -> {
                    KeyedDataSet<Long, Long> offers = edges.join(labels)
                            .map((edge, label) -> new Label(edge.target(), label))
                            .values()
                            .keyBy(Label::node)
                            .mapValues(Label::label)
                            .min();
                    return labels.join(offers).map(Math::min);
                })
                .map((node, label) -> new Label(node, label))
                .write(Parquet.output());
    }
}
