package dev.jangada.api.internal.codec;

import static java.lang.invoke.MethodType.methodType;

import dev.jangada.api.text.ByteSink;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Generates the code that converts the records of one class to and from their encoding and {@link ColumnVectors}. The
 * code is straight, and boxes no {@code long}, {@code int} or {@code double}. Thread-safe.
 */
final class RecordAccess {
    static final int MAX_COLUMNS = 64;

    static final ClassValue<GeneratedCode> FROM_COLUMNS = new ClassValue<>() {
        @Override
        protected GeneratedCode computeValue(Class<?> record) {
            return generate(() -> fromColumns(record));
        }
    };

    static final ClassValue<GeneratedCode> TO_COLUMNS = new ClassValue<>() {
        @Override
        protected GeneratedCode computeValue(Class<?> record) {
            return generate(() -> toColumns(record));
        }
    };

    private static final MethodHandles.Lookup LOOKUP = MethodHandles.lookup();

    private RecordAccess() {}

    private interface Generator {
        MethodHandle handle() throws ReflectiveOperationException;
    }

    private static GeneratedCode generate(Generator generator) {
        try {
            MethodHandle handle = generator.handle();
            int given = handle.type().parameterCount();
            return GeneratedCode.of(MethodHandles.dropArguments(
                    handle,
                    given,
                    List.<Class<?>>of(Object.class, Object.class, int.class).subList(given, 3)));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot generate the code for a record class", e);
        }
    }

