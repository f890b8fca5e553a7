package dev.jangada.planner;

import dev.jangada.api.Broadcast;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.type.Type;
import dev.jangada.planner.transform.LazyType;
import dev.jangada.planner.transform.Pair;
import dev.jangada.planner.transform.Transform;
import dev.jangada.planner.types.MissingValues;
import dev.jangada.usercode.CallSite;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The classes of the keys on the right side of a join, if the compiler has erased them. Keys of other classes would
 * silently match nothing. Finding the classes costs a step. Thread-safe.
 *
 * @param expected the results of {@link #classes} for all keys
 * @param call the call of the join
 */
record KeyClasses(Broadcast<List<String>> expected, CallSite call) {
    /** The number of parts of a key whose classes are compared. */
    private static final int MAX_PARTS = 16;

    /** Adds the step that finds the classes. */
    static KeyClasses of(RecordDataSet<?> right, MapFunction<Object, Object> key, CallSite call) {
        return new KeyClasses(
                right.<String, Long>pairs(
                                (record, out) -> classes(key.map(record)).forEach(each -> out.emit(each, 1L)),
                                LazyType.of(Type.STRING),
                                LazyType.of(Type.LONG))
                        .count()
                        .keys()
                        .broadcastList(),
                call);
    }

    /** Returns the left side of a join of pairs, which fails the job at a key whose classes the right side lacks. */
    static <K, V> PairDataSet<K, V> checked(PairDataSet<K, V> left, PairDataSet<K, ?> right, CallSite call) {
        if (!left.hasErasedKeys() || !right.hasErasedKeys()) {
            return left;
        }
        KeyClasses expected = of((RecordDataSet<?>) right.keys(), key -> key, call);
        return left.thenPairs(
                new Transform.Filter(pair -> expected.check(((Pair) pair).key()) != null), left.valueType());
    }

    static JobDefinitionException differ(CallSite call, String found) {
        return new JobDefinitionException(call + " needs two key functions that return the same class" + found
                + ": convert one key, as in row -> String.valueOf(row.id())");
    }

    /** Returns a key of the left side, unless one of its classes differs from those of the right side. */
    Object check(Object key) {
        for (String part : classes(key)) {
            String place = part.substring(0, part.indexOf('=') + 1);
            for (String other : expected.get().contains(part) ? List.<String>of() : expected.get()) {
                if (other.startsWith(place)) {
                    throw differ(
                            call,
                            ", but they return " + part.substring(place.length()) + " and "
                                    + other.substring(place.length()));
                }
            }
        }
        return key;
    }

    /** Lists the class of a key and those of its first parts, each as {@code place=class}. A missing value has none. */
    private static List<String> classes(Object key) {
        List<String> classes = new ArrayList<>();
        addClasses(key, "", classes);
        return classes;
    }

    private static void addClasses(Object key, String place, List<String> classes) {
        Object value = MissingValues.unwrap(key);
        if (value == null || value instanceof Optional || classes.size() >= MAX_PARTS) {
            return;
        }
        List<?> parts = JoinKeys.genericParts(value);
        Class<?> type = value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
        if (value instanceof Collection || value instanceof Map || value instanceof Map.Entry) {
            type = Collection.class;
        } else if (type.isRecord() && type.getInterfaces().length > 0) {
            type = type.getInterfaces()[0]; // It may be one of several alternatives.
        }
        classes.add(place + "=" + (type == Long.class ? "a whole number" : type.getName()));
        for (int i = 0; i < parts.size(); i++) {
            addClasses(parts.get(i), place + "/" + i, classes);
        }
    }
}
