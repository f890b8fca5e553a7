package dev.jangada.api.internal.model;

import dev.jangada.api.error.JobDefinitionException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Properties;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Spliterator;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a function can observe of a collection or a map, apart from its elements: its class, its order and whether it
 * can be changed. {@link Containers} creates one with the same properties. Immutable.
 *
 * @param order the comparator of a sorted container
 * @param className the class of a {@code NAMED} container, or the enum of an {@code ENUM} container; otherwise empty
 */
public record Container(Kind kind, Order order, String className) {
    /** The container of keys, and of values that were read from a file. The declared class decides what it is. */
    public static final Container DEFAULT = new Container(Kind.DEFAULT, Order.NATURAL, "");

    private static final Pattern READ_ONLY = Pattern.compile(
            "java\\.util\\.(ImmutableCollections\\$|Collections\\$(Unmodifiable|Empty|Singleton|Copies)).*");

    private static final Pattern OTHER_ENUM = Pattern.compile(".* != class (\\S+)");

    private static final ClassValue<Container> OF_CLASS = new ClassValue<>() {
        @Override
        protected Container computeValue(Class<?> type) {
            return ofClass(type);
        }
    };

    /** The kinds of containers. Their ordinals are part of the encoding. */
    public enum Kind {
        /** See {@link #DEFAULT}. */
        DEFAULT,
        /** An {@code ArrayList}, or a view that can be changed. */
        LIST,
        /** The result of {@code Arrays.asList}. */
        FIXED_LIST,
        /** A list that cannot be changed. */
        READ_ONLY_LIST,
        /** A {@code HashSet} or {@code HashMap} whose order is the same in every JVM. */
        HASHED,
        /** A {@code HashSet} or {@code HashMap} whose order differs between JVMs. */
        UNORDERED,
        /** A set or map that keeps the order of insertion. */
        LINKED,
        /** A {@code LinkedHashMap} that keeps the order of access. */
        BY_ACCESS,
        /** A set or map that cannot be changed. */
        READ_ONLY,
        /** A view of a {@link #HASHED} set or map that cannot be changed. */
        READ_ONLY_HASHED,
        /** A {@code TreeSet} or {@code TreeMap}. This and the later kinds have an order or a class name. */
        SORTED,
        /** A sorted set or map that cannot be changed. */
        READ_ONLY_SORTED,
        /** An {@code EnumSet} or {@code EnumMap}. */
        ENUM,
        /** Any other class that has a constructor without parameters, or a static method {@code copyOf}. */
        NAMED;

        public boolean isHashed() {
            return this == HASHED || this == READ_ONLY_HASHED;
        }

        public boolean hasDetails() {
            return compareTo(SORTED) >= 0;
        }
    }

    /** The comparators that exist in every JVM. Their ordinals are part of the encoding. */
    public enum Order {
        NATURAL,
        REVERSED,
        CASE_INSENSITIVE,
        CASE_INSENSITIVE_REVERSED;

        /** Returns the comparator, which is null for the natural order. */
        @Nullable
        Comparator<?> comparator() {
            return switch (this) {
                case NATURAL -> null;
                case REVERSED -> Collections.reverseOrder();
                case CASE_INSENSITIVE -> String.CASE_INSENSITIVE_ORDER;
                case CASE_INSENSITIVE_REVERSED -> Collections.reverseOrder(String.CASE_INSENSITIVE_ORDER);
            };
        }
    }

    /**
     * Returns the properties of a collection or a map.
     *
     * @throws JobDefinitionException if they cannot be restored
     */
    public static Container of(Object value) {
        Container plain = OF_CLASS.get(value.getClass());
        return switch (plain.kind) {
            case DEFAULT, LIST, FIXED_LIST, READ_ONLY_LIST -> plain;
            case HASHED, UNORDERED -> StableHashes.areAll(keys(value)) ? plain : of(Kind.UNORDERED);
            case LINKED, BY_ACCESS, READ_ONLY, READ_ONLY_HASHED -> ofLinked(value, plain);
            case ENUM -> new Container(Kind.ENUM, Order.NATURAL, enumOf(value));
            case SORTED, READ_ONLY_SORTED, NAMED -> {
                requireNoOtherState(value);
                yield new Container(plain.kind, orderOf(value), plain.className);
            }
        };
    }

    /** A view, such as that of {@code unmodifiableMap}, shows only in its spliterator that it is sorted. */
    private static Container ofLinked(Object value, Container plain) {
        if (value instanceof LinkedHashMap<?, ?> map) {
            return isByAccess(map) ? of(Kind.BY_ACCESS) : plain;
        } else if (value instanceof LinkedHashSet) {
            return plain;
        }
        Spliterator<?> keys = keys(value).spliterator();
        if (keys.getClass().getEnclosingClass() == HashMap.class && StableHashes.areAll(keys(value))) {
            return of(plain.kind == Kind.READ_ONLY ? Kind.READ_ONLY_HASHED : Kind.HASHED);
        } else if (!keys.hasCharacteristics(Spliterator.SORTED) || isOfEntries(keys(value))) {
            return plain;
        }
        Kind kind = plain.kind == Kind.READ_ONLY ? Kind.READ_ONLY_SORTED : Kind.SORTED;
        return new Container(kind, orderOf(keys.getComparator(), value), "");
    }

