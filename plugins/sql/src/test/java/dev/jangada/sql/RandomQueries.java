package dev.jangada.sql;

import static dev.jangada.sql.duck.SqlText.list;

import java.util.List;
import java.util.Random;

/**
 * Generates queries that have exactly one right answer. Every table and subquery has the same columns: an INTEGER
 * {@code i}, a BIGINT {@code b}, a text {@code s}, a DOUBLE {@code d} whose sums are exact, a list {@code l} and a
 * struct {@code r}.
 */
record RandomQueries(Random random) {
    private static final List<String> COLUMNS = List.of("i", "b", "s", "d", "l", "r");
    private static final String ALL = String.join(", ", COLUMNS);

    /**
     * Returns a query for the rows of a table, with nulls, negative numbers, and texts that differ in case or accents.
     */
    static String table(int rows, int seed) {
        return """
                SELECT CAST(nullif(h % 9 - 4, 4) AS INTEGER) AS i, nullif(h // 9 % 11 - 6, 2) AS b,
                    ['a', 'A', 'á', 'b', 'B', '', 'NULL', NULL][1 + h // 99 % 8] AS s, nullif(h // 800 % 13 - 6, 5) / 4 AS d,
                    [[], [1], [-1, NULL], [1, 2, 2], NULL][1 + h // 10400 % 5] AS l,
                    if(h // 52000 % 7 = 0, NULL, {x: CAST(nullif(h // 364000 % 4 - 2, 1) AS INTEGER), y: ['u', 'U', NULL][1 + h // 1456000 % 3]}) AS r
                FROM (SELECT CAST(hash(range + 1000 * SEED) >> 1 AS BIGINT) AS h FROM range(ROWS))""".replace("SEED", String.valueOf(seed)).replace("ROWS", String.valueOf(rows));
    }

