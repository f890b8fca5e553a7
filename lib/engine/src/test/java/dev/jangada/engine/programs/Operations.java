package dev.jangada.engine.programs;

import static dev.jangada.api.type.Type.LONG;
import static dev.jangada.api.type.Type.STRING;
import static dev.jangada.engine.programs.Formula.word;
import static dev.jangada.engine.programs.Operation.Kind.LINES;
import static dev.jangada.engine.programs.Operation.Kind.PAIRS;
import static dev.jangada.engine.programs.Operation.Kind.PARTITIONED;
import static dev.jangada.engine.programs.Operation.Kind.RECORDS;
import static dev.jangada.engine.programs.Operation.Kind.SORTED;
import static dev.jangada.engine.programs.Operation.Order.KEEPS;
import static dev.jangada.engine.programs.Operation.Order.LOSES;
import static dev.jangada.engine.programs.Operation.Order.NEEDS;
import static dev.jangada.engine.programs.Rows.byKey;
import static dev.jangada.engine.programs.Rows.digest;
import static dev.jangada.engine.programs.Rows.each;
import static dev.jangada.engine.programs.Rows.flat;
import static dev.jangada.engine.programs.Rows.joined;
import static dev.jangada.engine.programs.Rows.sum;
import static dev.jangada.engine.programs.Rows.where;

import dev.jangada.api.DataSet;
import dev.jangada.api.function.AggregateFunction;
import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.function.TextSearch;
import dev.jangada.api.type.Type;
import dev.jangada.engine.programs.Operation.Kind;
import dev.jangada.engine.programs.Operation.Operands;
import dev.jangada.engine.programs.Operation.Order;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The table of operations. Each row has an API call and its equivalent on lists. */
final class Operations {
    static final Set<Kind> ANY_PAIRS = Set.of(PAIRS, PARTITIONED, SORTED);
    static final Set<Kind> UNSORTED_PAIRS = Set.of(PAIRS, PARTITIONED);

    /**
     * The multiplier for sort orders. It far exceeds all numbers, so adding a number to a multiple of it breaks ties.
     */
    private static final long ORDER_UNIT = 1L << 48;

    private final List<Operation> all = new ArrayList<>();

    private Operations() {}

    static List<Operation> all() {
        Operations table = new Operations();
        table.addLines();
        table.addRecordFunctions();
        table.addRecordGroupings();
        table.addPairFunctions();
        table.addAggregates();
        table.addReduces();
        table.addOrders();
        table.addJoins();
        table.addRecordJoins();
        table.addOtherJoins();
        table.addOtherKeys();
        table.addRecordAggregates();
        return List.copyOf(table.all);
    }

    private void add(
            String name,
            Set<Kind> operand,
            Kind result,
            Order order,
            BiFunction<Operands, Formula.Bound, Object> api,
            BiFunction<List<Row>, Formula.Bound, List<Row>> model) {
        all.add(new Operation(name, List.of(operand), result, order, api, (in, f) -> model.apply(in.get(0), f)));
    }

    private void addBinary(
            String name,
            Set<Kind> operands,
            Kind result,
            BiFunction<Operands, Formula.Bound, Object> api,
            BiFunction<List<List<Row>>, Formula.Bound, List<Row>> model) {
        all.add(new Operation(name, List.of(operands, operands), result, LOSES, api, model));
    }

    /** Returns a hash of everything that a function can learn about its record's location. */
    private static long location(TaskContext context) {
        return (known(context::file) + "/" + known(context::offset) + "/" + known(context::lineNumber)).hashCode();
    }

    private static String known(Supplier<Object> part) {
        try {
            return part.get().toString();
        } catch (IllegalStateException e) {
            return "?";
        }
    }

    private static Row located(Row row, Formula.Bound f) {
        return row.with(f.of(row.word(), row.number() + row.location().hashCode()));
    }