    private static boolean isOfEntries(Collection<?> set) {
        return set.getClass().getSimpleName().endsWith("EntrySet");
    }

    @SuppressWarnings("unchecked") // The copy holds no other keys.
    private static boolean isByAccess(LinkedHashMap<?, ?> map) {
        Map<Object, Object> probe = (Map<Object, Object>) map.clone();
        probe.clear();
        probe.put(1, 1);
        probe.put(2, 2);
        probe.put(1, 1);
        return probe.keySet().iterator().next().equals(2);
    }

    /** An empty {@code EnumMap} names its enum only when it refuses another. */
    @SuppressWarnings({"unchecked", "rawtypes"})
    private static String enumOf(Object value) {
        Collection<?> some = value instanceof EnumSet<?> set && set.isEmpty() ? EnumSet.complementOf(set) : keys(value);
        if (!some.isEmpty()) {
            return ((Enum<?>) some.iterator().next()).getDeclaringClass().getName();
        }
        try {
            Object unused = value instanceof EnumMap map
                    ? ((Map) map.clone()).put(Order.NATURAL, 1)
                    : ((Set) ((EnumSet) value).clone()).add(Order.NATURAL);
        } catch (ClassCastException refusal) {
            Matcher named = OTHER_ENUM.matcher(String.valueOf(refusal.getMessage()));
            if (named.matches()) {
                return named.group(1);
            }
        }
        throw new JobDefinitionException(Describer.refusal(value.getClass(), "whose enum it cannot find"));
    }

    private static void requireNoOtherState(Object value) {
        if (value instanceof BlockingQueue<?> queue
                && (long) queue.remainingCapacity() + queue.size() < Integer.MAX_VALUE) {
            throw new JobDefinitionException(Describer.refusal(value.getClass(), "whose capacity would be lost"));
        } else if (value instanceof Properties all && !all.keySet().containsAll(all.stringPropertyNames())) {
            throw new JobDefinitionException(Describer.refusal(value.getClass(), "whose defaults would be lost"));
        }
    }

    /** Returns whether a collection or map promises an order. An output sorts the elements of any other. */
    public static boolean isOrdered(Object value) {
        Collection<?> keys = keys(value);
        if (keys instanceof List || value instanceof Containers.Unordered) {
            return keys instanceof List;
        } else if (keys instanceof Set) {
            return keys instanceof CopyOnWriteArraySet || keys.spliterator().hasCharacteristics(Spliterator.ORDERED);
        }
        return keys.getClass().getEnclosingClass() != AbstractMap.class; // Map.of().values()
    }

    /** Refuses a set or map in a key if it takes different texts for equal, which its encoding does not. */
    public static void requireExactKeys(Object value) {
        Comparator<?> order = value instanceof SortedSet<?> set
                ? set.comparator()
                : value instanceof SortedMap<?, ?> map ? map.comparator() : null;
        if (order != null
                && (order.equals(Order.CASE_INSENSITIVE.comparator())
                        || order.equals(Order.CASE_INSENSITIVE_REVERSED.comparator()))) {
            throw new JobDefinitionException(
                    "a key has a set or a map that ignores case: convert its elements with toLowerCase instead");
        }
    }

