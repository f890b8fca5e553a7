package dev.jangada.api.staged;

import dev.jangada.api.annotation.Experimental;

/**
 * An amount of data, as a {@link StagedOperator} counts it. Immutable.
 *
 * @param rows the number of records
 * @param bytes their size
 */
@Experimental
public record Size(long rows, long bytes) {
    /** No data. */
    public static final Size ZERO = new Size(0, 0);

    /**
     * Returns the sum of both amounts.
     *
     * @param other another amount
     * @return their sum
     */
    public Size plus(Size other) {
        return new Size(rows + other.rows, bytes + other.bytes);
    }
}
