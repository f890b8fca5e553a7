package dev.jangada.benchmarks.jobs;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.tables.AnyTable;
import java.math.BigDecimal;
import java.time.LocalDate;

/** Reads four of the sixteen columns of TPC-H's {@code lineitem}, or two of them, and aggregates them. */
public final class TableScan implements JobDefinition {

    record Item(long l_partkey, BigDecimal l_extendedprice, LocalDate l_shipdate, String l_comment) {}

    record Narrow(BigDecimal l_extendedprice, LocalDate l_shipdate) {}

    record Totals(long rows, long parts, BigDecimal price, LocalDate lastDay, long characters) {}

    record NarrowTotals(BigDecimal price, LocalDate lastDay) {}

    @Override
    public void define(JobBuilder job) {
        if (job.arguments().flag("narrow")) {
            job.read(AnyTable.of(Narrow.class))
                    .aggregate(
                            NarrowTotals.class,
                            all -> all.sum(Narrow::l_extendedprice).max(Narrow::l_shipdate))
                    .writeText();
            return;
        }
        job.read(AnyTable.of(Item.class))
                .aggregate(
                        Totals.class,
                        all -> all.count()
                                .sum(Item::l_partkey)
                                .sum(Item::l_extendedprice)
                                .max(Item::l_shipdate)
                                .sum(item -> item.l_comment().length()))
                .writeText();
    }
}
