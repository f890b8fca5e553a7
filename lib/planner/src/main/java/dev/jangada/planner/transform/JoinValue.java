package dev.jangada.planner.transform;

/**
 * A value from either side of a join.
 *
 * @param isBuildSide whether the value is from the right input, whose values are sorted first
 * @param value the value
 * @param bytes the size of the encoded value, or 0 if it is unknown
 */
public record JoinValue(boolean isBuildSide, Object value, int bytes) {}
