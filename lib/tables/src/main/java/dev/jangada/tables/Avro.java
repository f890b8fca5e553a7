package dev.jangada.tables;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.tables.avro.AvroFormat;

/**
 * Reads and writes Apache Avro object container files.
 *
 * <pre>{@code
 * job.read(Avro.of(Event.class)).write(Avro.output());
 * }</pre>
 *
 * <p>Files are written with Snappy, which has checksums in Avro, and times are written in microseconds. A union with
 * null is read as an {@code Optional}. Default values and aliases in a schema are not used.
 *
 * @param <R> {@link Row} or the record class
 */
public final class Avro<R> extends TableFormat<R, Avro<R>> {

    private Avro(Class<R> record, TableSource source) {
        super(record, source);
    }

    /**
     * Returns the format that reads Avro files as records of a class.
     *
     * @param <R> the record class
     * @param record the record class
     * @return the format with its default options
     * @throws JobDefinitionException if a component has an unsupported type
     */
    public static <R> Avro<R> of(Class<R> record) {
        return new Avro<>(record, TableSource.of(AvroFormat.INSTANCE, record));
    }

    /** {@return the format that reads all columns as {@link Row}s} */
    public static Avro<Row> rows() {
        return new Avro<>(Row.class, TableSource.of(AvroFormat.INSTANCE, RowScanner.ROWS));
    }

    /**
     * Returns the output that writes Avro files.
     *
     * @return the output
     */
    public static TableOutput output() {
        return TableOutput.of(TableOutput.Kind.AVRO, ',');
    }

    @Override
    Avro<R> with(TableSource other) {
        return new Avro<>(record, other);
    }
}
