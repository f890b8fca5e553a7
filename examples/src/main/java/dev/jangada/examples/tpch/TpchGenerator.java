package dev.jangada.examples.tpch;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.Type;
import dev.jangada.tables.Avro;
import dev.jangada.tables.Csv;
import dev.jangada.tables.Decimal;
import dev.jangada.tables.Json;
import dev.jangada.tables.Parquet;
import dev.jangada.tables.TableOutput;
import io.trino.tpch.TpchEntity;
import io.trino.tpch.TpchTable;
import java.math.BigDecimal;
import java.time.LocalDate;

/**
 * Generates the eight TPC-H tables with {@code io.trino.tpch}, which produces the same rows as the official generator.
 * Each table is a named output. The library needs 300 MB of heap for its pool of text.
 */
public final class TpchGenerator implements JobDefinition {

    /** The share of scale factor 1 that one task generates. That is about 100 MB of CSV for the largest table. */
    private static final double SCALE_PER_TASK = 0.125;

    record Region(long r_regionkey, String r_name, String r_comment) {}

    record Nation(long n_nationkey, String n_name, long n_regionkey, String n_comment) {}

    record Supplier(
            long s_suppkey,
            String s_name,
            String s_address,
            long s_nationkey,
            String s_phone,
            @Decimal(precision = 15, scale = 2) BigDecimal s_acctbal,
            String s_comment) {}

    record Customer(
            long c_custkey,
            String c_name,
            String c_address,
            long c_nationkey,
            String c_phone,
            @Decimal(precision = 15, scale = 2) BigDecimal c_acctbal,
            String c_mktsegment,
            String c_comment) {}

    record Part(
            long p_partkey,
            String p_name,
            String p_mfgr,
            String p_brand,
            String p_type,
            int p_size,
            String p_container,
            @Decimal(precision = 15, scale = 2) BigDecimal p_retailprice,
            String p_comment) {}

    record Stock(
            long ps_partkey,
            long ps_suppkey,
            int ps_availqty,
            @Decimal(precision = 15, scale = 2) BigDecimal ps_supplycost,
            String ps_comment) {}

    record Purchase(
            long o_orderkey,
            long o_custkey,
            String o_orderstatus,
            @Decimal(precision = 15, scale = 2) BigDecimal o_totalprice,
            LocalDate o_orderdate,
            String o_orderpriority,
            String o_clerk,
            int o_shippriority,
            String o_comment) {}

    record Item(
            long l_orderkey,
            long l_partkey,
            long l_suppkey,
            int l_linenumber,
            @Decimal(precision = 15, scale = 2) BigDecimal l_quantity,
            @Decimal(precision = 15, scale = 2) BigDecimal l_extendedprice,
            @Decimal(precision = 15, scale = 2) BigDecimal l_discount,
            @Decimal(precision = 15, scale = 2) BigDecimal l_tax,
            String l_returnflag,
            String l_linestatus,
            LocalDate l_shipdate,
            LocalDate l_commitdate,
            LocalDate l_receiptdate,
            String l_shipinstruct,
            String l_shipmode,
            String l_comment) {}

    @Override
    public void define(JobBuilder job) {
        double scale = job.arguments().doubleValue("scale", 0.01, 0.001);
        String name = job.arguments().string("format", "parquet");
        TableOutput format = switch (name) {
            case "csv" -> Csv.output();
            case "json" -> Json.output();
            case "parquet" -> Parquet.output();
            case "avro" -> Avro.output();
            default ->
                throw new JobDefinitionException(
                        "argument 'format' is '" + name + "', but must be csv, json, parquet or avro");
        };
        int tasks = (int) Math.ceil(scale / SCALE_PER_TASK);
        rows(job, TpchTable.REGION, Region.class, scale, 1).write(format, "region");
        rows(job, TpchTable.NATION, Nation.class, scale, 1).write(format, "nation");
        rows(job, TpchTable.SUPPLIER, Supplier.class, scale, 1 + tasks / 64).write(format, "supplier");
        rows(job, TpchTable.CUSTOMER, Customer.class, scale, 1 + tasks / 16).write(format, "customer");
        rows(job, TpchTable.PART, Part.class, scale, 1 + tasks / 16).write(format, "part");
        rows(job, TpchTable.PART_SUPPLIER, Stock.class, scale, 1 + tasks / 4).write(format, "partsupp");
        rows(job, TpchTable.ORDERS, Purchase.class, scale, 1 + tasks / 4).write(format, "orders");
        rows(job, TpchTable.LINE_ITEM, Item.class, scale, tasks).write(format, "lineitem");
    }

    /** Parses the generator's lines, in which each field ends with a vertical bar. */
    private static <R extends Record> DataSet<R> rows(
            JobBuilder job, TpchTable<?> table, Class<R> record, double scale, int tasks) {
        RecordType<R> type = Type.record(record);
        return job.generate(tasks).flatMap(type, (task, out) -> {
            for (TpchEntity row : table.createGenerator(scale, task.intValue() + 1, tasks)) {
                String line = row.toLine();
                out.emit(type.parse(Utf8.of(line.substring(0, line.length() - 1).replace('|', '\t'))));
            }
        });
    }
}