    static Class<?>[] componentTypes(Class<?> record) {
        return Stream.of(record.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
    }

    /** Returns the accessor of a record component. It takes an {@code Object}, and returns the declared class. */
    static MethodHandle accessor(Class<?> record, int index) {
        Method accessor = record.getRecordComponents()[index].getAccessor();
        accessor.setAccessible(true);
        try {
            return LOOKUP.unreflect(accessor).asType(methodType(accessor.getReturnType(), Object.class));
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot call " + accessor, e);
        }
    }

    /** Returns a handle that takes the arguments of a constructor as an array. */
    static MethodHandle spread(MethodHandle constructor) {
        return constructor
                .asSpreader(Object[].class, constructor.type().parameterCount())
                .asType(methodType(Object.class, Object[].class));
    }

    /** Returns the code that takes an array of the components, and returns the record. */
    static GeneratedCode constructor(MethodHandle constructor) {
        return generate(() -> spread(constructor));
    }

    /** Returns the code that takes a record, and returns an array of its components. */
    static GeneratedCode splitter(List<RecordField> fields) {
        MethodHandle collect = MethodHandles.identity(Object[].class).asCollector(Object[].class, fields.size());
        MethodHandle[] getters = fields.stream()
                .map(field -> field.getter().asType(methodType(Object.class, Object.class)))
                .toArray(MethodHandle[]::new);
        return generate(() -> MethodHandles.permuteArguments(
                MethodHandles.filterArguments(collect, 0, getters),
                methodType(Object[].class, Object.class),
                new int[getters.length]));
    }

    /** Returns the code that takes a record and a {@link ByteSink}, and appends the encoding. */
    static GeneratedCode encoder(List<RecordField> fields) {
        return generate(() -> {
            MethodHandle all = MethodHandles.empty(methodType(void.class, Object.class, ByteSink.class));
            for (int i = fields.size() - 1; i >= 0; i--) {
                all = MethodHandles.foldArguments(all, encode(fields.get(i)));
            }
            return all;
        });
    }

    private static MethodHandle encode(RecordField field) throws ReflectiveOperationException {
        if (field.direct().isPresent()) {
            return MethodHandles.filterArguments(field.direct().get().writer(), 0, field.getter());
        }
        MethodHandle encode = LOOKUP.findVirtual(
                RecordField.class, "encode", methodType(void.class, Object.class, Object.class, ByteSink.class));
        return MethodHandles.foldArguments(
                encode.bindTo(field), field.getter().asType(methodType(Object.class, Object.class)));
    }

    /** Returns the code that takes a {@link FieldReader}, and returns the record. */
    static GeneratedCode decoder(List<RecordField> fields, MethodHandle constructor) {
        return generate(() -> make(fields, checked(fields, constructor), "decode", FieldReader.class));
    }

    /** Returns the code that takes a {@link ColumnReader}, and returns the record. */
    static GeneratedCode parser(List<RecordField> fields, MethodHandle constructor) {
        return generate(() -> make(fields, constructor, "read", ColumnReader.class));
    }

    /** Returns a handle that calls the constructor, and then {@link RecordField#checkUnchanged} for each component. */
    private static MethodHandle checked(List<RecordField> fields, MethodHandle constructor)
            throws ReflectiveOperationException {
        MethodHandle make = constructor.asType(constructor.type().changeReturnType(Object.class));
        // This handle receives the record and all components, and returns the record.
        MethodHandle all = MethodHandles.dropArguments(
                MethodHandles.identity(Object.class), 1, make.type().parameterList());
        for (int i = 0; i < fields.size(); i++) {
            RecordField field = fields.get(i);
            Class<?> value = field.direct()
                    .<Class<?>>map(DirectField::type)
                    .filter(Class::isPrimitive)
                    .orElse(Object.class);
            MethodHandle checkUnchanged = LOOKUP.findVirtual(
                    RecordField.class, "checkUnchanged", methodType(void.class, value, Object.class, value));
            MethodHandle check = MethodHandles.foldArguments(
                            checkUnchanged.bindTo(field), field.getter().asType(methodType(value, Object.class)))
                    .asType(methodType(void.class, Object.class, make.type().parameterType(i)));
            all = MethodHandles.foldArguments(
                    all, MethodHandles.permuteArguments(check, all.type().changeReturnType(void.class), 0, i + 1));
        }
        return MethodHandles.foldArguments(all, make);
    }

    /**
     * Returns a handle that reads each component from a source with the named codec method, and calls the constructor.
     */
    private static MethodHandle make(List<RecordField> fields, MethodHandle constructor, String method, Class<?> source)
            throws ReflectiveOperationException {
        MethodHandle take = LOOKUP.findVirtual(FieldCodec.class, method, methodType(Object.class, source));
        MethodHandle make = MethodHandles.dropArguments(constructor, fields.size(), source);
        for (int i = fields.size() - 1; i >= 0; i--) {
            Optional<DirectField> direct = fields.get(i).direct().filter(kind -> source == FieldReader.class);
            MethodHandle component = direct.isPresent()
                    ? direct.get().reader()
                    : take.bindTo(fields.get(i).codec());
            make = MethodHandles.foldArguments(
                    make, i, component.asType(methodType(constructor.type().parameterType(i), source)));
        }
        return make;
    }

    /** Returns the class in which {@link ColumnVectors} takes and gives the values of a component. */
    private static Class<?> stored(Class<?> component) {
        if (component == double.class || component == float.class) {
            return double.class;
        }
        return component.isPrimitive() ? long.class : Object.class;
    }

    private static String suffix(Class<?> stored) {
        return stored == long.class ? "Long" : stored == double.class ? "Double" : "Object";
    }

    private static MethodHandle fromColumns(Class<?> record) throws ReflectiveOperationException {
        Class<?>[] types = componentTypes(record);
        Constructor<?> canonical = record.getDeclaredConstructor(types);
        canonical.setAccessible(true);
        MethodHandle make = MethodHandles.dropArguments(
                LOOKUP.unreflectConstructor(canonical), types.length, ColumnVectors.class, int.class);
        for (int i = types.length - 1; i >= 0; i--) {
            Class<?> stored = stored(types[i]);
            MethodHandle getter = LOOKUP.findVirtual(
                    ColumnVectors.class, "get" + suffix(stored), methodType(stored, int.class, int.class));
            make = MethodHandles.foldArguments(
                    make,
                    i,
                    MethodHandles.explicitCastArguments(
                            MethodHandles.insertArguments(getter, 1, i),
                            methodType(types[i], ColumnVectors.class, int.class)));
        }
        return MethodHandles.dropArguments(make, 1, Object.class);
    }

    private static MethodHandle toColumns(Class<?> record) throws ReflectiveOperationException {
        Class<?>[] types = componentTypes(record);
        MethodHandle all = MethodHandles.empty(methodType(void.class, ColumnVectors.class, Object.class, int.class));
        for (int i = types.length - 1; i >= 0; i--) {
            Class<?> stored = stored(types[i]);
            MethodHandle setter = LOOKUP.findVirtual(
                    ColumnVectors.class, "set" + suffix(stored), methodType(void.class, int.class, stored, int.class));
            MethodHandle getter =
                    MethodHandles.explicitCastArguments(accessor(record, i), methodType(stored, Object.class));
            all = MethodHandles.foldArguments(
                    all, MethodHandles.filterArguments(MethodHandles.insertArguments(setter, 1, i), 1, getter));
        }
        return all;
    }
}
