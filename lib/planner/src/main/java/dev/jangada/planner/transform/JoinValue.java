package dev.jangada.planner.transform;

/**
 * Holds a value of one of the two data sets of a join, on its way to what joins them.
 *
 * @param isBuildSide whether it is of the second data set, whose values come first
 * @param value the value
 * @param bytes how many it took
 */
public record JoinValue(boolean isBuildSide, Object value, int bytes) {}