    private void addLines() {
        Set<Kind> lines = Set.of(LINES);
        add("parse", lines, RECORDS, KEEPS, (in, f) -> in.lines().map(Item::parse), (rows, f) -> rows);
        add(
                "search",
                lines,
                LINES,
                KEEPS,
                (in, f) -> in.lines().filter(TextSearch.of("a")),
                (rows, f) -> where(rows, row -> row.word().contains("a")));
        add(
                "locateLines",
                lines,
                PAIRS,
                KEEPS,
                (in, f) -> in.lines().flatMapToPairs(STRING, LONG, (line, out) -> {
                    Item item = Item.parse(line);
                    out.emit(item.word(), f.of(item.word(), item.number() + location(out.context())));
                }),
                (rows, f) -> each(rows, row -> located(row, f)));
    }

    private void addRecordFunctions() {
        Set<Kind> records = Set.of(RECORDS);
        add(
                "filter",
                records,
                RECORDS,
                KEEPS,
                (in, f) -> in.records().filter(item -> f.of(item.word(), item.number()) % 4 > 0),
                (rows, f) -> where(rows, row -> f.of(row.word(), row.number()) % 4 > 0));
        add(
                "map",
                records,
                RECORDS,
                KEEPS,
                (in, f) -> in.records().map(item -> new Item(word(item.number()), f.of(item.word(), item.number()))),
                (rows, f) -> each(rows, row -> row.with(word(row.number()), f.of(row.word(), row.number()))));
        add(
                "flatMap",
                records,
                RECORDS,
                KEEPS,
                (in, f) -> in.records().flatMap(item -> Collections.nCopies((int) f.of(item.number()) % 3, item)),
                (rows, f) -> flat(rows, row -> Collections.nCopies((int) f.of(row.number()) % 3, row)));
        add(
                "locate",
                records,
                RECORDS,
                KEEPS,
                (in, f) -> in.records().flatMap(Type.record(Item.class), (item, out) -> {
                    out.emit(new Item(item.word(), f.of(item.word(), item.number() + location(out.context()))));
                }),
                (rows, f) -> each(rows, row -> located(row, f)));
        add(
                "locatePairs",
                records,
                PAIRS,
                KEEPS,
                (in, f) -> in.records().flatMapToPairs(STRING, LONG, (item, out) -> {
                    out.emit(item.word(), f.of(item.word(), item.number() + location(out.context())));
                }),
                (rows, f) -> each(rows, row -> located(row, f)));
        add(
                "keyBy",
                records,
                PAIRS,
                KEEPS,
                (in, f) ->
                        in.records().keyBy(item -> word(f.of(item.word(), 0))).mapValues(Item::number),
                (rows, f) -> each(rows, row -> row.with(word(f.of(row.word(), 0)), row.number())));
        addBinary(
                "union",
                records,
                RECORDS,
                (in, f) -> in.records().union(in.otherRecords()),
                (in, f) -> flat(in, rows -> rows));
    }

    private void addRecordGroupings() {
        Set<Kind> records = Set.of(RECORDS);
        add(
                "distinct",
                records,
                RECORDS,
                LOSES,
                (in, f) -> in.records().distinct(),
                (rows, f) -> Rows.grouped(rows).stream().distinct().toList());
        add(
                "repartition",
                records,
                RECORDS,
                LOSES,
                (in, f) -> in.records().repartition(3),
                (rows, f) -> Rows.grouped(rows));
        add(
                "countRecords",
                records,
                RECORDS,
                LOSES,
                (in, f) -> in.records().countByValue().map((item, n) -> new Item(item.word(), f.of(item.number() * n))),
                (rows, f) -> {
                    List<Row> plain = Rows.grouped(rows);
                    return each(
                            plain.stream().distinct().toList(),
                            row -> row.with(f.of(row.number() * Collections.frequency(plain, row))));
                });
        add(
                "sortRecords",
                records,
                RECORDS,
                LOSES,
                (in, f) -> in.records()
                        .orderBy(by -> by.asc(item -> f.of(item.number())))
                        .transform(Type.of(Item.class), Unchanged::new),
                (rows, f) -> Rows.top(rows.size(), Rows.grouped(rows), row -> -f.of(row.number())));
        add(
                "topRecords",
                records,
                RECORDS,
                LOSES,
                (in, f) -> in.records()
                        .orderBy(by -> by.desc(item -> f.of(item.number())))
                        .limit(6),
                (rows, f) -> Rows.top(6, Rows.grouped(rows), row -> f.of(row.number())));
    }

