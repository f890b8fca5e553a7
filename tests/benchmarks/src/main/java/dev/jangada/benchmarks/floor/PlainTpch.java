package dev.jangada.benchmarks.floor;

import static java.math.BigDecimal.ONE;
import static java.math.BigDecimal.ZERO;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.reducing;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collector;
import java.util.stream.Stream;

/**
 * Runs nine TPC-H queries with parallel streams and hash maps, on the CSV files of {@code tpch-data}. Each query reads the
 * same records as the example of the same number.
 */
public final class PlainTpch {
    /** The numbers of the queries. */
    public static final Set<Integer> QUERIES = Set.of(1, 3, 4, 6, 12, 13, 14, 17, 18);

    private final Path tables;

    private PlainTpch(Path tables) {
        this.tables = tables;
    }

    /** Returns the lines of a query's answer, after a header. */
    static Stream<String> run(Path tables, int query) throws IOException {
        PlainTpch tpch = new PlainTpch(tables);
        Stream<String> rows = switch (query) {
            case 1 -> tpch.q1();
            case 3 -> tpch.q3();
            case 4 -> tpch.q4();
            case 6 -> tpch.q6();
            case 12 -> tpch.q12();
            case 13 -> tpch.q13();
            case 14 -> tpch.q14();
            case 17 -> tpch.q17();
            case 18 -> tpch.q18();
            default -> throw new IllegalArgumentException("no such query: " + query);
        };
        return Stream.concat(Stream.of("Q" + query), rows);
    }

    private Stream<String> q1() throws IOException {
        record Item(String flag, String status, LocalDate shipped, BigDecimal quantity, Sale sale, BigDecimal tax) {}
        record Group(String flag, String status) {}
        record Sums(
                BigDecimal quantity,
                BigDecimal price,
                BigDecimal revenue,
                BigDecimal charge,
                BigDecimal discount,
                long count) {
            Sums(Item item) {
                this(
                        item.quantity(),
                        item.sale().price(),
                        item.sale().revenue(),
                        item.sale().revenue().multiply(ONE.add(item.tax())),
                        item.sale().discount(),
                        1);
            }

            Sums plus(Sums other) {
                return new Sums(
                        quantity.add(other.quantity),
                        price.add(other.price),
                        revenue.add(other.revenue),
                        charge.add(other.charge),
                        discount.add(other.discount),
                        count + other.count);
            }

            String text() {
                return line(
                        quantity,
                        price,
                        revenue,
                        charge,
                        quantity.doubleValue() / count,
                        price.doubleValue() / count,
                        discount.doubleValue() / count,
                        count);
            }
        }
        LocalDate lastDay = LocalDate.of(1998, 12, 1).minusDays(90);
        Map<Group, Sums> sums = read(
                        "lineitem",
                        row -> new Item(
                                row.text(8), row.text(9), row.date(10), row.decimal(4), new Sale(row), row.decimal(7)))
                .filter(item -> !item.shipped().isAfter(lastDay))
                .collect(toMap(item -> new Group(item.flag(), item.status()), Sums::new, Sums::plus));
        return sums.entrySet().stream()
                .map(each -> line(
                        each.getKey().flag(),
                        each.getKey().status(),
                        each.getValue().text()))
                .sorted();
    }

    private Stream<String> q3() throws IOException {
        record Purchase(long key, long customer, LocalDate date, long priority) {}
        record Item(long order, LocalDate shipped, Sale sale) {}
        LocalDate day = LocalDate.of(1995, 3, 15);
        Map<Long, String> segments = column("customer", 6);
        Map<Long, Purchase> orders = read(
                        "orders", row -> new Purchase(row.number(0), row.number(1), row.date(4), row.number(7)))
                .filter(order -> order.date().isBefore(day)
                        && get(segments, order.customer()).equals("BUILDING"))
                .collect(toMap(Purchase::key, order -> order));
        Map<Purchase, BigDecimal> due = read("lineitem", row -> new Item(row.number(0), row.date(10), new Sale(row)))
                .filter(item -> item.shipped().isAfter(day) && orders.containsKey(item.order()))
                .collect(groupingBy(
                        item -> get(orders, item.order()),
                        sum(item -> item.sale().revenue())));
        return due.keySet().stream()
                .sorted(Comparator.comparing((Purchase order) -> get(due, order))
                        .reversed()
                        .thenComparing(Purchase::date))
                .limit(10)
                .map(order -> line(order.key(), get(due, order), order.date(), order.priority()));
    }

