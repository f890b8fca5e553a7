package dev.jangada.tables.model;

import dev.jangada.api.internal.Encoding;
import dev.jangada.api.type.JsonValue;
import dev.jangada.api.type.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Compares single values as their encoded keys compare, without encoding the common ones. */
public final class ValueOrder {

    private ValueOrder() {}

    /** Compares two values of the same class. */
    @SuppressWarnings("unchecked") // All other supported classes are comparable with themselves.
    public static int compare(Object left, Object right) {
        if (left instanceof String text) {
            return compareCodePoints(text, (String) right);
        } else if (left instanceof Double || left instanceof Float) {
            return Double.compare(((Number) left).doubleValue() + 0.0, ((Number) right).doubleValue() + 0.0);
        } else if (left instanceof byte[]
                || left instanceof UUID
                || left instanceof JsonValue
                || left instanceof Record) {
            Type<Object> type = (Type<Object>) Type.of(left.getClass()).asKey();
            return Encoding.encode(type, left).compareTo(Encoding.encode(type, right));
        }
        return ((Comparable<Object>) left).compareTo(right);
    }

    private static int compareCodePoints(String left, String right) {
        for (int i = 0; i < Math.min(left.length(), right.length()); i++) {
            if (left.charAt(i) != right.charAt(i)) {
                return Integer.compare(left.codePointAt(i), right.codePointAt(i));
            }
        }
        return Integer.compare(left.length(), right.length());
    }

    /** Returns the entries of a map in key order, so that a file does not depend on the map's iteration order. */
    public static List<Map.Entry<?, ?>> sortedEntries(Object map, Shape.MapOf shape) {
        List<Map.Entry<?, ?>> entries = new ArrayList<>(((Map<?, ?>) map).entrySet());
        if (shape.key() instanceof Shape.Scalar && !shape.isOrdered()) {
            entries.sort((left, right) -> compare(left.getKey(), right.getKey()));
        }
        return entries;
    }

    /** Compares two elements of a set, or keys of a map, by a type that encodes any class. */
    public static int compareAny(Object left, Object right, Type<Object> keys) {
        return left instanceof String first && right instanceof String second
                ? compareCodePoints(first, second)
                : Encoding.encode(keys, left).compareTo(Encoding.encode(keys, right));
    }
}
