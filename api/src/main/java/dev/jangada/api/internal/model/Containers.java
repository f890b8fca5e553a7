package dev.jangada.api.internal.model;

import dev.jangada.api.error.JobDefinitionException;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Creates arrays, collections and maps from their elements. The element of a map is a {@code Map.Entry}. Thread-safe.
 */
@SuppressWarnings({"unchecked", "rawtypes"}) // The elements have the classes that their description says.
public final class Containers {
    /** A hash table that was larger than its elements need is looked for among this many sizes. */
    private static final int MAX_TABLE_SIZES = 4;

    /** Stands for a hash table. It is linked, so that every JVM iterates over it in the same order. */
    interface Unordered {}

    @SuppressWarnings("serial")
    private static final class UnorderedSet extends LinkedHashSet<Object> implements Unordered {}

    @SuppressWarnings("serial")
    private static final class UnorderedMap extends LinkedHashMap<Object, Object> implements Unordered {}

    private Containers() {}

    /** Returns a view of the elements of an array, a collection or a map. */
    public static Collection<?> elements(Object container) {
        if (container instanceof Collection<?> all) {
            return all;
        } else if (container instanceof Map<?, ?> map) {
            return map.entrySet();
        } else if (container instanceof Object[] array) {
            return Arrays.asList(array);
        }
        return new AbstractList<>() {
            @Override
            public Object get(int index) {
                // Array.get is a native call, so the common arrays avoid it.
                if (container instanceof double[] numbers) {
                    return numbers[index];
                } else if (container instanceof float[] numbers) {
                    return numbers[index];
                } else if (container instanceof long[] numbers) {
                    return numbers[index];
                }
                return container instanceof int[] numbers ? (Object) numbers[index] : Array.get(container, index);
            }

            @Override
            public int size() {
                return Array.getLength(container);
            }
        };
    }

    /** Creates the most common container of the declared class. It can be changed, and may keep the list. */
    public static Object create(Description declared, List<?> elements) {
        Class<?> type = declared.type();
        if (type.isArray()) {
            return array(type.getComponentType(), elements);
        } else if (type == EnumSet.class || type == EnumMap.class) {
            return fill(ofEnum(declared, declared.parts().get(0).type()), elements);
        } else if (type == ConcurrentMap.class) {
            return fill(new ConcurrentHashMap<>(), elements);
        } else if (type.isAssignableFrom(ArrayList.class)) {
            return elements instanceof ArrayList ? elements : new ArrayList<>(elements);
        }
        Container common = type.isInterface() ? Container.byInterface(type, false) : Container.ofClass(type);
        return ofKind(declared, common, elements, name -> name.equals(type.getName()) ? type : LinkedList.class);
    }

    /**
     * Creates a container with given properties. If the declared class cannot hold it, creates one of that class.
     *
     * @param classes loads a class by its name
     */
    public static Object create(
            Description declared, Container container, List<?> elements, Function<String, Class<?>> classes) {
        Object created =
                container.kind() == Container.Kind.DEFAULT || declared.type().isArray()
                        ? null
                        : ofKind(declared, container, elements, classes);
        return created != null && declared.type().isInstance(created) ? created : create(declared, elements);
    }

    private static Object ofKind(
            Description declared, Container container, List<?> elements, Function<String, Class<?>> classes) {
        boolean isMap = declared instanceof Description.Mapping;
        Comparator order = container.order().comparator();
        return switch (container.kind()) {
            case DEFAULT, LIST -> elements;
            case FIXED_LIST -> Arrays.asList(elements.toArray());
            case READ_ONLY_LIST -> Collections.unmodifiableList(elements);
            case HASHED -> hashed(isMap, elements);
            case UNORDERED -> unordered(isMap, elements);
            case LINKED -> linked(isMap, elements);
            case BY_ACCESS -> fill(new LinkedHashMap<>(16, 0.75f, true), elements);
            case READ_ONLY -> readOnly(linked(isMap, elements));
            case READ_ONLY_HASHED -> readOnly(hashed(isMap, elements));
            case SORTED -> fill(isMap ? new TreeMap<>(order) : new TreeSet<>(order), elements);
            case READ_ONLY_SORTED ->
                isMap
                        ? Collections.unmodifiableNavigableMap(fill(new TreeMap<>(order), elements))
                        : Collections.unmodifiableNavigableSet(fill(new TreeSet<>(order), elements));
            case ENUM -> fill(ofEnum(declared, classes.apply(container.className())), elements);
            case NAMED -> named(classes.apply(container.className()), order, elements);
        };
    }

