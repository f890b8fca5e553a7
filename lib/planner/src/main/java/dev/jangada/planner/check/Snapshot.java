package dev.jangada.planner.check;

import dev.jangada.usercode.loader.UserClassLoader;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * The state of a new graph, to which the graph can return after an attempt. It finds that state by reflection, so a new
 * field of an operator needs no code here, and cannot carry a value from one attempt to the next. Owned by the thread
 * that has the graph.
 *
 * <ul>
 *   <li>The fields of the planner's objects belong to the graph, and get their values back.
 *   <li>Our other fields, arrays and collections may be shared with other graphs. They must not have changed.
 *   <li>The objects of the user, of libraries and of the JDK must be immutable. Equal contents would not be enough: a
 *       hash table that a function has filled and cleared has another order afterwards.
 * </ul>
 */
public final class Snapshot {
    /** With more, a snapshot would cost more than it saves. */
    private static final int MAX_OBJECTS = 50_000;

    /** Fields that only save work. They are derived from the other fields of their objects. */
    private static final Set<String> CACHES = Set.of(
            "dev.jangada.api.internal.model.JobTypes.types",
            "dev.jangada.api.internal.codec.RecordCodec$Operation.seen",
            "dev.jangada.api.internal.codec.RecordCodec$Operation.code");

    /** The fields of a class, or empty if they cannot be read. */
    private static final ClassValue<Optional<List<Field>>> FIELDS = new ClassValue<>() {
        @Override
        protected Optional<List<Field>> computeValue(Class<?> type) {
            List<Field> fields = Copies.declared(type).stream()
                    .filter(field -> !CACHES.contains(field.getDeclaringClass().getName() + "." + field.getName()))
                    .toList();
            return fields.stream().allMatch(Field::trySetAccessible) ? Optional.of(fields) : Optional.empty();
        }
    };

    private final List<Variable> variables = new ArrayList<>();
    private final List<Container> containers = new ArrayList<>();

    private record Variable(
            Object owner, Field field, @Nullable Object value) {}

    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    private record Container(Object container, @Nullable Object[] elements) {}

    /** An object, and whether one of our classes holds it, directly or in a container. */
    private record Reference(Object target, boolean isFromOurs) {}

    private Snapshot() {}

    /** Notes all that an object refers to. The result is empty if some of that could change unnoticed. */
    public static Optional<Snapshot> of(Object root) {
        Snapshot snapshot = new Snapshot();
        try {
            return snapshot.new Walk().from(root) ? Optional.of(snapshot) : Optional.empty();
        } catch (IllegalAccessException | RuntimeException | LinkageError e) {
            return Optional.empty(); // For example, the class of a field is missing.
        }
    }

    /** Returns the objects to their earlier state. If the result is false, they must not be used again. */
    public boolean restore() {
        try {
            for (Variable variable : variables) {
                Field field = variable.field();
                if (isSame(field.get(variable.owner()), variable.value())) {
                    continue;
                } else if (!field.getDeclaringClass().getName().startsWith("dev.jangada.planner.")) {
                    return false;
                }
                field.set(variable.owner(), variable.value());
            }
            return containers.stream().allMatch(Snapshot::isUnchanged);
        } catch (IllegalAccessException | RuntimeException e) {
            return false; // Another thread may be changing a collection.
        }
    }

    private static boolean isUnchanged(Container before) {
        return Arrays.equals(before.elements(), elements(before.container()), (a, b) -> isSame(a, b) ? 0 : 1);
    }

    /** Reading a primitive value creates a new box. */
    private static boolean isSame(@Nullable Object one, @Nullable Object other) {
        return one == other || (Copies.isConstant(one) && Objects.equals(one, other));
    }

