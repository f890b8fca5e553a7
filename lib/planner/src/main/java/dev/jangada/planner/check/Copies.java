package dev.jangada.planner.check;

import dev.jangada.api.Broadcast;
import dev.jangada.api.Counter;
import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Emitter;
import dev.jangada.api.text.Utf8;
import dev.jangada.planner.transform.Erasure;
import dev.jangada.planner.transform.LazyType;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.AbstractMap.SimpleEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Makes deep copies of records and lambdas, so that a call of the copy changes no object of the job. They may hold constants,
 * objects without fields, and <i>containers</i>: arrays, atomic variables, string builders and collections of the JDK.
 * Owned by one thread.
 */
final class Copies {
    /** With more, a check would take longer than a small task. */
    static final int MAX_ELEMENTS = 10_000;

    private static final int MAX_DEPTH = 32;
    private static final int TEXT_PER_ELEMENT = 100;
    private static final Pattern IMMUTABLE = Pattern.compile("java\\.(time\\..*|math\\..*|util\\.(UUID|regex\\.Pattern)"
            + "|lang\\.(String|Boolean|Character|Byte|Short|Integer|Long|Float|Double))");

    /** The constants that were copied. They describe the originals, and are equal if those have equal contents. */
    final List<Part> parts = new ArrayList<>();

    /** The originals of the copied objects that may be functions. */
    final List<Object> functions = new ArrayList<>();

    /** Whether anything that was copied can change. */
    boolean isMutable;

    /** Whether the copy failed at a connection or an output, which a new copy might obtain again. */
    boolean hasResource;

    final IdentityHashMap<Object, Object> containers = new IdentityHashMap<>();
    private long elements;

    /** A constant, with a hash of the fields, indexes and keys that lead to it. */
    record Part(int path, Object value) {}

    /** Returns a copy, or empty if the object is large or refers to anything else that could change, such as a connection. */
    Optional<Object> of(Object value) {
        try {
            return Optional.ofNullable(copy(value, 0, 0));
        } catch (ReflectiveOperationException | RuntimeException e) {
            return Optional.empty();
        }
    }

    /** Returns a copy, or throws an exception that ends a {@link Trial}. */
    static <T> T copy(T value) {
        return Erasure.erase(new Copies().of(value).orElseThrow());
    }

    static Optional<List<Part>> contents(Object value) {
        Copies copies = new Copies();
        return copies.of(value).map(unused -> copies.parts);
    }

    private @Nullable Object copy(@Nullable Object value, int path, int depth) throws ReflectiveOperationException {
        elements += 1 + (value instanceof Utf8 view ? view.length() / TEXT_PER_ELEMENT : 0);
        hasResource = value instanceof AutoCloseable || value instanceof Emitter || value instanceof Collector;
        if (hasResource || elements > MAX_ELEMENTS || depth > MAX_DEPTH) {
            throw new InstantiationException();
        } else if (value == null || isConstant(value) || value instanceof Utf8) {
            return value == null ? null : noted(value instanceof Utf8 view ? view.copy() : value, path);
        } else if (value instanceof Broadcast<?> || value instanceof Counter || value instanceof LazyType) {
            return value;
        } else if (value instanceof Optional<?> optional) {
            return optional.isEmpty() ? value : Optional.ofNullable(copy(optional.get(), path, depth + 1));
        } else if (value instanceof Map.Entry<?, ?> entry && !(value instanceof Record)) {
            return new SimpleEntry<>(copy(entry.getKey(), path, depth + 1), copy(entry.getValue(), ~path, depth + 1));
        } else if (value instanceof Record || value.getClass().isHidden() || isStateless(value)) {
            return construct(value, path, depth + 1);
        } else if (!containers.containsKey(value)) {
            isMutable |= !value.getClass().getName().contains("Immutable");
            containers.put(value, copyContainer(value, path, depth + 1));
        }
        return containers.get(value);
    }

    static boolean isConstant(@Nullable Object value) {
        return value == null
                || value instanceof Enum<?>
                || IMMUTABLE.matcher(value.getClass().getName()).matches();
    }

    private static boolean isStateless(Object value) {
        Class<?> type = value.getClass();
        return type.getSuperclass() == Object.class
                && !type.isArray()
                && declared(type).isEmpty();
    }