    private Stream<String> q4() throws IOException {
        record Purchase(long key, LocalDate date, String priority) {}
        record Item(long order, LocalDate committed, LocalDate received) {}
        Months quarter = new Months(LocalDate.of(1993, 7, 1), 3);
        Map<Long, String> priorities = read("orders", row -> new Purchase(row.number(0), row.date(4), row.text(5)))
                .filter(order -> quarter.contains(order.date()))
                .collect(toMap(Purchase::key, Purchase::priority));
        Set<Long> late = read("lineitem", row -> new Item(row.number(0), row.date(11), row.date(12)))
                .filter(item -> item.committed().isBefore(item.received()))
                .map(Item::order)
                .filter(priorities::containsKey)
                .collect(toSet());
        Map<String, Long> counts =
                late.stream().collect(groupingBy(order -> get(priorities, order), TreeMap::new, counting()));
        return counts.entrySet().stream().map(each -> line(each.getKey(), each.getValue()));
    }

    private Stream<String> q6() throws IOException {
        record Item(LocalDate shipped, BigDecimal quantity, Sale sale) {}
        Months year = new Months(LocalDate.of(1994, 1, 1), 12);
        BigDecimal low = new BigDecimal("0.05");
        BigDecimal high = new BigDecimal("0.07");
        BigDecimal revenue = read("lineitem", row -> new Item(row.date(10), row.decimal(4), new Sale(row)))
                .filter(item -> year.contains(item.shipped()) && item.quantity().compareTo(BigDecimal.valueOf(24)) < 0)
                .map(Item::sale)
                .filter(sale ->
                        sale.discount().compareTo(low) >= 0 && sale.discount().compareTo(high) <= 0)
                .collect(sum(sale -> sale.price().multiply(sale.discount())));
        return Stream.of(line(revenue));
    }

    private Stream<String> q12() throws IOException {
        record Item(long order, String mode, LocalDate shipped, LocalDate committed, LocalDate received) {}
        record Purchase(long key, String priority) {}
        Months year = new Months(LocalDate.of(1994, 1, 1), 12);
        Set<String> modes = Set.of("MAIL", "SHIP");
        Set<String> urgent = Set.of("1-URGENT", "2-HIGH");
        Map<Long, List<Item>> late = read(
                        "lineitem",
                        row -> new Item(row.number(0), row.text(14), row.date(10), row.date(11), row.date(12)))
                .filter(item -> year.contains(item.received()) && modes.contains(item.mode()))
                .filter(item -> item.shipped().isBefore(item.committed())
                        && item.committed().isBefore(item.received()))
                .collect(groupingBy(Item::order));
        Set<Long> urgentOrders = read("orders", row -> new Purchase(row.number(0), row.text(5)))
                .filter(order -> late.containsKey(order.key()) && urgent.contains(order.priority()))
                .map(Purchase::key)
                .collect(toSet());
        Map<String, Map<Boolean, Long>> counts = late.values().stream()
                .flatMap(List::stream)
                .collect(groupingBy(
                        Item::mode,
                        TreeMap::new,
                        partitioningBy(item -> urgentOrders.contains(item.order()), counting())));
        return counts.entrySet().stream()
                .map(each -> line(each.getKey(), get(each.getValue(), true), get(each.getValue(), false)));
    }

    private Stream<String> q13() throws IOException {
        record Purchase(long customer, String comment) {}
        Pattern special = Pattern.compile("special.*requests");
        Map<Long, Long> placed = read("orders", row -> new Purchase(row.number(1), row.text(8)))
                .filter(order -> !special.matcher(order.comment()).find())
                .collect(groupingBy(Purchase::customer, counting()));
        Map<Long, Long> customers = read("customer", row -> row.number(0))
                .collect(groupingBy(customer -> placed.getOrDefault(customer, 0L), counting()));
        return customers.entrySet().stream()
                .sorted(Map.Entry.<Long, Long>comparingByValue()
                        .thenComparing(Map.Entry::getKey)
                        .reversed())
                .map(each -> line(each.getKey(), each.getValue()));
    }

