package dev.jangada.examples.tpch;

import dev.jangada.api.Aggregates;
import dev.jangada.api.Broadcast;
import dev.jangada.api.DataSet;
import dev.jangada.examples.tpch.Tables.Nation;
import dev.jangada.examples.tpch.Tables.Sale;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.Period;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The TPC-H queries about suppliers and their stock. */
final class SupplierQueries {

    private static final Pattern COMPLAINTS = Pattern.compile("Customer.*Complaints");

    private SupplierQueries() {}

    record Supplier(
            long s_suppkey,
            String s_name,
            String s_address,
            long s_nationkey,
            String s_phone,
            BigDecimal s_acctbal,
            String s_comment) {}

    record Stock(long ps_partkey, long ps_suppkey, int ps_availqty, BigDecimal ps_supplycost) {}

    private static DataSet<Supplier> suppliersIn(Tables tables, String nation) {
        return tables.read("supplier", Supplier.class)
                .semiJoin(tables.nation(nation), Supplier::s_nationkey, Nation::n_nationkey);
    }

    /** Minimum cost supplier. */
    static DataSet<?> q2(Tables tables) {
        record Part(long p_partkey, String p_mfgr, String p_type, int p_size) {}
        record European(Supplier supplier, String nation) {}
        record Listed(Part part, long supplier, BigDecimal cost) {}
        record Cost(long part, BigDecimal cost) {}
        record Answer(
                BigDecimal s_acctbal,
                String s_name,
                String n_name,
                long p_partkey,
                String p_mfgr,
                String s_address,
                String s_phone,
                String s_comment) {}
        record Offer(Cost cost, Answer details) {}

        DataSet<European> suppliers = tables.read("supplier", Supplier.class)
                .join(tables.nationsOf("EUROPE"), Supplier::s_nationkey, Nation::n_nationkey)
                .map((supplier, nation) -> new European(supplier, nation.n_name()));
        DataSet<Part> parts = tables.read("part", Part.class)
                .filter(part -> part.p_size() == 15 && part.p_type().endsWith("BRASS"));
        DataSet<Offer> offers = tables.read("partsupp", Stock.class)
                .join(parts, Stock::ps_partkey, Part::p_partkey)
                .map((stock, part) -> new Listed(part, stock.ps_suppkey(), stock.ps_supplycost()))
                .join(suppliers, Listed::supplier, each -> each.supplier().s_suppkey())
                .map((listed, european) -> {
                    Supplier from = european.supplier();
                    Part part = listed.part();
                    return new Offer(
                            new Cost(part.p_partkey(), listed.cost()),
                            new Answer(
                                    from.s_acctbal(),
                                    from.s_name(),
                                    european.nation(),
                                    part.p_partkey(),
                                    part.p_mfgr(),
                                    from.s_address(),
                                    from.s_phone(),
                                    from.s_comment()));
                });
        DataSet<Cost> lowest =
                offers.map(Offer::cost).keyBy(Cost::part).aggregate(Cost.class, all -> all.min(Cost::cost));
        return offers.semiJoin(lowest, Offer::cost, cost -> cost)
                .map(Offer::details)
                .orderBy(by -> by.desc(Answer::s_acctbal)
                        .asc(Answer::n_name)
                        .asc(Answer::s_name)
                        .asc(Answer::p_partkey))
                .limit(100);
    }

    /**
     * Important stock identification. The specification divides the fraction by the scale factor; this query does not.
     */
    static DataSet<?> q11(Tables tables) {
        record Answer(long ps_partkey, BigDecimal value) {}

        DataSet<Answer> values = tables.read("partsupp", Stock.class)
                .semiJoin(suppliersIn(tables, "GERMANY"), Stock::ps_suppkey, Supplier::s_suppkey)
                .keyBy(Stock::ps_partkey)
                .aggregate(
                        Answer.class,
                        all -> all.sum(
                                stock -> stock.ps_supplycost().multiply(BigDecimal.valueOf(stock.ps_availqty()))));
        Broadcast<BigDecimal> total = values.map(Answer::value).broadcastReduce(BigDecimal.ZERO, BigDecimal::add);
        BigDecimal fraction = new BigDecimal("0.0001");
        return values.filter(part -> part.value().compareTo(total.get().multiply(fraction)) > 0)
                .orderBy(by -> by.desc(Answer::value));
    }

    /** Top supplier. */
    static DataSet<?> q15(Tables tables) {
        record Item(long l_suppkey, LocalDate l_shipdate, BigDecimal l_extendedprice, BigDecimal l_discount)
                implements Sale {}
        record Revenue(long supplier, BigDecimal total) {}
        record Answer(long s_suppkey, String s_name, String s_address, String s_phone, BigDecimal total_revenue) {}

        DataSet<Revenue> revenues = tables.read(
                        "lineitem", Item.class, "l_shipdate", LocalDate.of(1996, 1, 1), Period.ofMonths(3))
                .keyBy(Item::l_suppkey)
                .aggregate(Revenue.class, all -> all.sum(Item::revenue));
        Broadcast<BigDecimal> highest = revenues.map(Revenue::total).broadcastReduce(BigDecimal.ZERO, BigDecimal::max);
        DataSet<Revenue> top = revenues.filter(revenue -> revenue.total().compareTo(highest.get()) == 0);
        return tables.read("supplier", Supplier.class)
                .join(top, Supplier::s_suppkey, Revenue::supplier)
                .map((supplier, revenue) -> new Answer(
                        supplier.s_suppkey(),
                        supplier.s_name(),
                        supplier.s_address(),
                        supplier.s_phone(),
                        revenue.total()))
                .orderBy(by -> by.asc(Answer::s_suppkey));
    }