    private void addRecordJoins() {
        Set<Kind> records = Set.of(RECORDS);
        addBinary(
                "joinRecords",
                records,
                RECORDS,
                (in, f) -> in.records()
                        .join(
                                in.otherRecords()
                                        .distinct()
                                        .keyBy(Item::word)
                                        .mapValues(Item::number)
                                        .max()
                                        .map(Item::new),
                                Item::word,
                                Item::word)
                        .map((a, b) -> new Item(a.word(), f.of(a.number() + b.number()))),
                (in, f) -> Rows.joined(
                        in,
                        (left, right) ->
                                right.isEmpty() ? List.of() : each(left, a -> f.of(a + Collections.max(right)))));
        addBinary(
                "fullJoinRecords",
                records,
                RECORDS,
                (in, f) -> in.records()
                        .fullJoin(in.otherRecords(), Item::word, Item::word)
                        .flatMap((a, b) -> a.isPresent() && b.isPresent()
                                ? List.<Item>of()
                                : List.of(a.or(() -> b).orElseThrow())),
                (in, f) ->
                        Rows.joined(in, (left, right) -> left.isEmpty() ? right : right.isEmpty() ? left : List.of()));
        addBinary(
                "semiJoin",
                records,
                RECORDS,
                (in, f) -> in.records().semiJoin(in.otherRecords(), Item::word, Item::word),
                (in, f) -> Rows.joined(in, (left, right) -> right.isEmpty() ? List.of() : left));
        addBinary(
                "antiJoin",
                records,
                RECORDS,
                (in, f) -> in.records().antiJoin(in.otherRecords(), Item::word, Item::word),
                (in, f) -> Rows.joined(in, (left, right) -> right.isEmpty() ? left : List.of()));
    }

    record Totals(long count, long sum) {}

    private void addRecordAggregates() {
        Set<Kind> records = Set.of(RECORDS);
        add(
                "aggregateByKey",
                records,
                RECORDS,
                LOSES,
                (in, f) -> in.records()
                        .keyBy(Item::word)
                        .aggregate(Item.class, each -> each.max(item -> f.of(item.number()))),
                (rows, f) -> byKey(rows, (word, numbers) -> List.of(Collections.max(each(numbers, n -> f.of(n))))));
        add(
                "aggregateAll",
                records,
                RECORDS,
                LOSES,
                (in, f) -> in.records()
                        .aggregate(Totals.class, each -> each.count().sum(item -> f.of(item.number()) % 5))
                        .map(totals -> new Item(word(totals.count()), totals.sum())),
                (rows, f) -> List.of(Row.grouped(word(rows.size()), sum(each(rows, row -> f.of(row.number()) % 5)))));
    }

