package dev.jangada.tables.model;

import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.ExactSum;
import java.util.List;
import java.util.Optional;

/**
 * A condition on one field: its value must have a relation to one of several constants. A missing value satisfies no
 * condition.
 *
 * @param field the index of the field
 * @param relation the relation of the value to a constant
 * @param constants the constants, which have the class of the field
 */
public record ColumnFilter(int field, Relation relation, List<Object> constants) {

    /** The last three relations apply to a {@code String} or a {@link Utf8}. */
    public enum Relation {
        EQUAL,
        NOT_EQUAL,
        AT_LEAST,
        GREATER,
        AT_MOST,
        LESS,
        STARTS_WITH,
        ENDS_WITH,
        CONTAINS
    }

    /** Returns whether the value of the field, which may be an {@code Optional}, satisfies the condition. */
    public boolean accepts(Object value) {
        Object present = value instanceof Optional<?> optional ? optional.orElse(null) : value;
        for (int i = 0; present != null && i < constants.size(); i++) {
            if (holds(present, constants.get(i))) {
                return true;
            }
        }
        return false;
    }

    private boolean holds(Object value, Object constant) {
        return switch (relation) {
            case EQUAL -> ValueOrder.compare(value, constant) == 0;
            case NOT_EQUAL -> ValueOrder.compare(value, constant) != 0;
            case AT_LEAST -> ValueOrder.compare(value, constant) >= 0 && areOrdered(value, constant);
            case GREATER -> ValueOrder.compare(value, constant) > 0 && areOrdered(value, constant);
            case AT_MOST -> ValueOrder.compare(value, constant) <= 0 && areOrdered(value, constant);
            case LESS -> ValueOrder.compare(value, constant) < 0 && areOrdered(value, constant);
            case STARTS_WITH, ENDS_WITH, CONTAINS ->
                value instanceof String text ? has(text, (String) constant) : has((Utf8) value, (Utf8) constant);
        };
    }

    /** NaN is last in the order of keys, but Java's operators find it neither greater nor less than anything. */
    private static boolean areOrdered(Object value, Object constant) {
        return !isNaN(value) && !isNaN(constant);
    }

    private static boolean isNaN(Object value) {
        return (value instanceof Double wide && wide.isNaN())
                || (value instanceof Float narrow && narrow.isNaN())
                || (value instanceof ExactSum sum && Double.isNaN(sum.value()));
    }

    private boolean has(String text, String part) {
        return relation == Relation.CONTAINS
                ? text.contains(part)
                : text.startsWith(part, relation == Relation.STARTS_WITH ? 0 : text.length() - part.length());
    }

    private boolean has(Utf8 text, Utf8 part) {
        int last = text.length() - part.length();
        for (int at = relation == Relation.ENDS_WITH ? Math.max(0, last) : 0; at <= last; at++) {
            boolean isFound = text.slice(at).startsWith(part);
            if (isFound || relation != Relation.CONTAINS) {
                return isFound;
            }
        }
        return false;
    }

    /** Returns false only if no value from {@code min} to {@code max} satisfies the condition. */
    public boolean overlaps(Object min, Object max) {
        // The values that equal a constant, or start with it, are adjacent in the order, and the constant is the first.
        return relation == Relation.ENDS_WITH
                || relation == Relation.CONTAINS
                || accepts(min)
                || accepts(max)
                || constants.stream()
                        .anyMatch(each -> ValueOrder.compare(min, each) < 0 && ValueOrder.compare(each, max) < 0);
    }
}
