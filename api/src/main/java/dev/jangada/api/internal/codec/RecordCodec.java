package dev.jangada.api.internal.codec;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.text.ByteSink;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Encodes a record as the concatenation of its components. */
public final class RecordCodec implements FieldCodec {
    /** The number of records after which the code of an operation is generated, which takes several milliseconds. */
    private static final int GENERATE_AFTER_RECORDS = 2_000;
    /** Wider records get no generated code, because the JIT compiler compiles the code for all fields as one unit. */
    private static final int MAX_FIELDS = 32;

    private final String typeName;
    private final List<RecordField> fields;
    /** Takes all components. */
    private final MethodHandle constructor;

    private final MethodType boxedTypes;
    private final MethodHandle spread;
    private final int columns;
    private final Operation encoder;
    private final Operation decoder;
    private final Operation parser;
    private final Operation creator;
    private final Operation splitter;

    /** The class of every record, if it could have subclasses; otherwise null. */
    private final @Nullable Class<?> exact;

    private RecordCodec(String typeName, List<RecordField> fields, MethodHandle constructor, @Nullable Class<?> exact) {
        this.exact = exact;
        this.typeName = typeName;
        this.fields = List.copyOf(fields);
        this.constructor = constructor;
        this.boxedTypes = constructor.type().wrap();
        this.spread = RecordAccess.spread(constructor);
        this.encoder = new Operation(() -> RecordAccess.encoder(this.fields));
        this.decoder = new Operation(() -> RecordAccess.decoder(this.fields, constructor));
        this.parser = new Operation(() -> RecordAccess.parser(this.fields, constructor));
        this.creator = new Operation(() -> RecordAccess.constructor(constructor));
        this.splitter = new Operation(() -> RecordAccess.splitter(this.fields));
        this.columns =
                fields.stream().mapToInt(field -> field.codec().columns()).sum();
    }

    /** Returns the codec of a structure, given one codec for each component. */
    public static RecordCodec of(Description.Structure structure, List<FieldCodec> codecs) {
        List<RecordField> fields = new ArrayList<>();
        for (Description.Component component : structure.components()) {
            fields.add(new RecordField(component.name(), getter(structure, fields.size()), codecs.get(fields.size())));
        }
        Class<?> type = structure.type();
        boolean mayBeExtended = !Modifier.isFinal(type.getModifiers()) && !type.isInterface();
        return new RecordCodec(type.getSimpleName(), fields, structure.constructor(), mayBeExtended ? type : null);
    }

    private static MethodHandle getter(Description.Structure structure, int index) {
        Description.Component component = structure.components().get(index);
        Class<?> declared = structure.constructor().type().parameterType(index);
        if (!declared.isPrimitive() && declared != String.class) {
            return component.getter();
        }
        return structure.type().isRecord()
                ? RecordAccess.accessor(structure.type(), index)
                : component.getter().asType(MethodType.methodType(declared, Object.class));
    }

    /** Returns a codec that represents a record as an array of its components, for use without the record's class. */
    public static RecordCodec ofArrays(List<String> names, List<FieldCodec> codecs) {
        List<RecordField> fields = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            MethodHandle getter = MethodHandles.insertArguments(MethodHandles.arrayElementGetter(Object[].class), 1, i);
            fields.add(new RecordField(
                    names.get(i), getter.asType(MethodType.methodType(Object.class, Object.class)), codecs.get(i)));
        }
        return new RecordCodec(
                "record",
                fields,
                MethodHandles.identity(Object[].class).asCollector(Object[].class, names.size()),
                null);
    }

    @Override
    public String typeName() {
        return typeName;
    }

    /** Returns the name and components of the class, such as {@code Visit(String user, long time)}. */
    public String declaration() {
        return fields.stream()
                .map(field -> field.codec().typeName() + " " + field.name())
                .collect(Collectors.joining(", ", typeName + "(", ")"));
    }

    List<RecordField> fields() {
        return fields;
    }

    /** An operation whose code is generated once it is used often. */
    private final class Operation {
        private final Supplier<GeneratedCode> generator;

        /** The number of calls so far. It is approximate, because threads update it without synchronization. */
        private int seen;

        private @Nullable GeneratedCode code;

        Operation(Supplier<GeneratedCode> generator) {
            this.generator = generator;
        }

        /** Counts a call, and returns the code if it has been generated. */
        @Nullable
        GeneratedCode code() {
            GeneratedCode known = code;
            return known != null || ++seen < GENERATE_AFTER_RECORDS || fields.size() > MAX_FIELDS ? known : generate();
        }

        /** Generates one class for all threads, so that the call sites see only that. */
        private synchronized GeneratedCode generate() {
            if (code == null) {
                code = generator.get();
            }
            return code;
        }
    }

    @Override
    public void encode(Object value, ByteSink out) {
        if (exact != null && value.getClass() != exact && exact.isInstance(value)) {
            throw new JobDefinitionException("a " + value.getClass().getName() + " would be stored as a " + typeName
                    + " and lose its class: make " + typeName
                    + " abstract or sealed, or declare the value as an Object");
        }
        GeneratedCode fast = encoder.code();
        if (fast != null) {
            fast.call(value, out, 0);
        } else {
            encodeFields(value, out);
        }
    }

    private void encodeFields(Object value, ByteSink out) {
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
        GeneratedCode fast = decoder.code();
        return fast != null ? fast.call(in, null, 0) : decodeFields(in);
    }

    private Object decodeFields(FieldReader in) {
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

    /** Returns one component of a record. */
    public @Nullable Object component(Object record, int index) {
        return fields.get(index).get(record);
    }

    /** Returns all components of a record. */
    public @Nullable Object[] components(Object record) {
        GeneratedCode fast = splitter.code();
        return fast == null
                ? fields.stream().map(field -> field.get(record)).toArray()
                : (Object[]) fast.call(record, null, 0);
    }

    /** Calls the constructor with values from user code, after checking their number and classes. */
    public Object constructChecked(Object[] values) {
        if (values.length != fields.size()) {
            throw new IllegalArgumentException(
                    declaration() + " has " + fields.size() + " components, not " + values.length);
        }
        for (int i = 0; i < values.length; i++) {
            if (values[i] == null
                    ? constructor.type().parameterType(i).isPrimitive()
                    : !boxedTypes.parameterType(i).isInstance(values[i])) {
                throw new IllegalArgumentException(
                        "component " + fields.get(i).name() + " of " + declaration() + " cannot be "
                                + (values[i] == null
                                        ? "null"
                                        : "a " + values[i].getClass().getTypeName()));
            }
        }
        return constructUnchecked(values);
    }

    /** Calls the constructor with values that are known to have the classes of the components. */
    public Object constructUnchecked(Object[] values) {
        GeneratedCode fast = creator.code();
        return fast == null ? construct(values) : fast.call(values, null, 0);
    }

    private Object construct(Object[] values) {
        try {
            return spread.invoke(values);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalArgumentException("the constructor of record " + typeName + " failed: " + e, e);
        }
    }

    /** Checks that the end of a component is within the record. */
    private int checked(int next, int end) {
        if (next < 0 || next > end) {
            throw new IllegalArgumentException("the encoding of a " + typeName + " is truncated");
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
        GeneratedCode fast = parser.code();
        if (fast != null) {
            return fast.call(line, null, 0);
        }
        Object[] values = new Object[fields.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = fields.get(i).codec().read(line);
        }
        return construct(values);
    }
}