    private Object construct(Object value, int path, int depth) throws ReflectiveOperationException {
        if (value.getClass().getInterfaces().length > 0) {
            functions.add(value);
        }
        List<@Nullable Object> arguments = new ArrayList<>();
        boolean isSame = true;
        for (Object field : fields(value)) {
            Object copy = copy(field, 31 * path + arguments.size() + 1, depth);
            arguments.add(copy);
            isSame &= copy == field;
        }
        if (isSame) {
            return value;
        }
        Class<?>[] types =
                declared(value.getClass()).stream().map(Field::getType).toArray(Class<?>[]::new);
        Constructor<?> constructor = value.getClass().getDeclaredConstructor(types);
        constructor.setAccessible(true);
        return constructor.newInstance(arguments.toArray());
    }

    @SuppressWarnings("UnnecessaryStringBuilder") // The copy of a builder must be a builder.
    private Object copyContainer(Object value, int path, int depth) throws ReflectiveOperationException {
        if (value.getClass().isArray() && elements + Array.getLength(value) <= MAX_ELEMENTS) {
            int length = Array.getLength(value);
            Object array = Array.newInstance(value.getClass().getComponentType(), length);
            for (int i = 0; i < length; i++) {
                // An array of one element stands for a variable, whose first value counts even if it is zero.
                if (length == 1 || !Objects.equals(Array.get(array, i), Array.get(value, i))) {
                    Array.set(array, i, copy(Array.get(value, i), 31 * path + i + 1, depth));
                } else {
                    elements++;
                }
            }
            return array;
        } else if (value instanceof AtomicReference<?> variable) {
            return new AtomicReference<>(copy(variable.get(), path, depth));
        } else if (value instanceof AtomicBoolean flag) {
            return new AtomicBoolean(noted(flag.get(), path));
        } else if (value instanceof AtomicInteger number) {
            return new AtomicInteger(noted(number.get(), path));
        } else if (value instanceof AtomicLong number) {
            return new AtomicLong(noted(number.get(), path));
        } else if (value instanceof StringBuilder text && text.length() <= MAX_ELEMENTS * TEXT_PER_ELEMENT) {
            return new StringBuilder(noted(text.toString(), path));
        }
        Object result = emptyLike(value);
        if (value instanceof Map<?, ?> map) {
            Map<@Nullable Object, @Nullable Object> table = Erasure.erase(result);
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                int own = 31 * path + Objects.hashCode(entry.getKey());
                table.put(copy(entry.getKey(), path, depth), copy(entry.getValue(), own, depth));
            }
        } else {
            for (Object element : (Collection<?>) value) {
                Erasure.<Collection<@Nullable Object>>erase(result).add(copy(element, path, depth));
            }
        }
        return result;
    }

    private <T> T noted(T constant, int path) {
        parts.add(new Part(path, constant));
        return constant;
    }

    /** A hash table becomes a linked one, because the order of its entries depends on its earlier sizes. */
    private static Object emptyLike(Object value) throws ReflectiveOperationException {
        Class<?> type = value.getClass();
        int size = value instanceof Map<?, ?> map ? map.size() : value instanceof Collection<?> all ? all.size() : -1;
        if (!type.getName().matches("(java\\.util|dev\\.jangada\\.api)\\..*") || size < 0 || size > MAX_ELEMENTS) {
            throw new InstantiationException(type.getName());
        } else if (value instanceof Cloneable && type != HashMap.class && type != HashSet.class) {
            Object clone = type.getMethod("clone").invoke(value);
            type.getMethod("clear").invoke(clone);
            return clone;
        } else if (value instanceof PriorityQueue<?> queue) {
            return new PriorityQueue<>(queue.comparator());
        } else if (value instanceof Map<?, ?>) {
            return value instanceof ConcurrentHashMap<?, ?> ? new ConcurrentHashMap<>() : new LinkedHashMap<>();
        } else if (value instanceof ConcurrentHashMap.KeySetView<?, ?>) {
            return ConcurrentHashMap.newKeySet();
        }
        return value instanceof Set<?> ? new LinkedHashSet<>() : new ArrayList<>();
    }

    /** Returns the components of a record, the captured variables of a lambda, or the value of an {@code Optional}. */
    static List<?> fields(Object object) throws IllegalAccessException {
        if (object instanceof Optional<?> optional) {
            return optional.stream().toList();
        }
        List<@Nullable Object> values = new ArrayList<>();
        for (Field field : declared(object.getClass())) {
            field.setAccessible(true);
            values.add(field.get(object));
        }
        return values;
    }

    private static List<Field> declared(Class<?> type) {
        return Arrays.stream(type.getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .toList();
    }
}
