package dev.jangada.planner.check;

import dev.jangada.api.Broadcast;
import dev.jangada.api.Counter;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Secret;
import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Emitter;
import dev.jangada.api.text.Utf8;
import dev.jangada.planner.transform.Erasure;
import dev.jangada.planner.transform.LazyType;
import dev.jangada.usercode.CallSite;
import dev.jangada.usercode.classfile.OwnClasses;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.charset.Charset;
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
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes deep copies of records and lambdas, so that a call of the copy changes no object of the job. They may hold
 * constants, loggers, objects without fields, and <i>containers</i>: arrays, atomic variables, string builders and
 * collections of the JDK. Owned by one thread.
 *
 * <p>A function may also hold the job and other objects of the user's classes. A field of these that cannot be copied
 * is null in the copy. Such a copy stands only for a function that never reads the field.
 */
final class Copies {
    /** With more, a check would take longer than a small task. */
    static final int MAX_ELEMENTS = 10_000;

    private static final int MAX_DEPTH = 32;
    private static final int TEXT_PER_ELEMENT = 100;
    private static final Pattern IMMUTABLE =
            Pattern.compile("java\\.(time\\..*|math\\..*|net\\.URI" + "|util\\.(UUID|Locale|regex\\.Pattern)"
                    + "|lang\\.(String|Boolean|Character|Byte|Short|Integer|Long|Float|Double))");
    private static final Pattern VIEW =
            Pattern.compile("java\\.util\\..*(Unmodifiable\\w+|KeySet|Values|EntrySet|SubList)");
    private static final Pattern LOGGER = Pattern.compile(
            "(org\\.slf4j|ch\\.qos|org\\.apache\\.log\\w+|java\\.util\\.logging|sun|jdk)\\..*Logger\\w*");

