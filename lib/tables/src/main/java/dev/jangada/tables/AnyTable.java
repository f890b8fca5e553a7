package dev.jangada.tables;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.tables.csv.CsvDialect;
import dev.jangada.tables.detect.DetectedFormat;

/**
 * Reads each file in the format that it has. Parquet and Avro are recognized by their first bytes. Text must end with
 * {@code .csv}, {@code .tsv}, {@code .json}, {@code .jsonl} or {@code .ndjson}, and may be compressed. Any other file
 * fails the job.
 *
 * <pre>{@code
 * DataSet<Visit> visits = job.read(AnyTable.of(Visit.class));
 * }</pre>
 *
 * @param <R> {@link Row} or the record class
 */
public final class AnyTable<R> extends TableFormat<R, AnyTable<R>> {

    private AnyTable(Class<R> record, TableSource source) {
        super(record, source);
    }

    /**
     * Returns the format that reads each file in its own format as records of a class.
     *
     * @param <R> the record class
     * @param record the record class
     * @return the format with its default options
     * @throws JobDefinitionException if a component has an unsupported type
     */
    public static <R> AnyTable<R> of(Class<R> record) {
        return new AnyTable<>(record, TableSource.of(new DetectedFormat(CsvDialect.DEFAULT), record));
    }

    /** {@return the format that reads all columns as {@link Row}s} */
    public static AnyTable<Row> rows() {
        return new AnyTable<>(Row.class, TableSource.of(new DetectedFormat(CsvDialect.DEFAULT), RowScanner.ROWS));
    }

    @Override
    AnyTable<R> with(TableSource other) {
        return new AnyTable<>(record, other);
    }
}
