package dev.jangada.api.internal.codec;

import dev.jangada.api.text.ByteSink;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.Objects;

/**
 * Specialized code that encodes, decodes and parses the records of one class. The JIT compiler inlines a method handle
 * only if it is a constant. Each record class therefore gets its own copy of {@link RecordHandles}, which holds the
 * handles in static final fields.
 * A record of two strings and two numbers then takes 55 ns to encode or to decode, instead of about 100 ns.
 */
interface RecordAccess {
    /** The class data of one copy of {@link RecordHandles}. */
    record Handles(MethodHandle encode, MethodHandle decode, MethodHandle read, MethodHandle construct) {}

    /** Appends the encoding of a record. */
    void encode(Object record, ByteSink out);

    /** Decodes a record. */
    Object decode(FieldReader in);

    /** Parses a record from the columns of a line. */
    Object read(ColumnReader line);

    /** Calls the constructor. The values must have the classes of the components. */
    Object construct(Object[] values);

    /** Generates the code for a record class with the given fields and canonical constructor. */
    static RecordAccess of(List<RecordField> fields, MethodHandle constructor) {
        MethodHandles.Lookup lookup = MethodHandles.lookup();
        try (InputStream code = Objects.requireNonNull(RecordAccess.class.getResourceAsStream("RecordHandles.class"))) {
            Handles handles = new Handles(
                    encode(lookup, fields),
                    make(lookup, fields, checked(lookup, fields, constructor), "decode", FieldReader.class),
                    make(lookup, fields, constructor, "read", ColumnReader.class),
                    spread(constructor));
            Class<?> copy = lookup.defineHiddenClassWithClassData(code.readAllBytes(), handles, true)
                    .lookupClass();
            return (RecordAccess) copy.getDeclaredConstructor().newInstance();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot generate the code for a record class", e);
        }
    }

    /** Returns a handle that takes the arguments of a constructor as an array. */
    static MethodHandle spread(MethodHandle constructor) {
        return constructor
                .asSpreader(Object[].class, constructor.type().parameterCount())
                .asType(MethodType.methodType(Object.class, Object[].class));
    }

    /** Returns a handle that encodes the components in order. */
    private static MethodHandle encode(MethodHandles.Lookup lookup, List<RecordField> fields)
            throws ReflectiveOperationException {
        MethodHandle all = MethodHandles.empty(MethodType.methodType(void.class, Object.class, ByteSink.class));
        MethodHandle encode = lookup.findVirtual(
                RecordField.class,
                "encode",
                MethodType.methodType(void.class, Object.class, Object.class, ByteSink.class));
        for (int i = fields.size() - 1; i >= 0; i--) {
            RecordField field = fields.get(i);
            all = MethodHandles.foldArguments(all, MethodHandles.foldArguments(encode.bindTo(field), field.getter()));
        }
        return all;
    }

    /** Returns a handle that calls the constructor, and then {@link RecordField#checkUnchanged} for each component. */
    private static MethodHandle checked(MethodHandles.Lookup lookup, List<RecordField> fields, MethodHandle constructor)
            throws ReflectiveOperationException {
        MethodHandle make = constructor.asType(constructor.type().changeReturnType(Object.class));
        MethodHandle checkUnchanged = lookup.findVirtual(
                RecordField.class,
                "checkUnchanged",
                MethodType.methodType(void.class, Object.class, Object.class, Object.class));
        // This handle receives the record and all components, and returns the record.
        MethodHandle all = MethodHandles.dropArguments(
                MethodHandles.identity(Object.class), 1, make.type().parameterList());
        for (int i = 0; i < fields.size(); i++) {
            RecordField field = fields.get(i);
            MethodHandle check = MethodHandles.foldArguments(checkUnchanged.bindTo(field), field.getter())
                    .asType(MethodType.methodType(
                            void.class, Object.class, make.type().parameterType(i)));
            all = MethodHandles.foldArguments(
                    all, MethodHandles.permuteArguments(check, all.type().changeReturnType(void.class), 0, i + 1));
        }
        return MethodHandles.foldArguments(all, make);
    }

    /**
     * Returns a handle that reads each component from a source with the named codec method, and calls the constructor.
     */
    private static MethodHandle make(
            MethodHandles.Lookup lookup,
            List<RecordField> fields,
            MethodHandle constructor,
            String method,
            Class<?> source)
            throws ReflectiveOperationException {
        MethodHandle take = lookup.findVirtual(FieldCodec.class, method, MethodType.methodType(Object.class, source));
        MethodHandle make = MethodHandles.dropArguments(constructor, fields.size(), source);
        for (int i = fields.size() - 1; i >= 0; i--) {
            MethodHandle component = take.bindTo(fields.get(i).codec())
                    .asType(MethodType.methodType(constructor.type().parameterType(i), source));
            make = MethodHandles.foldArguments(make, i, component);
        }
        return make.asType(MethodType.methodType(Object.class, source));
    }
}
