package dev.jangada.tables.parquet;

import dev.jangada.tables.model.ColumnFilter;
import dev.jangada.tables.model.RowReader;
import dev.jangada.tables.model.Scan;
import dev.jangada.tables.model.Shape;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.parquet.format.Type;
import org.jspecify.annotations.Nullable;

/**
 * Selects the rows of a batch that can satisfy the filters, and converts their values one column after the other. It
 * creates records of single values itself, without boxes. It leaves other records and all bad rows to
 * {@link FieldAssembler}, so it never has to report a problem. Owned by one thread.
 */
final class RecordBatch {

    /** A method handle has a limited number of parameters. */
    private static final int MAX_FIELDS = 64;

    private static final byte PASSES = 1;
    private static final byte FAILS = 2;

    /**
     * Calls the constructor of a class with the current row. The JVM compiles a handle that is called often as one
     * unit.
     */
    private static final ClassValue<MethodHandle> CONSTRUCTORS = new ClassValue<>() {
        @Override
        protected MethodHandle computeValue(Class<?> record) {
            try {
                return constructor(record);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot call the constructor of " + record, e);
            }
        }
    };

    private final Field[] fields;
    private final @Nullable MethodHandle constructor;

    /** The selected rows, in order. */
    private final int[] selected;

    private final boolean[] isBad;
    private int count;
    private int current;

    RecordBatch(Scan scan, @Nullable FieldAssembler[] assemblers, int capacity) {
        this.selected = new int[capacity];
        this.isBad = new boolean[capacity];
        this.fields = new Field[assemblers.length];
        Class<?> record = scan.shape().constructor() instanceof Shape.Constructor known ? known.record() : null;
        boolean builds = record != null && fields.length > 0 && fields.length <= MAX_FIELDS;
        for (int i = 0; i < fields.length; i++) {
            int index = i;
            Shape shape = scan.shape().fields().get(i).shape();
            List<ColumnFilter> filters = scan.options().filters().stream()
                    .filter(each -> each.field() == index)
                    .toList();
            FieldAssembler assembler = assemblers[i];
            // The reader of the table compares a column with its directory, so no row may be dropped before that.
            boolean isSingle = assembler != null
                    && shape.content() instanceof Shape.Scalar
                    && !scan.constants().containsKey(i);
            fields[i] = new Field(
                    assembler != null && isSingle ? assembler.cursors().get(0) : null, shape, filters);
            if (assembler == null) {
                Object constant = scan.constants().getOrDefault(i, Optional.empty());
                builds &= filters.stream().allMatch(filter -> filter.accepts(constant));
                Arrays.fill(fields[i].objects, constant);
                Arrays.fill(fields[i].words, word(constant));
            } else {
                // Each row gets its own copy of an array, so a batch of them could be far larger than its pages.
                builds &= isSingle && !shape.content().typeName().equals("byte[]");
            }
        }
        this.constructor = record != null && builds ? CONSTRUCTORS.get(record) : null;
        RecordComponent[] components = record != null && builds ? record.getRecordComponents() : new RecordComponent[0];
        for (int i = 0; i < components.length; i++) {
            fields[i].type = components[i].getType();
            if (fields[i].type != Optional.class && fields[i].objects[0] instanceof Optional<?> constant) {
                Arrays.fill(fields[i].objects, constant.orElse(null));
            }
        }
    }

    /** Forgets what is known about the dictionaries of the previous row group. */
    void startGroup() {
        Stream.of(fields).forEach(field -> field.answers = new byte[0]);
    }

    /** Processes the batch that the cursors have loaded, and returns the number of selected rows. */
    int select(int rows) {
        Arrays.setAll(selected, row -> row);
        Arrays.fill(isBad, false);
        count = rows;
        for (Field field : fields) {
            if (field.cursor != null && !field.filters.isEmpty()) {
                field.filter(field.cursor);
            }
        }
        for (Field field : fields) {
            if (field.cursor != null && constructor != null) {
                field.convert(field.cursor);
            }
        }
        return count;
    }

    /** Moves to one of the selected rows, and returns its index in the batch. */
    int moveTo(int selection) {
        current = selected[selection];
        return current;
    }

    /** Returns the record of the current row, or null if the row has to be read value by value. */
    @Nullable
    Object record() {
        try {
            return constructor == null || isBad[current] ? null : (Object) constructor.invokeExact(this);
        } catch (Throwable refused) {
            return null; // The constructor is called again, and its failure is then reported.
        }
    }

