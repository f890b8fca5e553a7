package dev.jangada.tables;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.tables.parquet.ParquetFormat;

/**
 * Reads and writes Apache Parquet files, without Hadoop.
 *
 * <pre>{@code
 * job.read(Parquet.of(Visit.class).where("country", Where.equalTo("BR"))).write(Parquet.output());
 * }</pre>
 *
 * <p>Only the columns of the record are read. Files are written with zstd, page checksums and statistics, and times are
 * written in microseconds. Encryption and the codecs Brotli and LZO are not supported.
 *
 * @param <R> {@link Row} or the record class
 */
public final class Parquet<R> extends TableFormat<R, Parquet<R>> {

    private Parquet(Class<R> record, TableSource source) {
        super(record, source);
    }

    /**
     * Returns the format that reads Parquet files as records of a class.
     *
     * @param <R> the record class
     * @param record the record class
     * @return the format with its default options
     * @throws JobDefinitionException if a component has an unsupported type
     */
    public static <R> Parquet<R> of(Class<R> record) {
        return new Parquet<>(record, TableSource.of(ParquetFormat.INSTANCE, record));
    }

    /** {@return the format that reads all columns as {@link Row}s} */
    public static Parquet<Row> rows() {
        return new Parquet<>(Row.class, TableSource.of(ParquetFormat.INSTANCE, RowScanner.ROWS));
    }

    /**
     * Returns the output that writes Parquet files.
     *
     * @return the output
     */
    public static TableOutput output() {
        return TableOutput.of(TableOutput.Kind.PARQUET, ',');
    }

    @Override
    Parquet<R> with(TableSource other) {
        return new Parquet<>(record, other);
    }
}