    private void addPairFunctions() {
        add(
                "filterPairs",
                ANY_PAIRS,
                PAIRS,
                KEEPS,
                (in, f) -> in.pairs().filter((word, n) -> f.of(word, n) % 4 > 0),
                (rows, f) -> where(rows, row -> f.of(row.word(), row.number()) % 4 > 0));
        add(
                "mapValues",
                ANY_PAIRS,
                PAIRS,
                KEEPS,
                (in, f) -> in.pairs().mapValues(n -> f.of(n)),
                (rows, f) -> each(rows, row -> row.with(f.of(row.number()))));
        add("records", ANY_PAIRS, RECORDS, KEEPS, (in, f) -> in.pairs().map(Item::new), (rows, f) -> rows);
        add(
                "flatMapPairs",
                ANY_PAIRS,
                RECORDS,
                KEEPS,
                (in, f) -> in.pairs().flatMap((word, n) -> List.of(new Item(word, n), new Item(word(f.of(n)), 1))),
                (rows, f) -> flat(rows, row -> List.of(row, row.with(word(f.of(row.number())), 1))));
        add(
                "keys",
                ANY_PAIRS,
                RECORDS,
                KEEPS,
                (in, f) -> in.pairs().keys().map(word -> new Item(word, f.of(word, 0))),
                (rows, f) -> each(rows, row -> row.with(f.of(row.word(), 0))));
        add(
                "values",
                ANY_PAIRS,
                RECORDS,
                KEEPS,
                (in, f) -> in.pairs().values().map(n -> new Item(word(n), n)),
                (rows, f) -> each(rows, row -> row.with(word(row.number()), row.number())));
        addBinary(
                "unionPairs",
                ANY_PAIRS,
                PAIRS,
                (in, f) -> in.pairs().union(in.otherPairs()),
                (in, f) -> flat(in, rows -> rows));
    }

    private void addAggregates() {
        add(
                "sum",
                UNSORTED_PAIRS,
                PAIRS,
                LOSES,
                (in, f) -> in.pairs().sum(),
                (rows, f) -> byKey(rows, (word, all) -> List.of(sum(all))));
        add(
                "min",
                UNSORTED_PAIRS,
                PAIRS,
                LOSES,
                (in, f) -> PerKey.select(in.pairs(), each -> each.min()),
                (rows, f) -> byKey(rows, (word, all) -> List.of(Collections.min(all))));
        add(
                "max",
                UNSORTED_PAIRS,
                PAIRS,
                LOSES,
                (in, f) -> PerKey.select(in.pairs(), each -> each.max()),
                (rows, f) -> byKey(rows, (word, all) -> List.of(Collections.max(all))));
        add(
                "count",
                UNSORTED_PAIRS,
                PAIRS,
                LOSES,
                (in, f) -> PerKey.count(in.pairs()),
                (rows, f) -> byKey(rows, (word, all) -> List.of((long) all.size())));
        add(
                "average",
                UNSORTED_PAIRS,
                PAIRS,
                LOSES,
                (in, f) -> in.pairs().average().mapValues(mean -> mean.longValue()),
                (rows, f) -> byKey(rows, (word, all) -> List.of(sum(all) / all.size())));
        add(
                "top",
                UNSORTED_PAIRS,
                PAIRS,
                LOSES,
                (in, f) -> PerKey.select(in.pairs(), each -> each.top(2)),
                (rows, f) -> byKey(rows, (word, all) -> Rows.topNumbers(2, all, n -> n)));
        add(
                "topBy",
                UNSORTED_PAIRS,
                PAIRS,
                LOSES,
                (in, f) -> PerKey.apply(in.pairs(), each -> each.top(2, n -> f.of(n)), n -> {
                    long unused = f.of(n); // The formula counts its calls.
                    return n;
                }),
                (rows, f) -> byKey(rows, (word, all) -> Rows.topNumbers(2, all, f::of)));
    }

