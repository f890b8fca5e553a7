package dev.jangada.sql.logical;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * Finds the values that show the order of rows without stating one, such as {@code last(x)}. It looks at the user's text, because
 * DuckDB's plans have calls of {@code first} and {@code row_number} for which any order will do.
 */
final class ImplicitOrder {
    private ImplicitOrder() {}

    /** Returns whether a syntax tree has such a value. */
    static boolean isUsedBy(JsonNode written) {
        return !Syntax.find(written, node -> isCall(node) || isDistinctOn(node)).isEmpty();
    }

    /** Returns whether a node calls such an aggregate or window function. */
    static boolean isCall(JsonNode node) {
        String name = Syntax.function(node);
        boolean isPositional = (Functions.POSITIONAL.contains(name) && !name.matches("any_value|arbitrary"))
                || name.matches("(json|variant)_group_(array|object)|row_number|ntile|lag|lead|(first|last|nth)_value");
        boolean ordersArguments = !node.at("/order_bys/orders").isEmpty()
                || !node.path("arg_orders").isEmpty();
        // The order decides which rows are in such a frame, whatever a function does with them. Only plain ranks ignore
        // it.
        boolean countsRows = Syntax.hasFrameOfRows(node) && (ordersArguments || !name.matches(".*rank.*|cume_dist"));
        return node.path("orders").isEmpty()
                && (countsRows
                        || (isPositional
                                && !ordersArguments
                                && !node.path("distinct").asBoolean()));
    }

    /** An {@code ORDER BY} beside it often has only the keys, and then does not choose among the rows of a key. */
    private static boolean isDistinctOn(JsonNode node) {
        return !node.path("distinct_on_targets").isEmpty();
    }
}