    private static final ClassValue<Traits> TRAITS = new ClassValue<>() {
        @Override
        protected Traits computeValue(Class<?> type) {
            return new Traits(
                    IMMUTABLE.matcher(type.getName()).matches(),
                    LOGGER.matcher(type.getName()).matches());
        }
    };

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                    .flatMap(each -> Arrays.stream(each.getDeclaredFields()))
                    .filter(field -> !Modifier.isStatic(field.getModifiers()))
                    .toList();
        }
    };

    /** What the name of a class says. */
    private record Traits(boolean isImmutable, boolean isLogger) {}

    /** The constants that were copied. They describe the originals, and are equal if those have equal contents. */
    final List<Part> parts = new ArrayList<>();

    /** The originals of the copied objects that may be functions. */
    final List<Object> functions = new ArrayList<>();

    /** Whether anything that was copied can change. */
    boolean isMutable;

    /** The paths of the connections and outputs that were not copied. A new copy might obtain them again. */
    final Set<Integer> resources = new HashSet<>();

    /** The paths of the fields that were null. */
    final Set<Integer> unset = new HashSet<>();

    /** The paths of the fields that could not be copied. */
    final Set<Integer> omitted = new HashSet<>();

    /** The same fields by their declarations. */
    final Set<Field> omittedFields = new HashSet<>();

    final IdentityHashMap<Object, Object> containers = new IdentityHashMap<>();
    private final Predicate<Class<?>> isOwn;
    private long elements;

    /** Prepares to copy data, which holds no objects of the user's classes other than records. */
    Copies() {
        this(type -> false);
    }

    /** Prepares to copy a function, together with the objects of some classes. */
    Copies(Predicate<Class<?>> isOwn) {
        this.isOwn = isOwn;
    }

    /** Returns the test for the classes of the user who has made an API call. */
    static Predicate<Class<?>> classesOf(CallSite call) {
        return type -> call.instruction()
                .filter(at -> new OwnClasses(at.type()).contains(type))
                .isPresent();
    }

    /**
     * Gives views the contents that they had in an earlier copy. The copy of a view does not follow the container
     * behind it, so two copies would otherwise see different records in a reused buffer.
     */
    Copies withViewsOf(Copies earlier) {
        earlier.containers.forEach((original, copy) -> {
            if (VIEW.matcher(original.getClass().getName()).matches()) {
                new Copies(isOwn).of(copy).ifPresent(again -> containers.put(original, again));
            }
        });
        return this;
    }

    /** A constant, with a hash of the fields, indexes and keys that lead to it. */
    record Part(int path, Object value) {}

    /**
     * Returns a copy, or empty if the object is large or refers to anything else that could change, such as a
     * connection.
     */
    Optional<Object> of(Object value) {
        try {
            return Optional.ofNullable(copy(value, 0, 0));
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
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
        if (value instanceof AutoCloseable || value instanceof Emitter || value instanceof Collector) {
            resources.add(path);
            throw new InstantiationException();
        } else if (elements > MAX_ELEMENTS || depth > MAX_DEPTH) {
            throw new TooLargeException();
        } else if (value == null || isConstant(value) || value instanceof Utf8) {
            return value == null ? null : noted(value instanceof Utf8 view ? view.copy() : value, path);
        } else if (value instanceof Broadcast<?>
                || value instanceof Counter
                || value instanceof Secret
                || value instanceof LazyType) {
            return value;
        } else if (value instanceof Optional<?> optional) {
            return optional.isEmpty() ? value : Optional.ofNullable(copy(optional.get(), path, depth + 1));
        } else if (value instanceof Map.Entry<?, ?> entry && !(value instanceof Record)) {
            return new SimpleEntry<>(copy(entry.getKey(), path, depth + 1), copy(entry.getValue(), ~path, depth + 1));
        } else if (value instanceof Record || value.getClass().isHidden() || isStateless(value)) {
            return construct(value, path, depth + 1);
        } else if (isLogger(value)) {
            return value;
        } else if (!containers.containsKey(value) && hasOwnFields(value.getClass(), isOwn)) {
            copyFields(value, path, depth + 1);
        } else if (!containers.containsKey(value)) {
            isMutable |= !value.getClass().getName().contains("Immutable");
            containers.put(value, copyContainer(value, path, depth + 1));
        }
        return containers.get(value);
    }

    static boolean isConstant(@Nullable Object value) {
        return value == null
                || value instanceof Enum<?>
                || value instanceof Charset
                || TRAITS.get(value.getClass()).isImmutable();
    }

    static boolean isLogger(Object value) {
        return TRAITS.get(value.getClass()).isLogger();
    }

    private static boolean isStateless(Object value) {
        Class<?> type = value.getClass();
        return type.getSuperclass() == Object.class
                && !type.isArray()
                && declared(type).isEmpty();
    }

    /** Returns whether all fields of an object are declared by the user's classes. */
    static boolean hasOwnFields(Class<?> type, Predicate<Class<?>> isOwn) {
        Class<?> parent = type.getSuperclass();
        return isOwn.test(type) && parent != null && (declared(parent).isEmpty() || hasOwnFields(parent, isOwn));
    }

    private void copyFields(Object value, int path, int depth) throws ReflectiveOperationException {
        Object result = allocate(value.getClass());
        containers.put(value, result); // A field may lead back to the object.
        boolean isSame = true;
        for (Field field : declared(value.getClass())) {
            int own = 31 * path + field.getName().hashCode();
            int known = parts.size();
            long before = elements;
            field.setAccessible(true);
            Object original = field.get(value);
            Object copy = null;
            try {
                copy = copy(original, own, depth);
            } catch (InstantiationException | IllegalAccessException | RuntimeException e) {
                omitted.add(own);
                omittedFields.add(field);
                parts.subList(known, parts.size()).clear();
                if (e instanceof TooLargeException) {
                    noted("too large", own); // It has changed if it was small before.
                }
            }
            if (original == null) {
                unset.add(own);
            }
            // The fields of a job stand for the variables of all its functions, so each has the whole limit.
            elements = value instanceof JobDefinition ? before : elements;
            field.set(result, field.getType().isPrimitive() ? original : copy);
            isSame &= copy == original && Modifier.isFinal(field.getModifiers());
        }
        isMutable |= !isSame;
        containers.put(value, isSame ? value : result);
    }

    /** Creates an object without calling its constructor. The JDK exports this factory, but javac warns of its use. */
    private static Object allocate(Class<?> type) throws ReflectiveOperationException {
        Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
        Object constructor = factory.getMethod("newConstructorForSerialization", Class.class, Constructor.class)
                .invoke(factory.getMethod("getReflectionFactory").invoke(null), type, Object.class.getConstructor());
        return ((Constructor<?>) constructor).newInstance();
    }

    private static final class TooLargeException extends InstantiationException {
        private static final long serialVersionUID = 1;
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
        if (value.getClass().isArray()) {
            int length = Array.getLength(value);
            if (elements + length > MAX_ELEMENTS) {
                throw new TooLargeException();
            }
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
        } else if (value instanceof LongAdder sum) {
            LongAdder copy = new LongAdder();
            copy.add(noted(sum.sum(), path));
            return copy;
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
        if (!type.getName().matches("(java\\.util|dev\\.jangada\\.api)\\..*") || size < 0) {
            throw new InstantiationException(type.getName());
        } else if (size > MAX_ELEMENTS) {
            throw new TooLargeException();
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

    /** Returns the fields of the objects of a class, including inherited ones. */
    static List<Field> declared(Class<?> type) {
        return FIELDS.get(type);
    }
}
