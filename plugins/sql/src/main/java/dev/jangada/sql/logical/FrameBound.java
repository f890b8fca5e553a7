package dev.jangada.sql.logical;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The start or the end of a window's frame. The constants have DuckDB's names. */
enum FrameBound {
    UNBOUNDED_PRECEDING,
    UNBOUNDED_FOLLOWING,
    CURRENT_ROW_ROWS,
    CURRENT_ROW_RANGE,
    CURRENT_ROW_GROUPS,
    EXPR_PRECEDING_ROWS,
    EXPR_FOLLOWING_ROWS,
    /** An offset in a frame of {@code RANGE} or {@code GROUPS}, or the bound of a node that has no frame. */
    OTHER;

    private static final Map<String, FrameBound> BY_NAME =
            Stream.of(values()).collect(Collectors.toUnmodifiableMap(FrameBound::name, bound -> bound));

    static FrameBound of(String name) {
        return BY_NAME.getOrDefault(name, OTHER);
    }

    /** Returns whether the bound counts rows, so that it depends on the order of peers. */
    boolean countsRows() {
        return this == CURRENT_ROW_ROWS || this == EXPR_PRECEDING_ROWS || this == EXPR_FOLLOWING_ROWS;
    }

    /** Returns whether the frame extends over the peers of the current row, and no further. */
    boolean endsWithPeers() {
        return this == CURRENT_ROW_RANGE || this == CURRENT_ROW_GROUPS;
    }
}