    private static Object readOnly(Object container) {
        return container instanceof Map map
                ? Collections.unmodifiableMap(map)
                : Collections.unmodifiableSet((Set) container);
    }

    private static Object array(Class<?> element, List<?> elements) {
        Object array = Array.newInstance(element, elements.size());
        for (int i = 0; i < elements.size(); i++) {
            if (array instanceof double[] numbers) {
                numbers[i] = (Double) elements.get(i);
            } else if (array instanceof float[] numbers) {
                numbers[i] = (Float) elements.get(i);
            } else if (array instanceof long[] numbers) {
                numbers[i] = (Long) elements.get(i);
            } else {
                Array.set(array, i, elements.get(i));
            }
        }
        return array;
    }

    private static Object ofEnum(Description declared, Class keys) {
        return declared instanceof Description.Mapping ? new EnumMap<>(keys) : EnumSet.noneOf(keys);
    }

    private static Object linked(boolean isMap, List<?> elements) {
        return fill(isMap ? new LinkedHashMap<>() : new LinkedHashSet<>(), elements);
    }

    /** The order of a hash table depends on its size, which only its order reveals. A linked table always has it. */
    private static Object hashed(boolean isMap, List<?> elements) {
        int size = Math.max(16, Integer.highestOneBit(Math.max(1, (int) (elements.size() / 0.75f) - 1)) << 1);
        for (int i = 0; i < MAX_TABLE_SIZES; i++) {
            Object table = fill(isMap ? new HashMap<>(size << i) : new HashSet<>(size << i), elements);
            Iterator<?> expected = elements.iterator();
            boolean isSame = true;
            for (Object found : isMap ? ((Map) table).keySet() : (Collection) table) {
                isSame &= found == (isMap ? ((Map.Entry) expected.next()).getKey() : expected.next());
            }
            if (isSame) {
                return table;
            }
        }
        return unordered(isMap, elements);
    }

    private static Object unordered(boolean isMap, List<?> elements) {
        return fill(isMap ? new UnorderedMap() : new UnorderedSet(), elements);
    }

    private static Object named(Class<?> type, @Nullable Comparator order, List<?> elements) {
        boolean isMap = Map.class.isAssignableFrom(type);
        if (!isMap && !Collection.class.isAssignableFrom(type)) {
            throw new IllegalArgumentException(type.getName() + " is not a collection");
        }
        try {
            Method copyOf = Container.copyOf(type);
            if (copyOf != null) {
                return copyOf.invoke(null, isMap ? linked(true, elements) : elements);
            } else if (order != null) {
                return fill(
                        type == PriorityQueue.class
                                ? new PriorityQueue<>(order)
                                : type.getConstructor(Comparator.class).newInstance(order),
                        elements);
            }
            Constructor<?> constructor = type.getDeclaredConstructor();
            boolean unused = constructor.trySetAccessible();
            Object empty = constructor.newInstance();
            elements(empty).clear(); // A constructor may add elements.
            return fill(empty, elements);
        } catch (ReflectiveOperationException e) {
            throw new JobDefinitionException(Describer.refusal(type, "which it cannot create"), e);
        }
    }

    private static <C> C fill(C container, List<?> elements) {
        for (Object element : elements) {
            if (container instanceof Map map) {
                map.put(((Map.Entry) element).getKey(), ((Map.Entry) element).getValue());
            } else {
                ((Collection) container).add(element);
            }
        }
        return container;
    }
}
