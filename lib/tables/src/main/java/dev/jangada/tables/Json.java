package dev.jangada.tables;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.tables.json.JsonFormat;

/**
 * Reads JSON objects as rows, and writes one object on each line.
 *
 * <pre>{@code
 * job.read(Json.of(Event.class)).write(Json.output());
 * }</pre>
 *
 * <p>An object is read as a record or a {@code Map}, and an array as a {@code List}. A member that is null or absent is
 * a missing value. Dates and times are ISO 8601 strings, and a {@code byte[]} is a Base64 string. A
 * {@link dev.jangada.api.type.JsonValue} takes any value.
 *
 * <p>A file may have one object on each line, an array of objects, or objects that are indented or follow each other
 * directly. Only a file with one object on each line is shared by several tasks.
 *
 * @param <R> {@link Row} or the record class
 */
public final class Json<R> extends TableFormat<R, Json<R>> {

    private Json(Class<R> record, TableSource source) {
        super(record, source);
    }

    /**
     * Returns the format that reads JSON files as records of a class.
     *
     * @param <R> the record class
     * @param record the record class
     * @return the format with its default options
     * @throws JobDefinitionException if a component has an unsupported type
     */
    public static <R> Json<R> of(Class<R> record) {
        return new Json<>(record, TableSource.of(JsonFormat.INSTANCE, record));
    }

    /** {@return the format that reads all columns as {@link Row}s} */
    public static Json<Row> rows() {
        return new Json<>(Row.class, TableSource.of(JsonFormat.INSTANCE, RowScanner.ROWS));
    }

    /**
     * Returns the output that writes JSON lines files.
     *
     * @return the output
     */
    public static TableOutput output() {
        return TableOutput.of(TableOutput.Kind.JSON_LINES, ',');
    }

    @Override
    Json<R> with(TableSource other) {
        return new Json<>(record, other);
    }
}