    private static Collection<?> keys(Object value) {
        return value instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) value;
    }

    private static Order orderOf(Object value) {
        Comparator<?> comparator = null;
        if (value instanceof SortedSet<?> set) {
            comparator = set.comparator();
        } else if (value instanceof SortedMap<?, ?> map) {
            comparator = map.comparator();
        } else if (value instanceof PriorityQueue<?> queue) {
            comparator = queue.comparator();
        } else if (value instanceof PriorityBlockingQueue<?> queue) {
            comparator = queue.comparator();
        }
        return orderOf(comparator, value);
    }

    private static Order orderOf(@Nullable Comparator<?> comparator, Object value) {
        if (comparator == null
                || comparator == Comparator.naturalOrder()
                || comparator.getClass().getSimpleName().equals("NaturalOrdering")) { // That of Guava.
            return Order.NATURAL;
        }
        for (Order order : Order.values()) {
            if (comparator.equals(order.comparator()) && Structures.isOfJdk(value.getClass())) {
                return order;
            }
        }
        throw new JobDefinitionException("a " + value.getClass().getSimpleName()
                + " has a comparator that Jangada cannot store: give its elements a natural order, use"
                + " Comparator.reverseOrder() or String.CASE_INSENSITIVE_ORDER, or copy them to a List");
    }

    static Container ofClass(Class<?> type) {
        if (Containers.Unordered.class.isAssignableFrom(type)) {
            return of(Kind.HASHED);
        } else if (!Structures.isOfJdk(type)) {
            return ofLibrary(type);
        } else if (type == IdentityHashMap.class || type == WeakHashMap.class) {
            throw new JobDefinitionException(Describer.refusal(type, "which depends on the identity of its keys"));
        } else if (type == HashSet.class || type == HashMap.class) {
            return of(Kind.HASHED);
        } else if (EnumSet.class.isAssignableFrom(type) || type == EnumMap.class) {
            return of(Kind.ENUM);
        } else if (type.getName().equals("java.util.Arrays$ArrayList")) {
            return of(Kind.FIXED_LIST);
        }
        boolean isCommon = Set.of(
                        ArrayList.class, LinkedHashSet.class, LinkedHashMap.class, TreeSet.class, TreeMap.class)
                .contains(type);
        return !isCommon && Modifier.isPublic(type.getModifiers()) && hasEmptyConstructor(type)
                ? new Container(Kind.NAMED, Order.NATURAL, type.getName())
                : byInterface(type, READ_ONLY.matcher(type.getName()).matches());
    }

    private static Container ofLibrary(Class<?> type) {
        Class<?> parent = type.getSuperclass();
        boolean extendsJdk = parent != null && parent != Object.class && !Modifier.isAbstract(parent.getModifiers());
        boolean addsState = Structures.ownFields(type).stream().anyMatch(field -> !field.isSynthetic());
        for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            if (Modifier.isAbstract(each.getModifiers())
                    ? copyOf(each) != null
                    : isOfGuava(each) && copyOf(each) != null) {
                return new Container(Kind.NAMED, Order.NATURAL, each.getName());
            }
        }
        if (parent != null && extendsJdk && Structures.isOfJdk(parent) && !addsState) {
            if (hasEmptyConstructor(type)) {
                return new Container(Kind.NAMED, Order.NATURAL, type.getName());
            } else if (type.getDeclaredMethods().length == 0) {
                return ofClass(parent); // An anonymous class with an initializer.
            }
        } else if (!extendsJdk && isView(type)) {
            return byInterface(type, true);
        }
        throw new JobDefinitionException(Describer.refusal(type, "which may have more state than its elements"));
    }

    /** Returns whether a program can know the objects of a class only by their interface. */
    private static boolean isView(Class<?> type) {
        return type.isAnonymousClass()
                || (type.getName().startsWith("kotlin.") && type.getConstructors().length == 0)
                || (isOfGuava(type) && !Modifier.isPublic(type.getModifiers()));
    }

    private static boolean isOfGuava(Class<?> type) {
        return type.getPackageName().contains("google.common.");
    }

    /** Returns the static method with which a public class of a library copies a collection or a map, or null. */
    static @Nullable Method copyOf(Class<?> type) {
        Class<?> given = Map.class.isAssignableFrom(type) ? Map.class : Collection.class;
        return Stream.of(Structures.isOfJdk(type) ? new Method[0] : type.getDeclaredMethods())
                .filter(method -> method.getName().equals("copyOf") && Modifier.isPublic(type.getModifiers()))
                .filter(method -> Modifier.isStatic(method.getModifiers()) && Modifier.isPublic(method.getModifiers()))
                .filter(method ->
                        method.getParameterCount() == 1 && method.getParameterTypes()[0].isAssignableFrom(given))
                .min(Comparator.comparing(Method::toString))
                .orElse(null);
    }

    private static boolean hasEmptyConstructor(Class<?> type) {
        return !Modifier.isAbstract(type.getModifiers())
                && Stream.of(type.getDeclaredConstructors()).anyMatch(each -> each.getParameterCount() == 0);
    }

    /** Returns the most common container that has the interfaces of a class. */
    static Container byInterface(Class<?> type, boolean isReadOnly) {
        if (SortedSet.class.isAssignableFrom(type) || SortedMap.class.isAssignableFrom(type)) {
            return of(isReadOnly ? Kind.READ_ONLY_SORTED : Kind.SORTED);
        } else if (Set.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)) {
            return of(isReadOnly ? Kind.READ_ONLY : Kind.LINKED);
        } else if (Queue.class.isAssignableFrom(type) && !List.class.isAssignableFrom(type)) {
            return new Container(Kind.NAMED, Order.NATURAL, "java.util.LinkedList");
        }
        return of(isReadOnly ? Kind.READ_ONLY_LIST : Kind.LIST);
    }

    private static Container of(Kind kind) {
        return new Container(kind, Order.NATURAL, "");
    }
}
