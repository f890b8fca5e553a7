package dev.jangada.tables;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.function.AggregateFunction;
import dev.jangada.api.function.FilterFunction;
import dev.jangada.planner.physical.JoinLimits;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/** The tables and the programs of {@link ColumnOperatorsTest}. */
final class ColumnPrograms {
    private static final JoinLimits SHUFFLE = new JoinLimits(0, 0);

    static final List<FilterFunction<Sale>> FILTERS = List.of(
            sale -> sale.units() % 2 == 0,
            sale -> sale.shop() == null || sale.shop().length() != 5,
            sale -> sale.kind() == Kind.NEW || sale.isPaid(),
            sale -> !(sale.price() < 0),
            sale -> sale.day().isPresent() && sale.rebate() != null,
            sale -> sale.id() % 1_100 < 40,
            sale -> List.of(sale.url()).hashCode() % 3 != 0);

    static final List<Case> AGGREGATES = List.of(
            new Case(
                    "sums of numbers",
                    0,
                    4,
                    tables -> tables.sales()
                            .keyBy(Sale::shop)
                            .aggregate(
                                    Numbers.class,
                                    all -> all.count()
                                            .count(Sale::rebate)
                                            .sum(Sale::units)
                                            .average(Sale::price)
                                            .min(Sale::price)
                                            .max(Sale::units)
                                            .max(sale -> sale.id()))
                            .writeText()),
            new Case(
                    "aggregates of objects, by two columns",
                    0,
                    5,
                    tables -> tables.sales()
                            .keyBy(sale -> new Place(sale.shop(), sale.units()))
                            .aggregate(
                                    Others.class,
                                    all -> all.sum(Sale::tax)
                                            .max(Sale::day)
                                            .average(Sale::rebate)
                                            .sum(Sale::weight))
                            .map(Others::toString)
                            .writeText()),
            new Case(
                    "a user's aggregate",
                    0,
                    1.1,
                    tables -> tables.sales()
                            .keyBy(Sale::shop)
                            .aggregate(Total.class, all -> all.apply(Sale::price, new Rounding()))
                            .writeText()),
            new Case(
                    "a computed value",
                    1,
                    2.1,
                    tables -> tables.sales()
                            .keyBy(Sale::shop)
                            .aggregate(Total.class, all -> all.sum(sale -> sale.units() * sale.price()))
                            .writeText()),
            new Case(
                    "a computed key",
                    0.1,
                    1.4,
                    tables -> tables.sales()
                            .keyBy(sale -> sale.units() / 3)
                            .mapValues(Sale::id)
                            .sum()
                            .writeText()),
            new Case(
                    "keys of doubles",
                    0,
                    2,
                    tables -> tables.sales()
                            .keyBy(Sale::price)
                            .mapValues(Sale::units)
                            .reduce(Integer::sum)
                            .writeText()),
            new Case(
                    "counts of a column",
                    0,
                    0.4,
                    tables -> tables.sales().map(Sale::kind).countByValue().writeText()),
            new Case("a count", 0, 0, tables -> tables.sales().count().writeText()),
            new Case(
                    "all rows as one group",
                    0.01,
                    0.6,
                    tables -> tables.sales()
                            .filter(sale -> sale.units() > 4)
                            .aggregate(All.class, all -> all.count().sum(Sale::units))
                            .writeText()),
            new Case(
                    "distinct rows",
                    0,
                    4,
                    tables -> tables.sales()
                            .map(s ->
                                    new Mixed(s.url(), s.price(), s.rebate(), s.day(), s.kind(), s.weight(), s.shop()))
                            .distinct()
                            .map(Mixed::toString)
                            .writeText()),
            new Case(
                    "keys that bypass the table",
                    0,
                    1,
                    tables -> new Tables(tables.job(), "parquet", Optional.empty())
                            .read(Item.class, "many")
                            .distinct()
                            .count()
                            .writeText()));

    static final List<Case> FILTERS_AND_RANKS = List.of(
            new Case(
                    "filters",
                    0.1,
                    0.5,
                    tables -> tables.sales()
                            .filter(sale -> sale.units() == 3)
                            .filter(sale -> sale.url().contains("/1"))
                            .map(Sale::toString)
                            .writeText()),
            new Case(
                    "a function that reads two columns",
                    1,
                    2,
                    tables -> tables.sales()
                            .map(sale -> String.format(Locale.ROOT, "%s %s", sale.shop(), sale.day()))
                            .writeText()),
            new Case(
                    "the top rows",
                    0.4,
                    5,
                    tables -> tables.sales()
                            .orderBy(by -> by.desc(Sale::price).asc(Sale::id))
                            .limit(20)
                            .map(Sale::toString)
                            .writeText()),
            new Case(
                    "the top rows by a short key",
                    0.7,
                    8,
                    tables -> tables.sales()
                            .orderBy(by -> by.asc(Sale::kind).desc(Sale::day))
                            .limit(5)
                            .map(Sale::toString)
                            .writeText()),
            new Case(
                    "the top rows of each key",
                    0.5,
                    6,
                    tables -> tables.sales()
                            .keyBy(Sale::shop)
                            .top(2, Sale::tax)
                            .values()
                            .map(Sale::toString)
                            .writeText()));

