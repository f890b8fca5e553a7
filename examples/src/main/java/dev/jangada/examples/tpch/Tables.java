package dev.jangada.examples.tpch;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.tables.AnyTable;
import dev.jangada.tables.Where;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDate;
import java.time.Period;

/**
 * Finds the TPC-H tables in the job's input. A table is a directory such as {@code lineitem/}, or a file such as
 * {@code lineitem.csv} or {@code lineitem.parquet}, in any supported format.
 */
record Tables(JobBuilder job) {

    record Nation(long n_nationkey, String n_name, long n_regionkey) {}

    record Region(long r_regionkey, String r_name) {}

    /** The columns from which several queries compute a revenue. */
    interface Sale {

        BigDecimal l_extendedprice();

        BigDecimal l_discount();

        default BigDecimal revenue() {
            return l_extendedprice().multiply(BigDecimal.ONE.subtract(l_discount()));
        }
    }

    <R extends Record> DataSet<R> read(String table, Class<R> record) {
        return job.read(format(table, record)).named(table);
    }

    /** Reads the rows in which a date is at least {@code from}, and before the end of a period. */
    <R extends Record> DataSet<R> read(String table, Class<R> record, String date, LocalDate from, Period period) {
        return job.read(format(table, record)
                        .where(date, Where.atLeast(from))
                        .where(date, Where.lessThan(from.plus(period))))
                .named(table);
    }

    private static <R extends Record> AnyTable<R> format(String table, Class<R> record) {
        return AnyTable.of(record).filesMatching("(^|/)" + table + "(\\.[^/]*|/[^/]*)$");
    }

    DataSet<Nation> nations() {
        return read("nation", Nation.class);
    }

    DataSet<Nation> nation(String name) {
        return nations().filter(nation -> nation.n_name().equals(name));
    }

    DataSet<Nation> nationsOf(String region) {
        DataSet<Region> regions =
                read("region", Region.class).filter(each -> each.r_name().equals(region));
        return nations().semiJoin(regions, Nation::n_regionkey, Region::r_regionkey);
    }

    /** Divides with the 16 significant digits of SQL's floating-point division. */
    static BigDecimal ratio(BigDecimal dividend, BigDecimal divisor) {
        return dividend.divide(divisor, MathContext.DECIMAL64);
    }
}
