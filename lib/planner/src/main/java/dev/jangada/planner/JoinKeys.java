package dev.jangada.planner;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Widens the whole numbers in a join key to {@code Long}, so that equal numbers have equal encodings. A job never sees
 * the key of a join of records again. Thread-safe.
 */
final class JoinKeys {
    private static final Set<Class<?>> WHOLE = Set.of(Long.class, Integer.class, Short.class, Byte.class);

    /** The components of a record with a type parameter, such as {@code KeyValue}. Other classes have none. */
    private static final ClassValue<List<Component>> COMPONENTS = new ClassValue<>() {
        @Override
        protected List<Component> computeValue(Class<?> type) {
            return type.isRecord() && type.getTypeParameters().length > 0
                    ? Stream.of(type.getRecordComponents()).map(Component::of).toList()
                    : List.of();
        }
    };

    /** A component of a record. If it is generic, the two sides of a join may put different classes into it. */
    private record Component(Method accessor, boolean isGeneric) {
        static Component of(RecordComponent component) {
            Method accessor = component.getAccessor();
            accessor.setAccessible(true);
            return new Component(accessor, hasVariable(component.getGenericType()));
        }

        private static boolean hasVariable(Type type) {
            return type instanceof ParameterizedType generic
                    ? Stream.of(generic.getActualTypeArguments()).anyMatch(Component::hasVariable)
                    : !(type instanceof Class<?>);
        }
    }

    private JoinKeys() {}

    static boolean isWhole(Class<?> type) {
        return WHOLE.contains(type);
    }

    /** Returns a key in which every whole number is a {@code Long}, unless a record declares its class. */
    static Object widened(Object key) throws ReflectiveOperationException {
        if (key instanceof Integer || key instanceof Short || key instanceof Byte) {
            return ((Number) key).longValue();
        } else if (key instanceof Record record) {
            return widenedRecord(record);
        } else if (key instanceof Optional<?> maybe && maybe.isPresent()) {
            return Optional.of(widened(maybe.get()));
        } else if (key instanceof Map.Entry<?, ?> entry) {
            return new AbstractMap.SimpleImmutableEntry<>(widened(entry.getKey()), widened(entry.getValue()));
        } else if (key instanceof List<?> list) {
            return widenedElements(list);
        } else if (key instanceof Set<?> set) {
            return new HashSet<>(widenedElements(set));
        } else if (key instanceof Map<?, ?> map) {
            Map<Object, Object> wide = new HashMap<>();
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                wide.put(widened(entry.getKey()), widened(entry.getValue()));
            }
            return wide;
        }
        return key;
    }

    private static List<Object> widenedElements(Collection<?> elements) throws ReflectiveOperationException {
        List<Object> wide = new ArrayList<>(elements.size());
        for (Object element : elements) {
            wide.add(widened(element));
        }
        return wide;
    }

    private static Object widenedRecord(Record key) throws ReflectiveOperationException {
        List<Component> components = COMPONENTS.get(key.getClass());
        Object[] values = new Object[components.size()];
        Class<?>[] classes = new Class<?>[values.length];
        boolean isChanged = false;
        for (int i = 0; i < values.length; i++) {
            Object value = components.get(i).accessor().invoke(key);
            Object wide = components.get(i).isGeneric() ? widened(value) : value;
            classes[i] = components.get(i).accessor().getReturnType();
            values[i] = classes[i].isInstance(wide) ? wide : value;
            isChanged |= values[i] != value;
        }
        if (!isChanged) {
            return key;
        }
        Constructor<?> constructor = key.getClass().getDeclaredConstructor(classes);
        constructor.setAccessible(true);
        return constructor.newInstance(values);
    }

    /** Returns the components of a record that depend on its type parameters. Any other key has none. */
    static List<Object> genericComponents(Object key) throws ReflectiveOperationException {
        List<Object> values = new ArrayList<>();
        for (Component component : COMPONENTS.get(key.getClass())) {
            if (component.isGeneric()) {
                values.add(component.accessor().invoke(key));
            }
        }
        return values;
    }
}