    static final List<Case> JOINS = List.of(
            new Case(
                    "a broadcast join",
                    0.2,
                    1.2,
                    tables -> tables.sales()
                            .join(tables.items(), Sale::units, Item::units)
                            .map((sale, item) -> sale.url() + item.name())
                            .writeText()),
            new Case(
                    "a join of an int with a long",
                    1.1,
                    1.1,
                    tables -> tables.sales()
                            .join(tables.items(), Sale::id, Item::units)
                            .map((sale, item) -> sale.url() + item.name())
                            .writeText()),
            new Case(
                    "a join on a key that may be null, which needs records",
                    1,
                    10.1,
                    tables -> tables.sales()
                            .join(tables.items(), Sale::rebate, item -> (long) item.units())
                            .map((sale, item) -> sale.shop() + item.name())
                            .writeText()),
            new Case(
                    "a broadcast left join",
                    1,
                    2,
                    tables -> tables.sales()
                            .leftJoin(tables.items(), Sale::units, Item::units)
                            .map((sale, item) -> sale.url() + item)
                            .writeText()),
            new Case(
                    "a broadcast anti join",
                    0.9,
                    10,
                    tables -> tables.sales()
                            .antiJoin(tables.items(), Sale::units, Item::units)
                            .map(Sale::toString)
                            .writeText()),
            new Case(
                    "a shuffle join with a Bloom filter",
                    0,
                    2.2,
                    SHUFFLE,
                    tables -> tables.sales()
                            .join(tables.items(), Sale::units, Item::units)
                            .map((sale, item) -> sale + item.name())
                            .writeText()),
            new Case(
                    "a shuffle join on missing keys",
                    0.1,
                    0.5,
                    SHUFFLE,
                    tables -> tables.read(Place.class, "sales")
                            .filter(place -> place.units() > 8)
                            .fullJoin(
                                    tables.read(Place.class, "sales").filter(place -> place.units() == 9),
                                    place -> new Place(place.shop(), place.units()),
                                    place -> new Place(place.shop(), place.units()))
                            .map((left, right) -> left + " " + right)
                            .writeText()),
            new Case(
                    "groups",
                    0,
                    8,
                    tables -> tables.sales()
                            .keyBy(Sale::shop)
                            .flatMapGroups((shop, sales) -> {
                                List<String> all = new ArrayList<>();
                                sales.forEach(sale -> all.add(sale.toString()));
                                return all;
                            })
                            .writeText()));

    static final List<Case> CHANGED_VALUES = List.of(
            new Case(
                    "a constructor that changes a value",
                    1,
                    2,
                    tables -> tables.read(Lowered.class, "sales")
                            .keyBy(Lowered::shop)
                            .count()
                            .writeText()),
            new Case(
                    "an accessor that changes a value",
                    1,
                    2,
                    tables -> tables.read(Absolute.class, "sales")
                            .filter(sale -> sale.units() > 5)
                            .keyBy(Absolute::units)
                            .count()
                            .writeText()),
            new Case(
                    "a key that changes a value",
                    1,
                    2,
                    tables -> tables.sales()
                            .keyBy(sale -> new Lowered(sale.shop(), sale.units()))
                            .count()
                            .writeText()));

