package dev.jangada.examples.tpch;

import static java.math.BigDecimal.ONE;

import dev.jangada.api.DataSet;
import dev.jangada.examples.tpch.Tables.Sale;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.Period;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The TPC-H queries about prices and discounts. */
final class PricingQueries {

    private PricingQueries() {}

    record Revenue(BigDecimal revenue) {}

    /** Pricing summary report. */
    static DataSet<?> q1(Tables tables) {
        record Item(
                String l_returnflag,
                String l_linestatus,
                LocalDate l_shipdate,
                BigDecimal l_quantity,
                BigDecimal l_extendedprice,
                BigDecimal l_discount,
                BigDecimal l_tax)
                implements Sale {}
        record Group(String flag, String status) {}
        record Summary(
                String l_returnflag,
                String l_linestatus,
                BigDecimal sum_qty,
                BigDecimal sum_base_price,
                BigDecimal sum_disc_price,
                BigDecimal sum_charge,
                double avg_qty,
                double avg_price,
                double avg_disc,
                long count_order) {}

        LocalDate lastDay = LocalDate.of(1998, 12, 1).minusDays(90);
        return tables.read("lineitem", Item.class)
                .filter(item -> !item.l_shipdate().isAfter(lastDay))
                .keyBy(item -> new Group(item.l_returnflag(), item.l_linestatus()))
                .aggregate(
                        Summary.class,
                        all -> all.sum(Item::l_quantity)
                                .sum(Item::l_extendedprice)
                                .sum(Item::revenue)
                                .sum(item -> item.revenue().multiply(ONE.add(item.l_tax())))
                                .average(Item::l_quantity)
                                .average(Item::l_extendedprice)
                                .average(Item::l_discount)
                                .count())
                .orderBy(by -> by.asc(Summary::l_returnflag).asc(Summary::l_linestatus));
    }

    /** Forecasting revenue change. */
    static DataSet<?> q6(Tables tables) {
        record Item(LocalDate l_shipdate, BigDecimal l_quantity, BigDecimal l_extendedprice, BigDecimal l_discount) {}

        BigDecimal low = new BigDecimal("0.05");
        BigDecimal high = new BigDecimal("0.07");
        return tables.read("lineitem", Item.class, "l_shipdate", LocalDate.of(1994, 1, 1), Period.ofYears(1))
                .filter(item -> item.l_discount().compareTo(low) >= 0
                        && item.l_discount().compareTo(high) <= 0)
                .filter(item -> item.l_quantity().compareTo(BigDecimal.valueOf(24)) < 0)
                .aggregate(
                        Revenue.class,
                        all -> all.sum(item -> item.l_extendedprice().multiply(item.l_discount())));
    }

    /** Promotion effect. */
    static DataSet<?> q14(Tables tables) {
        record Item(long l_partkey, LocalDate l_shipdate, BigDecimal l_extendedprice, BigDecimal l_discount)
                implements Sale {}
        record Part(long p_partkey, String p_type) {}
        record Sold(boolean isPromotion, BigDecimal revenue) {}
        record Totals(BigDecimal promoted, BigDecimal all) {}
        record Share(BigDecimal promo_revenue) {}

        return tables.read("lineitem", Item.class, "l_shipdate", LocalDate.of(1995, 9, 1), Period.ofMonths(1))
                .join(tables.read("part", Part.class), Item::l_partkey, Part::p_partkey)
                .map((item, part) -> new Sold(part.p_type().startsWith("PROMO"), item.revenue()))
                .aggregate(
                        Totals.class,
                        all -> all.sum(Sold::revenue).where(Sold::isPromotion).sum(Sold::revenue))
                .map(totals -> new Share(Tables.ratio(totals.promoted().movePointRight(2), totals.all())));
    }

    /** Small-quantity-order revenue. */
    static DataSet<?> q17(Tables tables) {
        record Item(long l_partkey, BigDecimal l_quantity, BigDecimal l_extendedprice) {}
        record Part(long p_partkey, String p_brand, String p_container) {}
        record Usual(long part, BigDecimal quantity) {}
        record Total(long items, BigDecimal price) {}
        record Loss(Optional<BigDecimal> avg_yearly) {}

        DataSet<Part> parts = tables.read("part", Part.class)
                .filter(part ->
                        part.p_brand().equals("Brand#23") && part.p_container().equals("MED BOX"));
        DataSet<Item> items = tables.read("lineitem", Item.class).semiJoin(parts, Item::l_partkey, Part::p_partkey);
        DataSet<Usual> usual =
                items.keyBy(Item::l_partkey).aggregate(Usual.class, all -> all.average(Item::l_quantity));
        BigDecimal fifth = new BigDecimal("0.2");
        return items.join(usual, Item::l_partkey, Usual::part)
                .flatMap((item, mean) ->
                        item.l_quantity().compareTo(mean.quantity().multiply(fifth)) < 0
                                ? List.of(item)
                                : List.<Item>of())
                .aggregate(Total.class, all -> all.count().sum(Item::l_extendedprice))
                .map(total -> new Loss(
                        total.items() == 0
                                ? Optional.empty()
                                : Optional.of(Tables.ratio(total.price(), BigDecimal.valueOf(7)))));
    }

    /** Discounted revenue. */
    static DataSet<?> q19(Tables tables) {
        record Item(
                long l_partkey,
                BigDecimal l_quantity,
                BigDecimal l_extendedprice,
                BigDecimal l_discount,
                String l_shipmode,
                String l_shipinstruct)
                implements Sale {}
        record Part(long p_partkey, String p_brand, String p_container, int p_size) {}
        record Offer(String brand, Set<String> containers, int minQuantity, int maxSize) {
            boolean covers(Item item, Part part) {
                return part.p_brand().equals(brand)
                        && containers.contains(part.p_container())
                        && item.l_quantity().compareTo(BigDecimal.valueOf(minQuantity)) >= 0
                        && item.l_quantity().compareTo(BigDecimal.valueOf(minQuantity + 10L)) <= 0
                        && part.p_size() >= 1
                        && part.p_size() <= maxSize;
            }
        }

        List<Offer> offers = List.of(
                new Offer("Brand#12", Set.of("SM CASE", "SM BOX", "SM PACK", "SM PKG"), 1, 5),
                new Offer("Brand#23", Set.of("MED BAG", "MED BOX", "MED PKG", "MED PACK"), 10, 10),
                new Offer("Brand#34", Set.of("LG CASE", "LG BOX", "LG PACK", "LG PKG"), 20, 15));
        Set<String> modes = Set.of("AIR", "AIR REG");
        return tables.read("lineitem", Item.class)
                .filter(item -> modes.contains(item.l_shipmode())
                        && item.l_shipinstruct().equals("DELIVER IN PERSON"))
                .join(tables.read("part", Part.class), Item::l_partkey, Part::p_partkey)
                .flatMap((item, part) ->
                        offers.stream().anyMatch(offer -> offer.covers(item, part)) ? List.of(item) : List.<Item>of())
                .aggregate(Revenue.class, all -> all.sum(Item::revenue));
    }
}
