package dev.jangada.examples.tpch;

import dev.jangada.api.DataSet;
import dev.jangada.examples.tpch.Tables.Nation;
import dev.jangada.examples.tpch.Tables.Sale;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.Period;

/** The TPC-H queries about the trade within and between nations. */
final class RegionQueries {

    private RegionQueries() {}

    record Supplier(long s_suppkey, long s_nationkey) {}

    record Customer(long c_custkey, long c_nationkey) {}

    record Purchase(long o_orderkey, long o_custkey, LocalDate o_orderdate) {}

    /** The key of a supplier, a customer or an order, with the name of its nation. */
    record Located(long key, String nation) {}

    private static DataSet<Located> suppliers(Tables tables, DataSet<Nation> nations) {
        return tables.read("supplier", Supplier.class)
                .join(nations, Supplier::s_nationkey, Nation::n_nationkey)
                .map((supplier, nation) -> new Located(supplier.s_suppkey(), nation.n_name()));
    }

    private static DataSet<Located> customers(Tables tables, DataSet<Nation> nations) {
        return tables.read("customer", Customer.class)
                .join(nations, Customer::c_nationkey, Nation::n_nationkey)
                .map((customer, nation) -> new Located(customer.c_custkey(), nation.n_name()));
    }

    private static DataSet<Located> byCustomer(DataSet<Purchase> orders, DataSet<Located> customers) {
        return orders.join(customers, Purchase::o_custkey, Located::key)
                .map((order, customer) -> new Located(order.o_orderkey(), customer.nation()));
    }

    /** Local supplier volume. */
    static DataSet<?> q5(Tables tables) {
        record Item(long l_orderkey, long l_suppkey, BigDecimal l_extendedprice, BigDecimal l_discount)
                implements Sale {}
        record Sold(Located supplier, BigDecimal revenue) {}
        record Answer(String n_name, BigDecimal revenue) {}

        DataSet<Nation> asia = tables.nationsOf("ASIA");
        DataSet<Located> orders = byCustomer(
                tables.read("orders", Purchase.class, "o_orderdate", LocalDate.of(1994, 1, 1), Period.ofYears(1)),
                customers(tables, asia));
        return tables.read("lineitem", Item.class)
                .join(orders, Item::l_orderkey, Located::key)
                .map((item, order) -> new Sold(new Located(item.l_suppkey(), order.nation()), item.revenue()))
                .semiJoin(suppliers(tables, asia), Sold::supplier, supplier -> supplier)
                .keyBy(sold -> sold.supplier().nation())
                .aggregate(Answer.class, all -> all.sum(Sold::revenue))
                .orderBy(by -> by.desc(Answer::revenue));
    }

    /** Volume shipping. */
    static DataSet<?> q7(Tables tables) {
        record Item(
                long l_orderkey,
                long l_suppkey,
                LocalDate l_shipdate,
                BigDecimal l_extendedprice,
                BigDecimal l_discount)
                implements Sale {}
        record Shipped(long order, String from, int year, BigDecimal volume) {}
        record Route(String supp, String cust, int year) {}
        record Traded(Route route, BigDecimal volume) {}
        record Answer(String supp_nation, String cust_nation, int l_year, BigDecimal revenue) {}

        DataSet<Nation> both = tables.nations()
                .filter(nation ->
                        nation.n_name().equals("FRANCE") || nation.n_name().equals("GERMANY"));
        DataSet<Located> orders = byCustomer(tables.read("orders", Purchase.class), customers(tables, both));
        return tables.read("lineitem", Item.class, "l_shipdate", LocalDate.of(1995, 1, 1), Period.ofYears(2))
                .join(suppliers(tables, both), Item::l_suppkey, Located::key)
                .map((item, supplier) -> new Shipped(
                        item.l_orderkey(), supplier.nation(), item.l_shipdate().getYear(), item.revenue()))
                .join(orders, Shipped::order, Located::key)
                .map((shipped, order) ->
                        new Traded(new Route(shipped.from(), order.nation(), shipped.year()), shipped.volume()))
                .filter(traded -> !traded.route().supp().equals(traded.route().cust()))
                .keyBy(Traded::route)
                .aggregate(Answer.class, all -> all.sum(Traded::volume))
                .orderBy(by ->
                        by.asc(Answer::supp_nation).asc(Answer::cust_nation).asc(Answer::l_year));
    }

