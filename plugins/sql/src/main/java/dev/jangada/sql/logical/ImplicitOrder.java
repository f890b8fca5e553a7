package dev.jangada.sql.logical;

/**
 * Finds the values that show the order of rows without stating one, such as {@code last(x)}. It looks at the user's
 * text, because DuckDB's plans have calls of {@code first} and {@code row_number} for which any order will do.
 */
final class ImplicitOrder {
    private ImplicitOrder() {}

    /** Returns whether a syntax tree has such a value. */
    static boolean isUsedBy(SyntaxNode written) {
        return written.contains(node -> isCall(node) || isDistinctOn(node));
    }

    /** Returns whether a node calls such an aggregate or window function. */
    static boolean isCall(SyntaxNode node) {
        boolean isPositional = (node.calls(Functions.POSITIONAL) && !node.calls(Functions.ARBITRARY))
                || node.calls(Functions.OTHER_POSITIONAL);
        boolean ordersArguments =
                !node.aggregateOrders().isEmpty() || !node.get(Part.ARG_ORDERS).isEmpty();
        // The order decides which rows are in such a frame, whatever a function does with them. Only plain ranks ignore
        // it.
        boolean countsRows = node.hasFrameOfRows() && (ordersArguments || !node.calls(Functions.RANKS));
        return node.get(Part.ORDERS).isEmpty()
                && (countsRows || (isPositional && !ordersArguments && !node.isDistinct()));
    }

    /** An {@code ORDER BY} beside it often has only the keys, and then does not choose among the rows of a key. */
    private static boolean isDistinctOn(SyntaxNode node) {
        return !node.get(Part.DISTINCT_ON_TARGETS).isEmpty();
    }
}