    private static MethodHandle constructor(Class<?> record) throws ReflectiveOperationException {
        Class<?>[] types = Stream.of(record.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        Constructor<?> canonical = record.getDeclaredConstructor(types);
        canonical.setAccessible(true);
        MethodHandles.Lookup lookup = MethodHandles.lookup();
        MethodHandle[] getters = new MethodHandle[types.length];
        for (int i = 0; i < types.length; i++) {
            Class<?> given = !types[i].isPrimitive()
                    ? Object.class
                    : types[i] == double.class || types[i] == float.class ? double.class : long.class;
            MethodHandle getter = lookup.findVirtual(
                    RecordBatch.class,
                    "get" + (given == long.class ? "Long" : given == double.class ? "Double" : "Object"),
                    MethodType.methodType(given, int.class));
            getters[i] = MethodHandles.explicitCastArguments(
                    MethodHandles.insertArguments(getter, 1, i), MethodType.methodType(types[i], RecordBatch.class));
        }
        MethodHandle all = MethodHandles.filterArguments(lookup.unreflectConstructor(canonical), 0, getters);
        return MethodHandles.permuteArguments(
                        all, MethodType.methodType(record, RecordBatch.class), new int[types.length])
                .asType(MethodType.methodType(Object.class, RecordBatch.class));
    }

    long getLong(int field) {
        return fields[field].words[current];
    }

    double getDouble(int field) {
        return Double.longBitsToDouble(getLong(field));
    }

    @Nullable
    Object getObject(int field) {
        return fields[field].objects[current];
    }

    /** Returns the word for the value of a primitive component. */
    private static long word(Object value) {
        if (value instanceof Double || value instanceof Float) {
            return Double.doubleToRawLongBits(((Number) value).doubleValue());
        }
        return value instanceof Number number ? number.longValue() : value.equals(true) ? 1 : 0;
    }

    /** The values of one component, by their row. */
    private final class Field {

        /** Null unless the values are single, and come only from the file. */
        private final @Nullable ColumnCursor cursor;

        private final boolean isOptional;
        private final List<ColumnFilter> filters;
        private final long[] words = new long[selected.length];
        private final @Nullable Object[] objects = new Object[selected.length];
        private Class<?> type = Object.class;

        /** The result of the filters for each entry of the dictionary, or 0 if it is not known yet. */
        private byte[] answers = {};

        Field(@Nullable ColumnCursor cursor, Shape shape, List<ColumnFilter> filters) {
            this.cursor = cursor;
            this.isOptional = shape.isOptional();
            this.filters = filters;
        }

        /** Drops the rows whose value fails a filter. A bad value stays, so that it is reported. */
        void filter(ColumnCursor from) {
            boolean usesDictionary = from.dictionarySize() > 0;
            if (answers.length < from.dictionarySize()) {
                answers = new byte[from.dictionarySize()];
            }
            int kept = 0;
            for (int i = 0; i < count; i++) {
                int row = selected[i];
                selected[kept] = row;
                if (!from.hasValue(row)) {
                    kept += isOptional ? 0 : 1;
                } else if (usesDictionary) {
                    if (answers[from.index(row)] == 0) {
                        answers[from.index(row)] = passes(from.value(row)) ? PASSES : FAILS;
                    }
                    kept += answers[from.index(row)] & PASSES;
                } else {
                    kept += passes(from.value(row)) ? 1 : 0;
                }
            }
            count = kept;
        }

        private boolean passes(Object value) {
            for (int i = 0; value != RowReader.INVALID && i < filters.size(); i++) {
                if (!filters.get(i).accepts(value)) {
                    return false;
                }
            }
            return true;
        }

        void convert(ColumnCursor from) {
            Type stored = from.column().element().getType();
            boolean isWhole = stored == Type.INT32 || stored == Type.INT64;
            boolean hasSameBits = isWhole
                    ? type == long.class || type == int.class
                    : stored == Type.DOUBLE ? type == double.class : type == boolean.class && stored == Type.BOOLEAN;
            if (hasSameBits && from.column().isPlain()) {
                copyWords(from, type == int.class ? Integer.SIZE : 0);
            } else {
                convertValues(from);
            }
        }

        private void copyWords(ColumnCursor from, int unusedBits) {
            for (int i = 0; i < count; i++) {
                int row = selected[i];
                long word = from.hasValue(row) ? from.word(row) : 0;
                words[row] = word;
                if (!from.hasValue(row) || word << unusedBits >> unusedBits != word) {
                    isBad[row] = true;
                }
            }
        }

        private void convertValues(ColumnCursor from) {
            if (count < selected.length) {
                Arrays.fill(objects, RowReader.INVALID); // Large values of earlier batches must not accumulate.
            }
            for (int i = 0; i < count; i++) {
                int row = selected[i];
                Object value = from.hasValue(row) ? from.value(row) : isOptional ? null : RowReader.INVALID;
                if (value == RowReader.INVALID) {
                    isBad[row] = true;
                } else if (type == Optional.class) {
                    objects[row] = Optional.ofNullable(value);
                } else if (value != null && type.isPrimitive()) {
                    words[row] = word(value);
                } else {
                    objects[row] = value;
                }
            }
        }
    }
}