    private static @Nullable Object[] elements(Object container) {
        List<@Nullable Object> elements = new ArrayList<>();
        if (container instanceof Map<?, ?> map) {
            elements.addAll(map.keySet());
            elements.addAll(map.values());
            elements.add(map instanceof SortedMap<?, ?> sorted ? sorted.comparator() : null);
        } else if (container instanceof Collection<?> collection) {
            elements.addAll(collection);
            elements.add(collection instanceof SortedSet<?> sorted ? sorted.comparator() : null);
        } else {
            for (int i = 0; i < Array.getLength(container); i++) {
                elements.add(Array.get(container, i));
            }
        }
        return elements.toArray();
    }

    /** One pass over the objects. Its methods return whether they have understood an object. */
    private final class Walk {
        private final Queue<Reference> pending = new ArrayDeque<>();
        private final IdentityHashMap<Object, Boolean> visited = new IdentityHashMap<>();
        private int count;

        boolean from(Object root) throws IllegalAccessException {
            add(root, true);
            for (Reference next = pending.poll(); next != null; next = pending.poll()) {
                if (count > MAX_OBJECTS || !visit(next.target(), next.isFromOurs())) {
                    return false;
                }
            }
            return true;
        }

        private void add(@Nullable Object target, boolean isFromOurs) {
            count++;
            if (target == null || isConstant(target)) {
                return;
            }
            // An object that we hold is visited again if the user holds it too.
            Boolean wasFromOurs = visited.get(target);
            if (wasFromOurs == null || (wasFromOurs && !isFromOurs)) {
                visited.put(target, isFromOurs);
                pending.add(new Reference(target, isFromOurs));
            }
        }

        private boolean visit(Object target, boolean isFromOurs) throws IllegalAccessException {
            boolean isOfJdk = target.getClass().getClassLoader() == null;
            if (target.getClass().isArray()) {
                return visitContainer(target, Array.getLength(target), isFromOurs);
            } else if (target instanceof Optional<?> optional) {
                add(optional.orElse(null), isFromOurs);
                return true;
            } else if (isOfJdk && target instanceof Map<?, ?> map) {
                return visitContainer(target, map.size(), isFromOurs);
            } else if (isOfJdk && target instanceof Collection<?> collection) {
                return visitContainer(target, collection.size(), isFromOurs);
            }
            return (isFromOurs && isCode(target)) || visitFields(target);
        }

        private boolean visitContainer(Object container, int size, boolean isFromOurs) {
            boolean isImmutable = container.getClass().getName().startsWith("java.util.ImmutableCollections$");
            if (size > MAX_OBJECTS || !(isImmutable || isFromOurs)) {
                return false;
            }
            @Nullable Object[] elements = elements(container);
            if (!isImmutable) {
                containers.add(new Container(container, elements));
            }
            for (Object element : elements) {
                add(element, isFromOurs);
            }
            return true;
        }

        private boolean visitFields(Object owner) throws IllegalAccessException {
            Optional<List<Field>> fields = FIELDS.get(owner.getClass());
            boolean isOurs = isOurs(owner.getClass());
            for (Field field : fields.orElse(List.of())) {
                Object value = field.get(owner);
                if (!Modifier.isFinal(field.getModifiers())) {
                    if (!isOurs) {
                        return false;
                    }
                    variables.add(new Variable(owner, field, value));
                }
                if (!field.getType().isPrimitive()) {
                    add(value, isOurs);
                }
            }
            return fields.isPresent();
        }
    }

    private static boolean isOurs(Class<?> type) {
        return UserClassLoader.isShared(type.getName()) || type.getName().startsWith("dev.jangada.formats.");
    }

    private static boolean isConstant(Object value) {
        return Copies.isConstant(value)
                || Copies.isLogger(value)
                || value instanceof OptionalInt
                || value instanceof OptionalLong
                || value instanceof Class<?>;
    }

    /** Returns whether an object describes code, as a method or a record component does. */
    private static boolean isCode(Object value) {
        return value instanceof AnnotatedElement
                || value instanceof Type
                || value instanceof MethodHandle
                || value instanceof MethodType
                || value instanceof ClassLoader;
    }
}
