package dev.jangada.api.internal.model;

import dev.jangada.api.internal.model.Description.Component;
import dev.jangada.api.internal.model.Description.Structure;
import java.lang.annotation.Annotation;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes records by their components, and other classes by their fields. An object of another class is restored
 * field by field, without a constructor, so no code of the class can change it on the way. Thread-safe.
 */
public final class Structures {
    private static final MethodType GETTER = MethodType.methodType(Object.class, Object.class);

    private Structures() {}

    static boolean isOfJdk(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        return loader == null || loader == ClassLoader.getPlatformClassLoader();
    }

    /**
     * Returns whether the values of a declared class need their own class with them. Subclasses are looked for only
     * among the classes that share its source file. An instance of any other is refused when it is encoded.
     */
    static boolean isOpen(Class<?> type) {
        if (type.isRecord()) {
            return false;
        }
        return type == Object.class
                || Modifier.isAbstract(type.getModifiers())
                || type.isSealed()
                || (!isOfJdk(type)
                        && (Stream.of(type.getNestMembers())
                                        .anyMatch(each -> each != type && type.isAssignableFrom(each))
                                || (!hasOwnEquals(type) && !constantFields(type).isEmpty())));
    }

    /** Returns whether a class does not inherit the {@code equals} of {@code Object}. */
    public static boolean hasOwnEquals(Class<?> type) {
        return Stream.of(type.getMethods())
                .anyMatch(method -> method.getName().equals("equals") && method.getDeclaringClass() != Object.class);
    }

