package dev.jangada.planner.staged;

/** An amount of data, as a {@link StagedOperator} counts it. */
public record Size(long rows, long bytes) {
    public static final Size ZERO = new Size(0, 0);

    public Size plus(Size other) {
        return new Size(rows + other.rows, bytes + other.bytes);
    }
}
