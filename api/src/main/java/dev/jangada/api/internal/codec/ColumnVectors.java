package dev.jangada.api.internal.codec;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The components of a batch of records, one array for each. Owned by one thread.
 *
 * <p>A primitive component is a word: a whole number with its sign, 0 or 1 for a {@code boolean}, and the bits of a
 * {@code double} for a floating-point number. Any other component is the object itself, or null.
 */
public final class ColumnVectors {
    private final long[][] words;
    private final @Nullable Object[][] objects;
    private final Class<?>[] types;
    private final Class<?> record;

    /** Creates vectors for a record class that {@link #supports} accepts. */
    public ColumnVectors(Class<?> record, int capacity) {
        this.record = record;
        this.types = RecordAccess.componentTypes(record);
        this.words = new long[types.length][];
        this.objects = new Object[types.length][];
        for (int column = 0; column < types.length; column++) {
            words[column] = new long[types[column].isPrimitive() ? capacity : 0];
            objects[column] = new Object[types[column].isPrimitive() ? 0 : capacity];
        }
    }

    /** Returns whether code can be generated for a class. A method handle has a limited number of parameters. */
    public static boolean supports(Class<?> record) {
        return record.isRecord() && record.getRecordComponents().length <= RecordAccess.MAX_COLUMNS;
    }

    /** Returns the code that creates a record. It takes these vectors, null and the row. */
    public GeneratedCode constructor() {
        return RecordAccess.FROM_COLUMNS.get(record);
    }

    /** Returns the code that stores the components of a record. It takes these vectors, the record and the row. */
    public GeneratedCode splitter() {
        return RecordAccess.TO_COLUMNS.get(record);
    }

    /** Returns the declared class of a component. */
    public Class<?> type(int column) {
        return types[column];
    }

    /** Returns the vector of a primitive component. */
    public long[] words(int column) {
        return words[column];
    }

    /** Returns the vector of any other component. */
    public @Nullable Object[] objects(int column) {
        return objects[column];
    }

    /** Stores a boxed value, or null for a missing one. It is wrapped if the component is an {@code Optional}. */
    public void set(int column, int row, @Nullable Object value) {
        if (!types[column].isPrimitive()) {
            objects[column][row] = types[column] == Optional.class ? Optional.ofNullable(value) : value;
        } else if (value instanceof Double || value instanceof Float) {
            setDouble(column, ((Number) value).doubleValue(), row);
        } else {
            words[column][row] =
                    value instanceof Number number ? number.longValue() : Boolean.TRUE.equals(value) ? 1 : 0;
        }
    }

    long getLong(int column, int row) {
        return words[column][row];
    }

    double getDouble(int column, int row) {
        return Double.longBitsToDouble(words[column][row]);
    }

    @Nullable
    Object getObject(int column, int row) {
        return objects[column][row];
    }

    void setLong(int column, long value, int row) {
        words[column][row] = value;
    }

    void setDouble(int column, double value, int row) {
        words[column][row] = Double.doubleToRawLongBits(value);
    }

    void setObject(int column, @Nullable Object value, int row) {
        objects[column][row] = value;
    }
}
