package dev.jangada.benchmarks.suite;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Builds the SQL scripts of the TPC-H queries for DuckDB and Spark, from the queries of the data generator's library. */
final class TpchSql {
    private static final String MONEY = "DECIMAL(15,2)";

    /** The columns of each table, as in section 1.4 of the TPC-H specification. */
    private static final Map<String, String> TABLES = new TreeMap<>(Map.of(
            "region",
            "r_regionkey BIGINT, r_name STRING, r_comment STRING",
            "nation",
            "n_nationkey BIGINT, n_name STRING, n_regionkey BIGINT, n_comment STRING",
            "supplier",
            "s_suppkey BIGINT, s_name STRING, s_address STRING, s_nationkey BIGINT, s_phone STRING, s_acctbal MONEY,"
                    + " s_comment STRING",
            "customer",
            "c_custkey BIGINT, c_name STRING, c_address STRING, c_nationkey BIGINT, c_phone STRING, c_acctbal MONEY,"
                    + " c_mktsegment STRING, c_comment STRING",
            "part",
            "p_partkey BIGINT, p_name STRING, p_mfgr STRING, p_brand STRING, p_type STRING, p_size INT,"
                    + " p_container STRING, p_retailprice MONEY, p_comment STRING",
            "partsupp",
            "ps_partkey BIGINT, ps_suppkey BIGINT, ps_availqty INT, ps_supplycost MONEY, ps_comment STRING",
            "orders",
            "o_orderkey BIGINT, o_custkey BIGINT, o_orderstatus STRING, o_totalprice MONEY, o_orderdate DATE,"
                    + " o_orderpriority STRING, o_clerk STRING, o_shippriority INT, o_comment STRING",
            "lineitem",
            "l_orderkey BIGINT, l_partkey BIGINT, l_suppkey BIGINT, l_linenumber INT, l_quantity MONEY,"
                    + " l_extendedprice MONEY, l_discount MONEY, l_tax MONEY, l_returnflag STRING, l_linestatus STRING,"
                    + " l_shipdate DATE, l_commitdate DATE, l_receiptdate DATE, l_shipinstruct STRING,"
                    + " l_shipmode STRING, l_comment STRING"));

    private TpchSql() {}

    /** Defines a view of a table's files. */
    @FunctionalInterface
    private interface Dialect {
        String view(String table, String columns, String files);
    }

    static String forDuckDb(int query, Path data, String format) throws IOException {
        return script(query, data, format, (table, columns, files) -> {
            String types = columns.replaceAll("(\\w+) ([A-Z]+(\\(.*?\\))?)", "'$1': '$2'");
            return "CREATE VIEW " + table + " AS FROM "
                    + (format.equals("csv")
                            ? "read_csv('" + files + "', header = true, auto_detect = false, columns = {" + types + "})"
                            : "'" + files + "'");
        });
    }

    static String forSpark(int query, Path data, String format) throws IOException {
        return script(
                query,
                data,
                format,
                (table, columns, files) -> "CREATE TEMPORARY VIEW " + table + " (" + columns + ") USING " + format
                        + " OPTIONS (path '" + files + "', header 'true')");
    }

    /** Returns the views that a query needs and its statements, separated by semicolons. */
    private static String script(int query, Path data, String format, Dialect dialect) throws IOException {
        String sql = query(query);
        StringBuilder script = new StringBuilder();
        TABLES.forEach((table, columns) -> {
            if (Pattern.compile("\\b" + table + "\\b").matcher(sql).find()) {
                String files = data.resolve(table) + "/*." + format;
                script.append(dialect.view(table, columns.replace("MONEY", MONEY), files))
                        .append(";\n");
            }
        });
        return script + sql;
    }

    private static String query(int number) throws IOException {
        try (InputStream in = TpchSql.class.getResourceAsStream("/io/trino/tpch/queries/q" + number + ".sql")) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)
                    .replaceAll("--.*", "")
                    .replaceAll("decimal '(.*?)'", "$1")
                    .replace("CREATE OR REPLACE VIEW", "CREATE TEMPORARY VIEW")
                    .replace("value DESC", "value DESC, ps_partkey") // Query 11 leaves the order of ties open.
                    .replaceFirst(";\\s*$", "");
        }
    }
}
