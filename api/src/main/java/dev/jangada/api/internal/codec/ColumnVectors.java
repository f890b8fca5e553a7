package dev.jangada.api.internal.codec;

import dev.jangada.api.text.ByteSink;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The components of a batch of records, one array for each. Owned by one thread.
 *
 * <p>A primitive component is a word: a whole number with its sign, 0 or 1 for a {@code boolean}, and the bits of a
 * {@code double} for a floating-point number. Any other component is the object itself, or null. A {@code String} may
 * also be held as a <i>span</i>: the offset and the length of its UTF-8 in the reader's page.
 */
public final class ColumnVectors {
    /** The span of null. */
    public static final long NO_TEXT = -1;

    private final long[][] spans;
    private final byte[] @Nullable [] pages;
    private final long[][] words;
    private final @Nullable Object[][] objects;
    private final Class<?>[] types;
    private final Class<?> record;

    /** Creates vectors for a record class that {@link #supports} accepts. */
    public ColumnVectors(Class<?> record, int capacity) {
        this.record = record;
        this.types = RecordAccess.componentTypes(record);
        this.spans = new long[types.length][];
        this.pages = new byte[types.length][];
        this.words = new long[types.length][];
        this.objects = new Object[types.length][];
        for (int column = 0; column < types.length; column++) {
            spans[column] = new long[0];
            words[column] = new long[types[column].isPrimitive() ? capacity : 0];
            objects[column] = new Object[types[column].isPrimitive() ? 0 : capacity];
        }
    }

    /** Returns whether code can be generated for a class. A method handle has a limited number of parameters. */
    public static boolean supports(Class<?> record) {
        return record.isRecord() && record.getRecordComponents().length <= RecordAccess.MAX_COLUMNS;
    }

    /** Returns the class of the records. */
    public Class<?> record() {
        return record;
    }

    /** Returns the number of components. */
    public int columns() {
        return types.length;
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

    /** Returns the vector for the spans of a {@code String}. Each has the offset in its upper half. */
    public long[] spans(int column) {
        if (spans[column].length == 0) {
            spans[column] = new long[objects[column].length];
        }
        return spans[column];
    }

    /** Appends the UTF-8 of a {@code String}, from its span if it has one. Returns false if it is null. */
    public boolean writeText(int column, int row, ByteSink out) {
        byte[] page = pages[column];
        if (page == null) {
            String text = (String) objects[column][row];
            if (text != null) {
                out.writeUtf8(text);
            }
            return text != null;
        }
        long span = spans[column][row];
        if (span != NO_TEXT) {
            out.write(page, (int) (span >>> Integer.SIZE), (int) span);
        }
        return span != NO_TEXT;
    }

    /** Sets the array that the spans of a component point into. Null says that it has no spans. */
    public void setPage(int column, byte @Nullable [] page) {
        pages[column] = page;
    }

    /** Returns a value as the accessor would, but boxed. */
    public @Nullable Object get(int column, int row) {
        Class<?> type = types[column];
        if (!type.isPrimitive()) {
            return objects[column][row];
        }
        long word = words[column][row];
        if (type == double.class) {
            return Double.longBitsToDouble(word);
        } else if (type == long.class) {
            return word;
        } else if (type == int.class) {
            return (int) word;
        }
        return rareBox(type, word);
    }

    private static Object rareBox(Class<?> type, long word) {
        return switch (type.getName()) {
            case "float" -> (Object) (float) Double.longBitsToDouble(word);
            case "short" -> (Object) (short) word;
            case "byte" -> (Object) (byte) word;
            case "char" -> (Object) (char) word;
            default -> (Object) (word != 0);
        };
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
