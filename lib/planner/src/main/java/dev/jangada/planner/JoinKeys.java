package dev.jangada.planner;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.internal.ErasedType;
import dev.jangada.api.internal.NullableKeyType;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.type.Type;
import dev.jangada.planner.join.Join;
import dev.jangada.planner.join.ValueJoin;
import dev.jangada.planner.transform.Throwables;
import dev.jangada.planner.types.FixedLengths;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Gives equal keys on both sides of a join equal encodings. Thread-safe. */
final class JoinKeys {
    private static final Set<Class<?>> WHOLE = Set.of(Long.class, Integer.class, Short.class, Byte.class);

    /** The classes into whose components the two sides of a join may put different classes. */
    private static final ClassValue<Optional<Description.Structure>> GENERIC = new ClassValue<>() {
        @Override
        protected Optional<Description.Structure> computeValue(Class<?> type) {
            try {
                return EngineAccess.describer().exact(type) instanceof Description.Structure structure
                                && isGeneric(structure)
                        ? Optional.of(structure)
                        : Optional.empty();
            } catch (JobDefinitionException isConverted) {
                return Optional.empty(); // The job has registered the class, or a part of it. It is one value.
            }
        }
    };

    /** The key types of the two sides. A merge join compares their bytes. */
    record Encodings(Type<Object> left, Type<Object> right) {}

    private JoinKeys() {}

    /** Returns the key types for a join of pairs. A side keeps its own where it can, and with that its partitioning. */
    static Encodings encodings(Type<Object> leftType, Type<Object> rightType, Join.GroupMatcher matcher) {
        Type<Object> left = leftType.asKey();
        Type<Object> right = rightType.asKey();
        if (left instanceof ErasedType != right instanceof ErasedType) {
            Type<Object> known = left instanceof ErasedType ? right : left;
            return new Encodings(known, known);
        }
        boolean mayDiffer = matcher instanceof ValueJoin && FixedLengths.of(left) == FixedLengths.of(right);
        if (left instanceof NullableKeyType != right instanceof NullableKeyType
                && left.name().equals(right.name())
                && !mayDiffer) {
            Type<Object> nullable = left instanceof NullableKeyType ? left : right;
            return new Encodings(nullable, nullable);
        }
        return new Encodings(left, right);
    }

    static boolean isWhole(Class<?> type) {
        return WHOLE.contains(type);
    }

    /** Returns whether keys of a class may have parts whose classes differ between the two sides. */
    static boolean isGeneric(Class<?> type) {
        return type == Object[].class
                || type == Number[].class
                || GENERIC.get(type).isPresent();
    }

    private static boolean isGeneric(Description values) {
        return values.contains(
                part -> part instanceof Description.Any && part.type().isAssignableFrom(Long.class));
    }

    /**
     * Returns a key in which every whole number is a {@code Long}, unless its class is declared. A job never sees the
     * key of a join of records again.
     */
    static Object widened(Object key) {
        if (key == null || key instanceof String || key instanceof Long) {
            return key;
        } else if (key instanceof Integer || key instanceof Short || key instanceof Byte) {
            return ((Number) key).longValue();
        } else if (key instanceof Optional<?> maybe) {
            return maybe.map(JoinKeys::widened);
        } else if (key instanceof Map.Entry<?, ?> entry) {
            return new AbstractMap.SimpleImmutableEntry<>(widened(entry.getKey()), widened(entry.getValue()));
        } else if (key instanceof List<?> list) {
            return widenedElements(list);
        } else if (key instanceof Object[] array && isGeneric(array.getClass())) {
            return widenedElements(Arrays.asList(array)).toArray(array.clone());
        } else if (key instanceof Set<?> set) {
            return new HashSet<>(widenedElements(set));
        } else if (key instanceof Map<?, ?> map) {
            Map<Object, Object> wide = new HashMap<>();
            map.forEach((name, value) -> wide.put(widened(name), widened(value)));
            return wide;
        }
        return GENERIC.get(key.getClass())
                .map(structure -> widenedComponents(structure, key))
                .orElse(key);
    }

    private static List<Object> widenedElements(Collection<?> elements) {
        List<Object> wide = new ArrayList<>(elements.size());
        elements.forEach(element -> wide.add(widened(element)));
        return wide;
    }

    @SuppressWarnings("NullAway") // A component may be null.
    private static Object widenedComponents(Description.Structure structure, Object key) {
        List<Object> values = new ArrayList<>();
        boolean isChanged = false;
        for (Description.Component component : structure.components()) {
            Object value = component.get(key);
            Object wide = isGeneric(component.description()) ? widened(value) : value;
            boolean fits = wide != value && component.description().type().isInstance(wide);
            values.add(fits ? wide : value);
            isChanged |= fits;
        }
        try {
            return isChanged ? structure.constructor().invokeWithArguments(values) : key;
        } catch (Throwable e) {
            throw Throwables.rethrow(e);
        }
    }

    /** Returns the parts of a key whose classes may differ between the two sides. */
    static List<?> genericParts(Object key) {
        if (key instanceof Map.Entry<?, ?> entry) {
            return Arrays.asList(entry.getKey(), entry.getValue());
        } else if (key instanceof List<?> list) {
            return list;
        } else if (key instanceof Object[] array) {
            return Arrays.asList(array);
        }
        return GENERIC.get(key.getClass()).stream()
                .flatMap(structure -> structure.components().stream())
                .filter(component -> isGeneric(component.description()))
                .map(component -> component.get(key))
                .toList();
    }
}