    static final List<Case> FAILURES = List.of(
            new Case(
                    "a missing value in a dropped row",
                    0,
                    0,
                    tables -> tables.read(Required.class, "sales")
                            .filter(row -> row.units() > 100)
                            .writeText()),
            new Case(
                    "a large number that nothing reads",
                    0,
                    0,
                    tables -> tables.read(Narrow.class, "sales").count().writeText()),
            new Case(
                    "a filter",
                    0,
                    0,
                    tables -> tables.sales().filter(sale -> sale.rebate() > 2).writeText()),
            new Case(
                    "a function before the row of a filter",
                    0,
                    0,
                    tables -> tables.sales()
                            .filter(sale -> 1 / (sale.id() - 900) < 2)
                            .map(sale -> 1 / (sale.id() - 800))
                            .writeText()),
            new Case(
                    "a key",
                    0,
                    0,
                    tables -> tables.sales()
                            .keyBy(sale -> 1 / (sale.id() - 900))
                            .count()
                            .writeText()),
            new Case(
                    "a null value",
                    0,
                    0,
                    tables -> tables.sales()
                            .keyBy(Sale::kind)
                            .mapValues(Sale::rebate)
                            .count()
                            .writeText()),
            new Case(
                    "a value that is only counted",
                    0,
                    0,
                    tables -> tables.sales()
                            .map(sale -> 1 / (sale.id() - 900))
                            .count()
                            .writeText()),
            new Case(
                    "an aggregate",
                    0,
                    0,
                    tables -> tables.sales()
                            .keyBy(Sale::shop)
                            .aggregate(Total.class, all -> all.sum(sale -> sale.price() * sale.rebate()))
                            .writeText()),
            new Case(
                    "a sort key of a beaten row",
                    0,
                    0,
                    tables -> tables.sales()
                            .orderBy(by -> by.asc(Sale::id).asc(sale -> 1 / (sale.id() - 2_000)))
                            .limit(1)
                            .map(Sale::id)
                            .writeText()),
            new Case(
                    "the function of a join",
                    0,
                    0,
                    tables -> tables.sales()
                            .join(tables.items(), Sale::units, Item::units)
                            .map((sale, item) -> sale.rebate() + item.units())
                            .writeText()));

    private ColumnPrograms() {}

    enum Kind {
        NEW,
        USED
    }

    record Sale(
            long id,
            String shop,
            String url,
            int units,
            double price,
            Integer rebate,
            Optional<LocalDate> day,
            @Decimal(precision = 9, scale = 2) BigDecimal tax,
            Kind kind,
            float weight,
            boolean isPaid) {}

    record Item(int units, String name) {}

    record Place(String shop, int units) {}

    record Mixed(
            String url, double price, Integer rebate, Optional<LocalDate> day, Kind kind, float weight, String shop) {}

    record Numbers(
            String shop, long count, long rebates, long units, double price, double least, int most, long last) {}

    record Others(Place place, BigDecimal tax, Optional<LocalDate> day, Optional<Double> rebate, double weight) {}

    record Total(String shop, double sum) {}

    record All(long count, long units) {}

    record Lowered(String shop, int units) {
        Lowered {
            shop = shop == null ? "none" : shop.toLowerCase(Locale.ROOT);
        }
    }

    record Absolute(String shop, int units) {
        @Override
        public int units() {
            return Math.abs(units);
        }
    }

    /** The table has nulls in the last column, and in the second column numbers that an int cannot hold. */
    record Required(int units, int rebate) {}

    record Narrow(int units, int id) {}

    /** A sum that depends on the order and the grouping of its values. */
    static final class Rounding implements AggregateFunction<Double, Double, Double> {
        @Override
        public Double create() {
            return 0.0;
        }

        @Override
        public Double add(Double sum, Double value) {
            return sum + (Double.isFinite(value) ? value / 7 : 1);
        }

        @Override
        public Double merge(Double a, Double b) {
            return a + b;
        }

        @Override
        public Double finish(Double sum) {
            return sum;
        }
    }

    /** The tables of one format. With a variation, the sales have two files, and are filtered. */
    record Tables(JobBuilder job, String format, Optional<Variation> variation) {
        <T> DataSet<T> read(Class<T> record, String name) {
            return job.read(format.equals("csv") ? Csv.of(record) : Parquet.of(record), name + "_" + format);
        }

        DataSet<Sale> sales() {
            if (variation.isEmpty()) {
                return read(Sale.class, "sales");
            }
            TableFormat<Sale, ?> table = format.equals("csv") ? Csv.of(Sale.class) : Parquet.of(Sale.class);
            DataSet<Sale> sales = job.read(
                    variation.get().hasWhere() ? table.where("units", Where.atLeast(-3)) : table, "both_" + format);
            for (int filter : variation.get().filters()) {
                sales = sales.filter(FILTERS.get(filter));
            }
            return sales;
        }

        DataSet<Item> items() {
            return read(Item.class, "items");
        }
    }

    record Variation(boolean hasWhere, List<Integer> filters) {}

    record Branch(String region, int units) {}

    /** A program, with the most records and values that it may build and convert for each row of a Parquet file. */
    record Case(String name, double records, double values, JoinLimits limits, Consumer<Tables> program) {
        Case(String name, double records, double values, Consumer<Tables> program) {
            this(name, records, values, JoinLimits.DEFAULT, program);
        }

        @Override
        public String toString() {
            return name;
        }
    }
}