    /** Returns the instances that a class keeps in its own constants. Code may compare them by identity. */
    public static List<Object> constants(Class<?> type) {
        List<Object> constants = new ArrayList<>();
        for (Field field : constantFields(type)) {
            try {
                Optional.ofNullable(field.get(null)).ifPresent(constants::add);
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }
        return constants;
    }

    private static List<Field> constantFields(Class<?> type) {
        return Stream.of(type.isRecord() ? new Field[0] : type.getDeclaredFields())
                .filter(field -> Modifier.isStatic(field.getModifiers()) && Modifier.isFinal(field.getModifiers()))
                .filter(field -> field.getType() == type && field.trySetAccessible())
                .sorted(Comparator.comparing(Field::getName))
                .toList();
    }

    static Structure of(Class<?> type, Describer.Place place) {
        try {
            return type.isRecord() ? record(type, place) : plain(type, place);
        } catch (ReflectiveOperationException e) {
            throw place.unsupported(type, "whose module does not open it");
        }
    }

    private static Structure record(Class<?> type, Describer.Place place) throws ReflectiveOperationException {
        List<Component> components = new ArrayList<>();
        List<Class<?>> classes = new ArrayList<>();
        for (RecordComponent each : type.getRecordComponents()) {
            components.add(new Component(
                    each.getName(),
                    place.named("component " + each.getName() + " of record " + type.getName())
                            .describe(each.getGenericType()),
                    MethodHandles.lookup().unreflect(open(each.getAccessor())).asType(GETTER),
                    annotations(each, each.getAccessor(), each.getAnnotatedType())));
            classes.add(each.getType());
        }
        Constructor<?> canonical = open(type.getDeclaredConstructor(classes.toArray(Class<?>[]::new)));
        return new Structure(
                type, List.copyOf(components), MethodHandles.lookup().unreflectConstructor(canonical));
    }

    private static Structure plain(Class<?> type, Describer.Place place) throws ReflectiveOperationException {
        if (isOfJdk(type) || type.isHidden() || Modifier.isAbstract(type.getModifiers())) {
            throw place.unsupported(type, type.isHidden() ? "which is a lambda" : "whose fields it cannot read");
        }
        List<Component> components = new ArrayList<>();
        addFields(type, type, place, components);
        List<Field> fields = fields(type);
        // The JDK exports this factory, but javac warns of its use.
        Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
        Object allocator = factory.getMethod("newConstructorForSerialization", Class.class, Constructor.class)
                .invoke(factory.getMethod("getReflectionFactory").invoke(null), type, Object.class.getConstructor());
        MethodHandle restore = MethodHandles.lookup()
                .findStatic(
                        Structures.class,
                        "restore",
                        MethodType.methodType(Object.class, Constructor.class, Field[].class, Object[].class));
        MethodHandle constructor = MethodHandles.insertArguments(restore, 0, allocator, fields.toArray(Field[]::new))
                .asCollector(Object[].class, fields.size())
                .asType(MethodType.methodType(
                        type, fields.stream().<Class<?>>map(Field::getType).toList()));
        return new Structure(type, List.copyOf(components), constructor);
    }

    /** Adds the fields of a class after those of its superclasses. */
    private static void addFields(Class<?> type, Class<?> owner, Describer.Place place, List<Component> components)
            throws IllegalAccessException {
        if (owner.getSuperclass() != null) {
            addFields(
                    type, owner.getSuperclass(), place.with(place.arguments(owner.getGenericSuperclass())), components);
        }
        for (Field field : ownFields(owner)) {
            if (field.isSynthetic()) {
                throw place.unsupported(
                        type, "which refers to its enclosing object or method unless you make it static");
            } else if (Modifier.isTransient(field.getModifiers())) {
                throw place.unsupported(type, "whose transient field " + field.getName() + " would be lost");
            }
            components.add(new Component(
                    field.getName(),
                    place.named("field " + field.getName() + " of class " + type.getName())
                            .describe(field.getGenericType()),
                    MethodHandles.lookup().unreflectGetter(open(field)).asType(GETTER),
                    annotations(field, field.getAnnotatedType())));
        }
    }

    /** Returns the instance fields that a class declares itself. */
    static List<Field> ownFields(Class<?> type) {
        return Stream.of(type.getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .toList();
    }

    private static List<Field> fields(Class<?> type) throws IllegalAccessException {
        List<Field> fields = type.getSuperclass() == null ? new ArrayList<>() : fields(type.getSuperclass());
        for (Field field : ownFields(type)) {
            fields.add(open(field));
        }
        return fields;
    }

    @SuppressWarnings("UnusedMethod") // It is called through a handle.
    private static Object restore(Constructor<?> allocator, Field[] fields, Object[] values)
            throws ReflectiveOperationException {
        Object restored = allocator.newInstance();
        for (int i = 0; i < fields.length; i++) {
            fields[i].set(restored, values[i]);
        }
        return restored;
    }

    /**
     * Returns the function that creates a bean from the values of a file: it calls the constructor without parameters,
     * and then the setters. A missing value is refused if its field has a default. The result is empty for a
     * record, and for a class without that constructor.
     */
    public static Optional<Function<Object[], Object>> beanConstructor(Structure structure) {
        Class<?> type = structure.type();
        if (type.isRecord() || isOfJdk(type)) {
            return Optional.empty();
        }
        try {
            Constructor<?> constructor = open(type.getDeclaredConstructor());
            List<Field> fields = fields(type);
            Method[] setters = fields.stream().map(field -> setter(type, field)).toArray(Method[]::new);
            return Optional.of(values -> fill(constructor, fields, setters, values));
        } catch (ReflectiveOperationException hasNone) {
            return Optional.empty();
        }
    }

    private static @Nullable Method setter(Class<?> type, Field field) {
        return Stream.of(type.getMethods())
                .filter(method -> method.getName().equalsIgnoreCase("set" + field.getName()))
                .filter(method -> method.getParameterCount() == 1
                        && boxed(method.getParameterTypes()[0]) == boxed(field.getType()))
                .filter(Method::trySetAccessible)
                .min(Comparator.comparing(method -> method.getParameterTypes()[0] != field.getType()))
                .orElse(null);
    }

    private static Class<?> boxed(Class<?> type) {
        return MethodType.methodType(type).wrap().returnType();
    }

    private static Object fill(Constructor<?> constructor, List<Field> fields, Method[] setters, Object[] values) {
        try {
            Object bean = constructor.newInstance();
            for (int i = 0; i < values.length; i++) {
                if (values[i] == null) {
                    requireNoDefault(fields.get(i), bean);
                } else if (setters[i] == null) {
                    fields.get(i).set(bean, values[i]);
                } else {
                    setters[i].invoke(bean, values[i]);
                }
            }
            return bean;
        } catch (InvocationTargetException e) {
            throw new IllegalArgumentException(String.valueOf(e.getCause()), e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** A missing value may mean null or the default of its field. Only an empty collection stands for both. */
    private static void requireNoDefault(Field field, Object bean) throws IllegalAccessException {
        Object initial = field.get(bean);
        boolean isContainer = initial instanceof Collection || initial instanceof Map;
        if (initial != null && !(isContainer && Containers.elements(initial).isEmpty())) {
            throw new IllegalArgumentException("a missing " + field.getName() + " could be null or the default of"
                    + " that field: remove the default, and apply it in a map function");
        }
    }

    /** Describes a {@code Map.Entry} of the JDK. All of them come back as one class, unless another is declared. */
    public static Structure entry(Class<?> declared, List<Description> parts) {
        boolean isImmutable = declared == AbstractMap.SimpleImmutableEntry.class;
        MethodHandles.Lookup lookup = MethodHandles.publicLookup();
        MethodType getter = MethodType.methodType(Object.class);
        try {
            MethodHandle key = lookup.findVirtual(Map.Entry.class, "getKey", getter);
            MethodHandle value = lookup.findVirtual(Map.Entry.class, "getValue", getter);
            return new Structure(
                    isImmutable ? declared : Map.Entry.class,
                    List.of(
                            new Component("key", parts.get(0), key.asType(GETTER), List.of()),
                            new Component("value", parts.get(1), value.asType(GETTER), List.of())),
                    lookup.findConstructor(
                            isImmutable ? declared : AbstractMap.SimpleEntry.class,
                            MethodType.methodType(void.class, Object.class, Object.class)));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static <A extends AccessibleObject> A open(A member) throws IllegalAccessException {
        if (!member.trySetAccessible()) {
            throw new IllegalAccessException(member.toString());
        }
        return member;
    }

    private static List<Annotation> annotations(AnnotatedElement... elements) {
        return Stream.of(elements)
                .flatMap(each -> Stream.of(each.getAnnotations()))
                .toList();
    }
}