    private String any(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** Returns a query that ends with a total order, or with none. */
    String query(boolean isSorted) {
        return "FROM " + relation(1 + random.nextInt(3)) + " x" + (isSorted ? order() : "");
    }

    private String order() {
        return " ORDER BY " + key("x") + any("", " DESC", " NULLS FIRST", " DESC NULLS FIRST") + ", " + ALL;
    }

    private String key(String table) {
        return any(
                        "@.i",
                        "@.i",
                        "@.b",
                        "@.s",
                        "@.d",
                        "@.l",
                        "@.r",
                        "@.r.x",
                        "@.b % 3",
                        "@.s COLLATE nocase",
                        "@.s COLLATE noaccent",
                        "to_days(@.i * 30) + to_months(@.r.x)",
                        "@.b::HUGEINT")
                .replace("@", table);
    }

    private String equality() {
        String operator = any(" = ", " = ", " IS NOT DISTINCT FROM ");
        String key = "(" + key("x") + ")";
        return "("
                + any(
                        key + operator + key.replace("x.", "y."),
                        "x.i" + operator + "y.b",
                        "x.i" + operator + "y.i",
                        "y.r.x" + operator + "x.b",
                        "x.d" + operator + "y.i")
                + ")";
    }

    private String condition() {
        return any(
                equality(),
                equality(),
                equality() + " AND " + equality(),
                equality() + " AND x.d < y.d",
                equality() + " AND x.i + y.b > 0",
                "x.i > y.b + 5",
                "x.b = y.b OR x.i = y.d");
    }

    private String relation(int depth) {
        if (depth == 0) {
            return any("t", "t", "(FROM u UNION ALL FROM v)", "u", "(FROM u ORDER BY s DESC)", "v", "v", "empty");
        }
        String x = relation(depth - 1) + " x";
        String y = relation(random.nextInt(depth)) + " y";
        String mixed = list(COLUMNS, column -> any("x.", "y.") + column);
        return "("
                + switch (random.nextInt(14)) {
                    case 0 ->
                        "FROM " + x + " WHERE "
                                + any(
                                        "i > 0",
                                        "b BETWEEN -3 AND 1",
                                        "s IS NULL OR d < 0",
                                        "i IN (-4, -3, -1, 0, 2, 3)",
                                        "r.y = 'u'",
                                        "i >= 3");
                    case 1, 2, 3 ->
                        "SELECT " + mixed + " FROM " + x + any("", " LEFT", " RIGHT", " FULL") + " JOIN " + y + " ON "
                                + condition();
                    case 4 ->
                        "FROM " + x + " WHERE " + any("", "NOT ")
                                + any(
                                        "EXISTS (FROM " + y + " WHERE " + condition() + ")",
                                        "i IN (SELECT b FROM " + y + ")",
                                        "b IN (SELECT i FROM " + y + " WHERE " + equality() + ")",
                                        "d > ALL (SELECT d FROM " + y + " WHERE i = 1)",
                                        "(i, s) IN (SELECT i, s FROM " + y + ")")
                                + any("", " OR i = 0");
                    case 5 ->
                        "SELECT * REPLACE ((SELECT " + any("count(*)", "max(y.b)") + " FROM " + y
                                + any("", " WHERE " + condition()) + ") AS b) FROM " + x;
                    case 6, 7 -> aggregate(x);
                    case 8 ->
                        "SELECT * REPLACE (" + window() + "::BIGINT AS b, " + any("i", window() + "::INTEGER")
                                + " AS i) FROM (SELECT DISTINCT * FROM " + x + ") x";
                    case 9 ->
                        "(FROM " + x + ") " + any("UNION", "UNION", "INTERSECT", "EXCEPT") + any("", " ALL") + " (FROM "
                                + y + ")";
                    case 10 ->
                        any(
                                "FROM " + x + order() + " LIMIT " + random.nextInt(20) + any("", " OFFSET 3"),
                                "SELECT DISTINCT ON (" + key("x") + ") * FROM " + x + order());
                    case 11 ->
                        "WITH c AS MATERIALIZED (FROM " + x + ") SELECT " + mixed + " FROM c x LEFT JOIN c y ON "
                                + equality() + " AND x.b = y.b";
                    case 12 ->
                        any(
                                "SELECT * REPLACE (unnest(l) AS i) FROM " + x,
                                "SELECT x.* REPLACE (y.b AS b) FROM " + x + " ASOF " + any("", "LEFT") + " JOIN " + y
                                        + " ON x.i = y.i AND x.b >= y.b");
                    default -> "FROM " + x + any(" SEMI", " ANTI") + " JOIN " + y + " ON " + condition();
                }
                + ")";
    }

    private String aggregate(String table) {
        String grouping = any(
                "i",
                "i",
                "i, " + key("x"),
                key("x"),
                "()",
                "ROLLUP (i, s)",
                "CUBE (i, l)",
                "GROUPING SETS ((i), (i), (r))");
        return "SELECT " + (grouping.matches("i.*|[A-Z].*") ? any("i", "i", "grouping(i)::INTEGER") : "min(i)")
                + " AS i, "
                + any(
                        "count(*)",
                        "sum(b)",
                        "count(DISTINCT " + key("x") + ")",
                        "count(s) FILTER (d > 0)",
                        "bit_xor(b)",
                        "count_if(i < 0)",
                        "sum(DISTINCT i)")
                + "::BIGINT AS b, "
                + any("min(s)", "max(s)", "max(r.y)", "string_agg(s, '' ORDER BY s)") + " AS s, "
                + any("sum(d)", "floor(avg(d) * 4)", "floor(avg(b))", "max(d)", "median(i)") + " AS d, "
                + any("max(l)", "min(l)", "max(l)", "list(i ORDER BY i)[:3]") + " AS l, max(r) AS r FROM " + table
                + " GROUP BY " + grouping + any("", "", " HAVING count(*) > 1");
    }

    private String window() {
        String partition =
                any("", "PARTITION BY " + key("x"), "PARTITION BY " + key("x"), "PARTITION BY i, " + key("x"));
        return any(
                any("row_number()", "lag(i)", "ntile(3)") + " OVER (" + partition + order() + ")",
                "rank() OVER (" + partition + " ORDER BY " + key("x") + ")",
                "sum(i) OVER (" + partition + any("", " ORDER BY d", order() + " ROWS 2 PRECEDING") + ")");
    }
}
