package dev.jangada.sql.logical;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The types of syntax nodes that we tell apart. The constants have DuckDB's names. */
enum NodeType {
    // Queries.
    SELECT_NODE,
    RECURSIVE_CTE_NODE,

    // The clauses that follow the select list.
    DISTINCT_MODIFIER,
    ORDER_MODIFIER,
    LIMIT_MODIFIER,

    // Table references.
    BASE_TABLE,
    SUBQUERY,
    JOIN,
    TABLE_FUNCTION,
    /** {@code SHOW}, {@code DESCRIBE} or {@code SUMMARIZE}. */
    SHOW_REF,
    /** The table of a query without {@code FROM}. */
    EMPTY,
    /** {@code VALUES}. */
    EXPRESSION_LIST,

    // Expressions.
    COLUMN_REF,
    VALUE_CONSTANT,
    FUNCTION,
    GROUPING_FUNCTION,
    COLLATE,
    OPERATOR_CAST,
    OPERATOR_IS_NULL,
    OPERATOR_IS_NOT_NULL,
    CONJUNCTION_AND,
    COMPARE_EQUAL,
    COMPARE_NOT_DISTINCT_FROM,
    COMPARE_LESSTHAN,
    COMPARE_LESSTHANOREQUALTO,
    COMPARE_GREATERTHAN,
    COMPARE_GREATERTHANOREQUALTO,
    COMPARE_BETWEEN,

    /** A sort key in descending order. */
    DESCENDING,

    /** Any other node. */
    OTHER;

    private static final Map<String, NodeType> BY_NAME =
            Stream.of(values()).collect(Collectors.toUnmodifiableMap(NodeType::name, type -> type));

    static NodeType of(String name) {
        return BY_NAME.getOrDefault(name, OTHER);
    }
}
