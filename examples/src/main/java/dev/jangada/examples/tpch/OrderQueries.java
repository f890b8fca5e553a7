package dev.jangada.examples.tpch;

import dev.jangada.api.Aggregates;
import dev.jangada.api.DataSet;
import dev.jangada.examples.tpch.Tables.Sale;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.Period;
import java.util.Set;

/** The TPC-H queries about orders and their shipping. */
final class OrderQueries {

    private OrderQueries() {}

    /** Shipping priority. */
    static DataSet<?> q3(Tables tables) {
        record Customer(long c_custkey, String c_mktsegment) {}
        record Purchase(long o_orderkey, long o_custkey, LocalDate o_orderdate, int o_shippriority) {}
        record Item(long l_orderkey, LocalDate l_shipdate, BigDecimal l_extendedprice, BigDecimal l_discount)
                implements Sale {}
        record Due(Purchase order, BigDecimal revenue) {}
        record Answer(long l_orderkey, BigDecimal revenue, LocalDate o_orderdate, int o_shippriority) {}

        LocalDate day = LocalDate.of(1995, 3, 15);
        DataSet<Customer> builders = tables.read("customer", Customer.class)
                .filter(customer -> customer.c_mktsegment().equals("BUILDING"));
        DataSet<Purchase> orders = tables.read("orders", Purchase.class)
                .filter(order -> order.o_orderdate().isBefore(day))
                .semiJoin(builders, Purchase::o_custkey, Customer::c_custkey);
        return tables.read("lineitem", Item.class)
                .filter(item -> item.l_shipdate().isAfter(day))
                .join(orders, Item::l_orderkey, Purchase::o_orderkey)
                .map((item, order) -> new Due(order, item.revenue()))
                .keyBy(Due::order)
                .aggregate(Due.class, all -> all.sum(Due::revenue))
                .map(due -> new Answer(
                        due.order().o_orderkey(),
                        due.revenue(),
                        due.order().o_orderdate(),
                        due.order().o_shippriority()))
                .orderBy(by -> by.desc(Answer::revenue).asc(Answer::o_orderdate))
                .limit(10);
    }

    /** Order priority checking. */
    static DataSet<?> q4(Tables tables) {
        record Purchase(long o_orderkey, LocalDate o_orderdate, String o_orderpriority) {}
        record Item(long l_orderkey, LocalDate l_commitdate, LocalDate l_receiptdate) {}
        record Answer(String o_orderpriority, long order_count) {}

        DataSet<Item> late = tables.read("lineitem", Item.class)
                .filter(item -> item.l_commitdate().isBefore(item.l_receiptdate()));
        return tables.read("orders", Purchase.class, "o_orderdate", LocalDate.of(1993, 7, 1), Period.ofMonths(3))
                .semiJoin(late, Purchase::o_orderkey, Item::l_orderkey)
                .keyBy(Purchase::o_orderpriority)
                .aggregate(Answer.class, Aggregates::count)
                .orderBy(by -> by.asc(Answer::o_orderpriority));
    }

    /** Shipping modes and order priority. */
    static DataSet<?> q12(Tables tables) {
        record Purchase(long o_orderkey, String o_orderpriority) {}
        record Item(
                long l_orderkey,
                String l_shipmode,
                LocalDate l_shipdate,
                LocalDate l_commitdate,
                LocalDate l_receiptdate) {}
        record Shipment(String mode, boolean isUrgent) {}
        record Answer(String l_shipmode, long high_line_count, long low_line_count) {}

        Set<String> modes = Set.of("MAIL", "SHIP");
        Set<String> urgent = Set.of("1-URGENT", "2-HIGH");
        DataSet<Item> late = tables.read(
                        "lineitem", Item.class, "l_receiptdate", LocalDate.of(1994, 1, 1), Period.ofYears(1))
                .filter(item -> modes.contains(item.l_shipmode()))
                .filter(item -> item.l_shipdate().isBefore(item.l_commitdate())
                        && item.l_commitdate().isBefore(item.l_receiptdate()));
        return tables.read("orders", Purchase.class)
                .join(late, Purchase::o_orderkey, Item::l_orderkey)
                .map((order, item) -> new Shipment(item.l_shipmode(), urgent.contains(order.o_orderpriority())))
                .keyBy(Shipment::mode)
                .aggregate(
                        Answer.class,
                        all -> all.count().where(Shipment::isUrgent).count().where(each -> !each.isUrgent()))
                .orderBy(by -> by.asc(Answer::l_shipmode));
    }
}
