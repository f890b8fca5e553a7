package dev.jangada.tables.model;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.common.type.RecordBatch;
import java.io.Closeable;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows that start in one range of a file. A bad value does not stop the reader: it is recorded as the row's
 * {@linkplain #takeProblem problem}, and the rest of the row is consumed. Owned by one thread.
 */
public abstract class RowReader implements Closeable {

    /** Stands for a value in a row that has a problem. It never reaches a constructor. */
    public static final Object INVALID = new Object();

    private @Nullable RowProblem problem;

    /**
     * The record of the current row, if the reader has created it instead of setting the values. It satisfies the
     * filters.
     */
    protected @Nullable Object record;

    /** The number of rows that the reader has left out because they fail a filter. */
    protected long droppedRows;

    /** Whether another reader lists the bad rows. No batch may then pass one on, even if its bad value is unused. */
    protected boolean dropsBadRows;

    /**
     * Reads the next row into the fields that the file has columns for.
     *
     * @return false if the range has no more rows
     * @throws FormatException if the file is corrupt
     */
    public abstract boolean next(Object[] values) throws IOException;

    /** Implements {@link RecordBatch.Source#nextBatch()}. The records of a batch satisfy the filters. */
    public @Nullable RecordBatch nextBatch() throws IOException {
        return null;
    }

    /** Reads the fields that {@link #next} has left out because they {@linkplain Scan#isLate are late}. */
    public void readLateFields(Object[] values) throws IOException {}

    /**
     * Returns whether the filters may exclude the current row despite its problem. Its bad fields must be
     * {@link #INVALID}.
     */
    public boolean isWellFormed() {
        return false;
    }

    /** Implements {@link TableReader#hasRest()}. */
    public boolean hasRest() {
        return false;
    }

    /** Implements {@link ReadFormat.Reader#offset()}. */
    public abstract long offset();

    /** Implements {@link ReadFormat.Reader#position()}. */
    public String position() {
        return "byte offset " + offset();
    }

    /** Implements {@link ReadFormat.Reader#bytesRead()}. */
    public abstract long bytesRead();

    /** Returns the current row as it is stored, or an empty string if the format is not text. */
    public String text() {
        return "";
    }

    @Override
    public void close() throws IOException {}

    /** Returns and clears the first problem of the current row. */
    public final @Nullable RowProblem takeProblem() {
        RowProblem first = problem;
        problem = null;
        return first;
    }

    /** Records a problem of the current row, and returns {@link #INVALID}. */
    public final Object reject(String description) {
        return reject(RowProblem.of(description));
    }

    /** Records a problem of the current row, and returns {@link #INVALID}. */
    public final Object reject(RowProblem reason) {
        if (problem == null) {
            problem = reason;
        }
        return INVALID;
    }

    /** Records a problem of the row as a whole. It replaces problems of single values, which it may have caused. */
    public final void replaceProblem(RowProblem reason) {
        problem = reason;
    }

    /** Records a value that cannot be converted. The message of {@code cause} has no subject. */
    public final Object reject(String column, Object value, RuntimeException cause) {
        String reason = cause instanceof IllegalArgumentException ? cause.getMessage() : "is out of range";
        String description = "column " + PrintableText.quoted(column) + " " + reason + ": " + TextValues.quote(value);
        return reject(new RowProblem(RowProblem.Kind.VALUE, description, "", column));
    }

    /** Returns a value in the form that a shape has: wrapped in an {@code Optional}, or checked not to be null. */
    public final Object store(Shape shape, String column, @Nullable Object value) {
        if (shape.isOptional()) {
            return Optional.ofNullable(value);
        }
        return value != null ? value : reject(RowProblem.missing(column));
    }

    /** Creates a record, unless the row has a problem. An exception from the constructor is a problem too. */
    public final Object construct(Shape.Struct shape, Object[] values) {
        try {
            return problem == null ? shape.constructor().apply(values) : INVALID;
        } catch (RuntimeException e) {
            return reject("the constructor of " + shape.typeName() + " refused the row: " + e);
        }
    }

    /** Adds an entry to a map that is being read. */
    public final void put(Map<Object, Object> map, String column, Object key, Object value) {
        if (map.put(key, value) != null) {
            reject(column, key, new IllegalArgumentException("has a key twice"));
        }
    }

    /** Returns the values of a record whose columns are all missing. */
    public static Object[] missingValues(Shape.Struct shape) {
        Object[] values = new Object[shape.fields().size()];
        Arrays.fill(values, Optional.empty());
        return values;
    }
}