    /** Parts/supplier relationship. */
    static DataSet<?> q16(Tables tables) {
        record Part(long p_partkey, String p_brand, String p_type, int p_size) {}
        record Model(String brand, String type, int size) {}
        record Offer(Model model, long supplier) {}
        record Answer(String p_brand, String p_type, int p_size, long supplier_cnt) {}

        Set<Integer> sizes = Set.of(49, 14, 23, 45, 19, 3, 36, 9);
        DataSet<Part> parts = tables.read("part", Part.class)
                .filter(part -> sizes.contains(part.p_size())
                        && !part.p_brand().equals("Brand#45")
                        && !part.p_type().startsWith("MEDIUM POLISHED"));
        DataSet<Supplier> criticized = tables.read("supplier", Supplier.class)
                .filter(supplier -> COMPLAINTS.matcher(supplier.s_comment()).find());
        return tables.read("partsupp", Stock.class)
                .antiJoin(criticized, Stock::ps_suppkey, Supplier::s_suppkey)
                .join(parts, Stock::ps_partkey, Part::p_partkey)
                .map((stock, part) ->
                        new Offer(new Model(part.p_brand(), part.p_type(), part.p_size()), stock.ps_suppkey()))
                .distinct()
                .keyBy(Offer::model)
                .aggregate(Answer.class, Aggregates::count)
                .orderBy(by -> by.desc(Answer::supplier_cnt)
                        .asc(Answer::p_brand)
                        .asc(Answer::p_type)
                        .asc(Answer::p_size));
    }

    /** Potential part promotion. */
    static DataSet<?> q20(Tables tables) {
        record Part(long p_partkey, String p_name) {}
        record Item(long l_partkey, long l_suppkey, LocalDate l_shipdate, BigDecimal l_quantity) {}
        record Source(long part, long supplier) {}
        record Shipped(Source source, BigDecimal quantity) {}
        record Answer(String s_name, String s_address) {}

        DataSet<Part> forest =
                tables.read("part", Part.class).filter(part -> part.p_name().startsWith("forest"));
        DataSet<Shipped> shipped = tables.read(
                        "lineitem", Item.class, "l_shipdate", LocalDate.of(1994, 1, 1), Period.ofYears(1))
                .semiJoin(forest, Item::l_partkey, Part::p_partkey)
                .keyBy(item -> new Source(item.l_partkey(), item.l_suppkey()))
                .aggregate(Shipped.class, all -> all.sum(Item::l_quantity));
        DataSet<Stock> excess = tables.read("partsupp", Stock.class)
                .join(shipped, stock -> new Source(stock.ps_partkey(), stock.ps_suppkey()), Shipped::source)
                .flatMap((stock, total) ->
                        BigDecimal.valueOf(2L * stock.ps_availqty()).compareTo(total.quantity()) > 0
                                ? List.of(stock)
                                : List.<Stock>of());
        return suppliersIn(tables, "CANADA")
                .semiJoin(excess, Supplier::s_suppkey, Stock::ps_suppkey)
                .map(supplier -> new Answer(supplier.s_name(), supplier.s_address()))
                .orderBy(by -> by.asc(Answer::s_name));
    }

    /** Suppliers who kept orders waiting: the only late supplier of a finished order with several suppliers. */
    static DataSet<?> q21(Tables tables) {
        record Purchase(long o_orderkey, String o_orderstatus) {}
        record Item(long l_orderkey, long l_suppkey, LocalDate l_commitdate, LocalDate l_receiptdate) {
            boolean isLate() {
                return l_receiptdate.isAfter(l_commitdate);
            }
        }
        record Suppliers(
                long order, long first, long last, Optional<Long> firstLate, Optional<Long> lastLate, long lateItems) {}
        record Answer(String s_name, long numwait) {}

        DataSet<Purchase> finished = tables.read("orders", Purchase.class)
                .filter(order -> order.o_orderstatus().equals("F"));
        return tables.read("lineitem", Item.class)
                .keyBy(Item::l_orderkey)
                .aggregate(
                        Suppliers.class,
                        all -> all.min(Item::l_suppkey)
                                .max(Item::l_suppkey)
                                .min(Item::l_suppkey)
                                .where(Item::isLate)
                                .max(Item::l_suppkey)
                                .where(Item::isLate)
                                .count()
                                .where(Item::isLate))
                .filter(of -> of.first() != of.last()
                        && of.lateItems() > 0
                        && of.firstLate().equals(of.lastLate()))
                .semiJoin(finished, Suppliers::order, Purchase::o_orderkey)
                .join(suppliersIn(tables, "SAUDI ARABIA"), of -> of.firstLate().orElseThrow(), Supplier::s_suppkey)
                .map((of, supplier) -> new Answer(supplier.s_name(), of.lateItems()))
                .keyBy(Answer::s_name)
                .aggregate(Answer.class, all -> all.sum(Answer::numwait))
                .orderBy(by -> by.desc(Answer::numwait).asc(Answer::s_name))
                .limit(100);
    }
}
