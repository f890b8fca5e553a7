package dev.jangada.api.internal.codec;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.ComponentCodecs;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Encodes a record as its components in turn. */
public final class RecordCodec implements FieldCodec {
    /** So many records pay for a {@link RecordAccess} of their own, which takes some milliseconds to make. */
    private static final int SPECIALIZE_AFTER_RECORDS = 2_000;
    /** The most components for which there is one: the code for all of them is compiled as a whole. */
    private static final int MAX_FIELDS = 32;

    private final String typeName;
    private final List<RecordField> fields;
    /** Of the components. */
    private final MethodHandle constructor;

    private final MethodHandle spread;
    private final int columns;
    /** A rough count, as several threads may write it. */
    private int seen;
    /** Null until there were many records. */
    private @Nullable RecordAccess access;

    private RecordCodec(String typeName, List<RecordField> fields, MethodHandle constructor) {
        this.typeName = typeName;
        this.fields = List.copyOf(fields);
        this.constructor = constructor;
        this.spread = constructor
                .asSpreader(Object[].class, fields.size())
                .asType(MethodType.methodType(Object.class, Object[].class));
        this.columns =
                fields.stream().mapToInt(field -> field.codec().columns()).sum();
    }

    /** The coding of records of a class that is a component of others, from the outermost to the innermost. */
    public static RecordCodec of(Class<?> record, boolean isLast, List<Class<?>> enclosing) {
        List<Class<?>> records = new ArrayList<>(enclosing);
        records.add(record);
        RecordComponent[] components = components(record);
        List<FieldCodec> codecs = new ArrayList<>();
        for (int i = 0; i < components.length; i++) {
            codecs.add(ComponentCodecs.coding(components[i], records, isLast && i == components.length - 1));
        }
        return of(record, codecs);
    }

    static RecordCodec of(Class<?> record, List<FieldCodec> codecs) {
        RecordComponent[] components = components(record);
        List<RecordField> fields = new ArrayList<>();
        for (int i = 0; i < components.length; i++) {
            fields.add(new RecordField(components[i].getName(), getter(record, components[i]), codecs.get(i)));
        }
        return new RecordCodec(record.getSimpleName(), fields, constructor(record, components));
    }

    /** For records whose class is not at hand: they are arrays of their components. */
    public static RecordCodec ofArrays(List<String> names, List<FieldCodec> codecs) {
        List<RecordField> fields = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            MethodHandle getter = MethodHandles.insertArguments(MethodHandles.arrayElementGetter(Object[].class), 1, i);
            fields.add(new RecordField(
                    names.get(i), getter.asType(MethodType.methodType(Object.class, Object.class)), codecs.get(i)));
        }
        return new RecordCodec(
                "record", fields, MethodHandles.identity(Object[].class).asCollector(Object[].class, names.size()));
    }

    private static RecordComponent[] components(Class<?> record) {
        RecordComponent[] components = record.getRecordComponents();
        if (components == null || components.length == 0) {
            throw new JobDefinitionException(record.getName() + " is no record with components");
        }
        return components;
    }

    private static MethodHandle getter(Class<?> record, RecordComponent component) {
        try {
            Method accessor = component.getAccessor();
            accessor.setAccessible(true);
            return MethodHandles.lookup().unreflect(accessor).asType(MethodType.methodType(Object.class, Object.class));
        } catch (IllegalAccessException | RuntimeException e) {
            throw new JobDefinitionException("record " + record.getName() + " cannot be reached: " + e, e);
        }
    }

    private static MethodHandle constructor(Class<?> record, RecordComponent[] components) {
        Class<?>[] types =
                Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        try {
            Constructor<?> canonical = record.getDeclaredConstructor(types);
            canonical.setAccessible(true);
            return MethodHandles.lookup().unreflectConstructor(canonical);
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new JobDefinitionException("record " + record.getName() + " cannot be made: " + e, e);
        }
    }

    @Override
    public String typeName() {
        return typeName;
    }

    /** The class and its components, as in its declaration. */
    public String declaration() {
        return fields.stream()
                .map(field -> field.codec().typeName() + " " + field.name())
                .collect(Collectors.joining(", ", typeName + "(", ")"));
    }

    /** Counts a record, and returns how to get at it if there were many. */
    private @Nullable RecordAccess access() {
        if (access == null && ++seen == SPECIALIZE_AFTER_RECORDS && fields.size() <= MAX_FIELDS) {
            access = RecordAccess.of(fields, constructor);
        }
        return access;
    }

    @Override
    public void encode(Object value, ByteSink out) {
        RecordAccess fast = access();
        if (fast != null) {
            fast.encode(value, out);
            return;
        }
        for (RecordField field : fields) {
            field.encode(field.get(value), value, out);
        }
    }

    @Override
    public int end(byte[] bytes, int at, int end) {
        int next = at;
        for (int i = 0; i < fields.size() && next >= 0 && next <= end; i++) {
            next = fields.get(i).codec().end(bytes, next, end);
        }
        return next;
    }

    @Override
    public Object decode(FieldReader in) {
        RecordAccess fast = access();
        if (fast != null) {
            return fast.decode(in);
        }
        Object[] values = new Object[fields.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = fields.get(i).codec().decode(in);
        }
        Object record = construct(values);
        for (int i = 0; i < values.length; i++) {
            fields.get(i).checkUnchanged(fields.get(i).get(record), record, values[i]);
        }
        return record;
    }

    private Object construct(Object[] values) {
        try {
            return spread.invoke(values);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalArgumentException("a record " + typeName + " cannot be made: " + e, e);
        }
    }

    /** Where something ends, if it does. */
    private int checked(int next, int end) {
        if (next < 0 || next > end) {
            throw new IllegalArgumentException("the bytes of a " + typeName + " end too early");
        }
        return next;
    }

    @Override
    public int columns() {
        return columns;
    }

    @Override
    public void nameColumns(String name, ColumnLayout names) {
        String before = name.isEmpty() ? "" : name + ".";
        fields.forEach(field -> field.codec().nameColumns(before + field.name(), names));
    }

    @Override
    public void writeColumns(byte[] bytes, int from, int to, ColumnWriter out) {
        int at = from;
        for (RecordField field : fields) {
            int next = checked(field.codec().end(bytes, at, to), to);
            field.codec().writeColumns(bytes, at, next, out);
            at = next;
        }
    }

    @Override
    public Object read(ColumnReader line) {
        RecordAccess fast = access();
        if (fast != null) {
            return fast.read(line);
        }
        Object[] values = new Object[fields.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = fields.get(i).codec().read(line);
        }
        return construct(values);
    }
}