    /** National market share. */
    static DataSet<?> q8(Tables tables) {
        record Item(long l_orderkey, long l_partkey, long l_suppkey, BigDecimal l_extendedprice, BigDecimal l_discount)
                implements Sale {}
        record Part(long p_partkey, String p_type) {}
        record Shipped(long order, String nation, BigDecimal volume) {}
        record Sold(int year, boolean isFromBrazil, BigDecimal volume) {}
        record Market(int year, BigDecimal brazil, BigDecimal all) {}
        record Answer(int o_year, BigDecimal mkt_share) {}

        DataSet<Part> parts =
                tables.read("part", Part.class).filter(part -> part.p_type().equals("ECONOMY ANODIZED STEEL"));
        DataSet<Purchase> orders = tables.read(
                        "orders", Purchase.class, "o_orderdate", LocalDate.of(1995, 1, 1), Period.ofYears(2))
                .semiJoin(customers(tables, tables.nationsOf("AMERICA")), Purchase::o_custkey, Located::key);
        return tables.read("lineitem", Item.class)
                .semiJoin(parts, Item::l_partkey, Part::p_partkey)
                .join(suppliers(tables, tables.nations()), Item::l_suppkey, Located::key)
                .map((item, supplier) -> new Shipped(item.l_orderkey(), supplier.nation(), item.revenue()))
                .join(orders, Shipped::order, Purchase::o_orderkey)
                .map((shipped, order) ->
                        new Sold(order.o_orderdate().getYear(), shipped.nation().equals("BRAZIL"), shipped.volume()))
                .keyBy(Sold::year)
                .aggregate(
                        Market.class,
                        all -> all.sum(Sold::volume).where(Sold::isFromBrazil).sum(Sold::volume))
                .map(market -> new Answer(market.year(), Tables.ratio(market.brazil(), market.all())))
                .orderBy(by -> by.asc(Answer::o_year));
    }

    /** Product type profit measure. */
    static DataSet<?> q9(Tables tables) {
        record Item(
                long l_orderkey,
                long l_partkey,
                long l_suppkey,
                BigDecimal l_quantity,
                BigDecimal l_extendedprice,
                BigDecimal l_discount)
                implements Sale {}
        record Part(long p_partkey, String p_name) {}
        record Stock(long ps_partkey, long ps_suppkey, BigDecimal ps_supplycost) {}
        record Source(long part, long supplier) {}
        record Offer(Source source, String nation, BigDecimal cost) {}
        record Profit(long order, String nation, BigDecimal amount) {}
        record Group(String nation, int year) {}
        record Answer(String nation, int o_year, BigDecimal sum_profit) {}

        DataSet<Part> green =
                tables.read("part", Part.class).filter(part -> part.p_name().contains("green"));
        DataSet<Offer> offers = tables.read("partsupp", Stock.class)
                .semiJoin(green, Stock::ps_partkey, Part::p_partkey)
                .join(suppliers(tables, tables.nations()), Stock::ps_suppkey, Located::key)
                .map((stock, supplier) -> new Offer(
                        new Source(stock.ps_partkey(), stock.ps_suppkey()), supplier.nation(), stock.ps_supplycost()));
        return tables.read("lineitem", Item.class)
                .join(offers, item -> new Source(item.l_partkey(), item.l_suppkey()), Offer::source)
                .map((item, offer) -> new Profit(
                        item.l_orderkey(),
                        offer.nation(),
                        item.revenue().subtract(offer.cost().multiply(item.l_quantity()))))
                .join(tables.read("orders", Purchase.class), Profit::order, Purchase::o_orderkey)
                .map((profit, order) ->
                        new Answer(profit.nation(), order.o_orderdate().getYear(), profit.amount()))
                .keyBy(each -> new Group(each.nation(), each.o_year()))
                .aggregate(Answer.class, all -> all.sum(Answer::sum_profit))
                .orderBy(by -> by.asc(Answer::nation).desc(Answer::o_year));
    }
}
