package dev.jangada.sql.logical;

/**
 * A kind of join. A side can be copied to all tasks only if its unmatched rows have no effect, and no row must be
 * reported just once.
 */
public enum JoinKind {
    INNER("JOIN", true, true),
    LEFT("LEFT JOIN", false, true),
    RIGHT("RIGHT JOIN", true, false),
    FULL("FULL JOIN", false, false),
    SEMI("SEMI JOIN", false, true),
    ANTI("ANTI JOIN", false, true),
    RIGHT_SEMI("JOIN BY (TYPE RIGHT_SEMI)", true, false),
    RIGHT_ANTI("JOIN BY (TYPE RIGHT_ANTI)", true, false),
    /** Adds to each left row whether it has a match, for {@code IN} and {@code EXISTS}. */
    MARK("JOIN BY (TYPE MARK)", false, true),
    /** A left join that fails on a second match, for scalar subqueries. */
    SINGLE("JOIN BY (TYPE SINGLE)", false, true),
    ASOF_INNER("ASOF JOIN", false, true),
    ASOF_LEFT("ASOF LEFT JOIN", false, true),
    ASOF_RIGHT("ASOF RIGHT JOIN", false, false),
    ASOF_FULL("ASOF FULL JOIN", false, false);

    /** DuckDB's name for the result of a {@link #MARK} join. */
    public static final String MARKER = "__mark_join_marker";

    private final String sql;
    private final boolean canCopyLeft;
    private final boolean canCopyRight;

    JoinKind(String sql, boolean canCopyLeft, boolean canCopyRight) {
        this.sql = sql;
        this.canCopyLeft = canCopyLeft;
        this.canCopyRight = canCopyRight;
    }

    public String sql() {
        return sql;
    }

    public boolean canCopy(boolean left) {
        return left ? canCopyLeft : canCopyRight;
    }

    /** Returns whether the result has the columns of this side. */
    public boolean returns(boolean left) {
        return switch (this) {
            case SEMI, ANTI, MARK -> left;
            case RIGHT_SEMI, RIGHT_ANTI -> !left;
            case INNER, LEFT, RIGHT, FULL, SINGLE, ASOF_INNER, ASOF_LEFT, ASOF_RIGHT, ASOF_FULL -> true;
        };
    }

    /** Returns whether the result can have nulls in place of a row of this side. */
    public boolean padsWithNulls(boolean left) {
        return switch (this) {
            case FULL, ASOF_FULL -> true;
            case RIGHT, ASOF_RIGHT -> left;
            case LEFT, SINGLE, ASOF_LEFT -> !left;
            case INNER, SEMI, ANTI, RIGHT_SEMI, RIGHT_ANTI, MARK, ASOF_INNER -> false;
        };
    }

    /** Returns whether the work without keys can grow with the product of both sizes. The other kinds hash or sort. */
    public boolean mayCompareAllPairs() {
        return this != MARK && !dependsOnOrder();
    }

    /** Returns whether the order of the right side decides among equally good matches. */
    public boolean dependsOnOrder() {
        return this == ASOF_INNER || this == ASOF_LEFT || this == ASOF_RIGHT || this == ASOF_FULL;
    }
}
