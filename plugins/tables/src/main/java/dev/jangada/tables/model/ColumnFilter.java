package dev.jangada.tables.model;

import java.util.List;
import java.util.Optional;

/**
 * A condition on one field: its value must be in one of several intervals. A missing value satisfies no condition.
 *
 * @param field the index of the field
 * @param intervals the intervals, whose bounds have the class of the field
 */
public record ColumnFilter(int field, List<Interval> intervals) {

    /** An interval. An empty bound means that it has no limit on that side. */
    public record Interval(Optional<Object> low, Optional<Object> high, boolean isInclusive) {

        boolean overlaps(Object min, Object max) {
            int excluded = isInclusive ? 1 : 0;
            return (low.isEmpty() || ValueOrder.compare(low.get(), max) < excluded)
                    && (high.isEmpty() || ValueOrder.compare(min, high.get()) < excluded);
        }
    }

    /** Returns whether the value of the field, which may be an {@code Optional}, satisfies the condition. */
    public boolean accepts(Object value) {
        Object present = value instanceof Optional<?> optional ? optional.orElse(null) : value;
        return present != null && overlaps(present, present);
    }

    /** Returns whether any value from {@code min} to {@code max} satisfies the condition. */
    public boolean overlaps(Object min, Object max) {
        for (Interval interval : intervals) {
            if (interval.overlaps(min, max)) {
                return true;
            }
        }
        return false;
    }
}
