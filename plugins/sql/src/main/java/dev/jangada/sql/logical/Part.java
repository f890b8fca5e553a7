package dev.jangada.sql.logical;

import java.util.Locale;

/** A part of a syntax node. The constants have the names of the fields in DuckDB's JSON. */
enum Part {
    // Of a query.
    CTE_MAP,
    SELECT_LIST,
    FROM_TABLE,
    WHERE_CLAUSE,
    GROUP_EXPRESSIONS,
    GROUP_SETS,
    AGGREGATE_HANDLING,
    HAVING,
    QUALIFY,
    /** The clauses {@code DISTINCT}, {@code ORDER BY} and {@code LIMIT}. */
    MODIFIERS,
    SETOP_TYPE,
    SETOP_ALL,

    // Of a modifier.
    DISTINCT_ON_TARGETS,
    LIMIT,
    OFFSET,

    // Of a table reference.
    SUBQUERY,
    /** The call of a table function. */
    FUNCTION,
    /** The query that {@code DESCRIBE} or {@code SUMMARIZE} is given. */
    QUERY,
    SAMPLE,
    CONDITION,
    JOIN_TYPE,
    REF_TYPE,
    IS_IMPLICIT,
    NEAREST_COUNT,
    NEAREST_ORDER_TYPE,

    // Of an expression, a join or a set operation.
    LEFT,
    RIGHT,
    CHILD,
    CHILDREN,

    // Of BETWEEN.
    INPUT,
    LOWER,
    UPPER,

    /** The target of a cast. */
    TYPE_EXPR,
    /** The body of a lambda. */
    EXPR,
    /** The value of an argument or of a sort key. */
    EXPRESSION,

    // Of a call.
    ARGUMENTS,
    FILTER,
    PARTITIONS,
    /** The sort keys of a window, or of the clause {@code ORDER BY}. */
    ORDERS,
    /** The sort keys among the arguments of a window function. */
    ARG_ORDERS;

    private final String field = name().toLowerCase(Locale.ROOT);

    String field() {
        return field;
    }
}