    private void addReduces() {
        add(
                "merge",
                ANY_PAIRS,
                PAIRS,
                LOSES,
                (in, f) -> in.pairs().reduce((a, b) -> a ^ b),
                (rows, f) -> byKey(rows, (word, all) -> List.of(all.stream().reduce(0L, (a, b) -> a ^ b))));
        add(
                "combineAndReduce",
                ANY_PAIRS,
                PAIRS,
                LOSES,
                (in, f) -> in.pairs()
                        .combine((word, some, out) -> out.emit(sum(some)))
                        .reduceGroups(STRING, LONG, (word, all, out) -> {
                            out.emit(word(f.of(word, location(out.context()))), sum(all));
                        }),
                (rows, f) -> each(
                        byKey(rows, (word, all) -> List.of(sum(all))),
                        row -> row.with(word(f.of(row.word(), Row.NOWHERE.hashCode())), row.number())));
        add(
                "mapGroups",
                ANY_PAIRS,
                PAIRS,
                LOSES,
                (in, f) -> in.pairs().mapGroups((word, all) -> f.of(word, sum(all))),
                (rows, f) -> byKey(rows, (word, all) -> List.of(f.of(word, sum(all)))));
        add(
                "flatMapGroups",
                ANY_PAIRS,
                PAIRS,
                LOSES,
                (in, f) -> in.pairs().flatMapGroups((word, all) -> List.of(f.of(word, sum(all)), 1L)),
                (rows, f) -> byKey(rows, (word, all) -> List.of(f.of(word, sum(all)), 1L)));
        add(
                "sorted",
                ANY_PAIRS,
                PAIRS,
                LOSES,
                (in, f) -> in.pairs().sortWithinPartitions(),
                (rows, f) -> Rows.grouped(rows));
    }

    private void addOrders() {
        add(
                "partitionBy",
                Set.of(PAIRS),
                PARTITIONED,
                KEEPS,
                (in, f) -> in.pairs().partitionBy((word, partitions) -> word.charAt(1) % partitions),
                (rows, f) -> Rows.grouped(rows));
        add(
                "partitionByRange",
                Set.of(PAIRS),
                PARTITIONED,
                KEEPS,
                (in, f) -> in.pairs().partitionByRange(),
                (rows, f) -> Rows.grouped(rows));
        add(
                "sortValuesBy",
                UNSORTED_PAIRS,
                SORTED,
                LOSES,
                (in, f) -> in.pairs().sortValuesBy(n -> f.of(n) * ORDER_UNIT + n),
                (rows, f) -> Rows.sorted(Rows.grouped(rows), row -> f.of(row.number()) * ORDER_UNIT + row.number()));
        add(
                "first",
                ANY_PAIRS,
                PAIRS,
                NEEDS,
                (in, f) -> PerKey.select(in.pairs(), each -> each.first()),
                (rows, f) -> byKey(rows, (word, all) -> List.of(all.get(0))));
        add(
                "last",
                ANY_PAIRS,
                PAIRS,
                NEEDS,
                (in, f) -> in.pairs().reduce((a, b) -> b),
                (rows, f) -> byKey(rows, (word, all) -> List.of(all.get(all.size() - 1))));
        add(
                "digest",
                ANY_PAIRS,
                PAIRS,
                NEEDS,
                (in, f) -> in.pairs().mapGroups((word, all) -> f.of(word, digest(all))),
                (rows, f) -> byKey(rows, (word, all) -> List.of(f.of(word, digest(all)))));
    }

    private void addJoins() {
        Set<Kind> pairs = Set.of(PAIRS);
        addBinary(
                "join",
                pairs,
                PAIRS,
                (in, f) -> in.pairs().join(in.otherPairs()).map((a, b) -> f.of(3 * a + b)),
                (in, f) -> joined(in, (left, right) -> flat(left, a -> each(right, b -> f.of(3 * a + b)))));
        addBinary(
                "leftJoin",
                pairs,
                PAIRS,
                (in, f) -> in.pairs().leftJoin(in.otherPairs()).map((a, b) -> f.of(3 * a + b.orElse(-1L))),
                (in, f) -> joined(
                        in,
                        (left, right) ->
                                flat(left, a -> each(right.isEmpty() ? List.of(-1L) : right, b -> f.of(3 * a + b)))));
        addBinary(
                "flatJoin",
                pairs,
                PAIRS,
                (in, f) -> in.pairs().join(in.otherPairs()).flatMap((a, b) -> matches(a, b, f)),
                (in, f) -> joined(in, (left, right) -> flat(left, a -> flat(right, b -> matches(a, b, f)))));
        addBinary(
                "cogroup",
                pairs,
                PAIRS,
                (in, f) -> in.pairs().cogroup(in.otherPairs()).map((left, right) -> f.of(3 * sum(left) + sum(right))),
                (in, f) -> joined(in, (left, right) -> List.of(f.of(3 * sum(left) + sum(right)))));
    }