    private Stream<String> q14() throws IOException {
        record Item(long part, LocalDate shipped, Sale sale) {}
        Months month = new Months(LocalDate.of(1995, 9, 1), 1);
        Map<Long, String> types = column("part", 4);
        Map<Boolean, BigDecimal> revenue = read("lineitem", row -> new Item(row.number(1), row.date(10), new Sale(row)))
                .filter(item -> month.contains(item.shipped()))
                .collect(partitioningBy(
                        item -> get(types, item.part()).startsWith("PROMO"),
                        sum(item -> item.sale().revenue())));
        BigDecimal promoted = get(revenue, true);
        return Stream.of(
                line(promoted.movePointRight(2).divide(promoted.add(get(revenue, false)), MathContext.DECIMAL64)));
    }

    private Stream<String> q17() throws IOException {
        record Part(long key, String brand, String container) {}
        record Item(long part, BigDecimal quantity, BigDecimal price) {}
        Set<Long> parts = read("part", row -> new Part(row.number(0), row.text(3), row.text(6)))
                .filter(part ->
                        part.brand().equals("Brand#23") && part.container().equals("MED BOX"))
                .map(Part::key)
                .collect(toSet());
        Map<Long, List<Item>> byPart = read("lineitem", row -> new Item(row.number(1), row.decimal(4), row.decimal(5)))
                .filter(item -> parts.contains(item.part()))
                .collect(groupingBy(Item::part));
        BigDecimal loss = ZERO;
        for (List<Item> items : byPart.values()) {
            BigDecimal fifthOfMean = items.stream()
                    .collect(sum(Item::quantity))
                    .divide(BigDecimal.valueOf(5L * items.size()), MathContext.DECIMAL64);
            loss = loss.add(items.stream()
                    .filter(item -> item.quantity().compareTo(fifthOfMean) < 0)
                    .collect(sum(Item::price)));
        }
        return Stream.of(line(loss.divide(BigDecimal.valueOf(7), MathContext.DECIMAL64)));
    }

    private Stream<String> q18() throws IOException {
        record Item(long order, BigDecimal quantity) {}
        record Purchase(long key, long customer, LocalDate date, BigDecimal price) {}
        Map<Long, BigDecimal> totals = read("lineitem", row -> new Item(row.number(0), row.decimal(4)))
                .collect(toMap(Item::order, Item::quantity, BigDecimal::add));
        totals.values().removeIf(total -> total.compareTo(BigDecimal.valueOf(300)) <= 0);
        Map<Long, String> names = column("customer", 1);
        return read("orders", row -> new Purchase(row.number(0), row.number(1), row.date(4), row.decimal(3)))
                .filter(order -> totals.containsKey(order.key()))
                .sorted(Comparator.comparing(Purchase::price).reversed().thenComparing(Purchase::date))
                .limit(100)
                .map(order -> line(
                        get(names, order.customer()),
                        order.customer(),
                        order.key(),
                        order.date(),
                        order.price(),
                        get(totals, order.key())));
    }

    private record Sale(BigDecimal price, BigDecimal discount) {
        Sale(CsvLine item) {
            this(item.decimal(5), item.decimal(6));
        }

        BigDecimal revenue() {
            return price.multiply(ONE.subtract(discount));
        }
    }

    private record Months(LocalDate first, LocalDate end) {
        Months(LocalDate first, int months) {
            this(first, first.plusMonths(months));
        }

        boolean contains(LocalDate date) {
            return !date.isBefore(first) && date.isBefore(end);
        }
    }

    /** Returns the records of a table. Its files are read in parallel. */
    private <T> Stream<T> read(String table, Function<CsvLine, T> parse) throws IOException {
        return TextFiles.list(tables.resolve(table)).parallelStream()
                .filter(file -> file.toString().endsWith(".csv"))
                .mapMulti((file, out) -> CsvLine.forEach(file, row -> out.accept(parse.apply(row))));
    }

    /** Returns one text column of a table, by the key in the first column. */
    private Map<Long, String> column(String table, int column) throws IOException {
        return read(table, row -> Map.entry(row.number(0), row.text(column)))
                .collect(toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static <T> Collector<T, ?, BigDecimal> sum(Function<T, BigDecimal> value) {
        return reducing(ZERO, value, BigDecimal::add);
    }

    private static <K, V> V get(Map<K, V> map, K key) {
        return Objects.requireNonNull(map.get(key));
    }

    private static String line(Object... fields) {
        return Stream.of(fields).map(String::valueOf).collect(joining(","));
    }
}