    private void addOtherJoins() {
        Set<Kind> pairs = Set.of(PAIRS);
        addBinary(
                "semiJoinOfPairs",
                pairs,
                PAIRS,
                (in, f) -> in.pairs().semiJoin(in.otherPairs()),
                (in, f) -> joined(in, (left, right) -> right.isEmpty() ? List.of() : left));
        addBinary(
                "antiJoinOfPairs",
                pairs,
                PAIRS,
                (in, f) -> in.pairs().antiJoin(in.otherPairs()),
                (in, f) -> joined(in, (left, right) -> right.isEmpty() ? left : List.of()));
        addBinary(
                "fullJoinOfPairs",
                pairs,
                PAIRS,
                (in, f) -> in.pairs().fullJoin(in.otherPairs()).map((a, b) -> f.of(3 * a.orElse(-2L) + b.orElse(-1L))),
                (in, f) -> joined(
                        in,
                        (left, right) -> flat(
                                left.isEmpty() ? List.of(-2L) : left,
                                a -> each(right.isEmpty() ? List.of(-1L) : right, b -> f.of(3 * a + b)))));
    }

    private record Priced(String word, BigDecimal price) {}

    /** Counts equal records in other ways: by an erased key, by a decimal key, and with a user-defined aggregate. */
    private void addOtherKeys() {
        addCount(
                "countErased",
                items -> items.keyBy(item -> Optional.of(item)).count().map((item, n) -> times(item.orElseThrow(), n)));
        addCount(
                "countDecimals",
                items -> items.map(item -> new Priced(
                                item.word(), BigDecimal.valueOf(item.number()).setScale(2)))
                        .countByValue()
                        .map((item, n) -> new Item(item.word(), item.price().longValueExact() * n)));
        addCount(
                "countByFunction",
                items -> items.keyBy(item -> item).aggregate(new Collect()).map(Operations::times));
    }

    private static Item times(Item item, long n) {
        return new Item(item.word(), item.number() * n);
    }

    private void addCount(String name, UnaryOperator<DataSet<Item>> timesCopies) {
        add(
                name,
                Set.of(RECORDS),
                RECORDS,
                LOSES,
                (in, f) -> timesCopies.apply(in.records()).map(item -> new Item(item.word(), f.of(item.number()))),
                (rows, f) -> {
                    List<Row> plain = Rows.grouped(rows);
                    return each(
                            plain.stream().distinct().toList(),
                            row -> row.with(f.of(row.number() * Collections.frequency(plain, row))));
                });
    }

    private static final class Collect implements AggregateFunction<Item, List<Item>, Long> {
        @Override
        public List<Item> create() {
            return new ArrayList<>();
        }

        @Override
        public List<Item> add(List<Item> items, Item item) {
            return merge(items, List.of(item));
        }

        @Override
        public List<Item> merge(List<Item> first, List<Item> second) {
            first.addAll(second);
            return first;
        }

        @Override
        public Long finish(List<Item> items) {
            return (long) items.size();
        }
    }

    private static List<Long> matches(long a, long b, Formula.Bound f) {
        return Stream.of(a, b).limit(f.of(3 * a + b) % 5 / 2).toList();
    }

    /** Follows a sort, which the planner would refuse if the next operation discarded its order. */
    private static final class Unchanged implements Operator<Item, Item> {
        private Consumer<Item> out = item -> {};

        @Override
        public void open(TaskContext context, Collector<Item> collector) {
            out = collector::emit;
        }

        @Override
        public void accept(Item item) {
            out.accept(item);
        }
    }
}
