package dev.jangada.tables;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.tables.csv.CsvDialect;
import dev.jangada.tables.csv.CsvRowWriter;
import dev.jangada.tables.model.Shape;
import java.nio.charset.Charset;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Reads and writes comma-separated values (RFC 4180). By default a file is UTF-8 and has a header.
 *
 * <pre>{@code
 * job.read(Csv.of(Visit.class).separator(';').nulls("NA")).write(Csv.output());
 * }</pre>
 *
 * <p>Lines end with LF or CRLF. A quoted field may contain line breaks, and several tasks can still share the file. An empty
 * field is a missing value, except that a {@code String} that is not optional reads it as the empty text. Blank lines are
 * skipped, unless the file has only one column.
 *
 * @param <R> the record class, whose components are single values
 */
public final class Csv<R extends Record> extends TableFormat<R, Csv<R>> {

    private static final int MAX_RECORD_LIMIT = 256 << 20;

    private Csv(Class<R> record, TableSource source) {
        super(record, source);
    }

    /**
     * Returns the format that reads CSV files as records of a class.
     *
     * @param <R> the record class
     * @param record the record class
     * @return the format with its default options
     * @throws JobDefinitionException if a component has an unsupported type
     */
    public static <R extends Record> Csv<R> of(Class<R> record) {
        TableSource source = TableSource.of(CsvDialect.DEFAULT, record);
        CsvRowWriter.check(source.shape());
        return new Csv<>(record, source);
    }

    /**
     * Returns the output that writes CSV files. Each has a header.
     *
     * @return the output
     */
    public static TableOutput output() {
        return output(',');
    }

    /**
     * Returns the output that writes CSV files with another separator.
     *
     * @param separator an ASCII character; with a tab, the files end with {@code .tsv}
     * @return the output
     * @throws JobDefinitionException if the character is a quote or a line break, or is not ASCII
     */
    public static TableOutput output(char separator) {
        return TableOutput.of(
                TableOutput.Kind.CSV,
                CsvDialect.DEFAULT.withSeparator(separator).separator());
    }

    @Override
    Csv<R> with(TableSource other) {
        return new Csv<>(record, other);
    }

    private Csv<R> change(UnaryOperator<CsvDialect> change) {
        return with(source.with(change.apply((CsvDialect) source.format())));
    }

    /**
     * Sets the character between fields.
     *
     * @param separator an ASCII character such as {@code ';'} or {@code '\t'}
     * @return the changed format
     * @throws JobDefinitionException if the character is a quote or a line break, or is not ASCII
     */
    public Csv<R> separator(char separator) {
        return change(dialect -> dialect.withSeparator(separator));
    }

    /**
     * Reads files without a header.
     *
     * @param names the names of all columns in order; with none, the columns are the components of the record
     * @return the changed format
     */
    public Csv<R> columns(String... names) {
        return change(dialect -> dialect.withColumns(
                names.length > 0
                        ? List.of(names)
                        : source.shape().fields().stream()
                                .map(Shape.Field::column)
                                .toList()));
    }

    /**
     * Sets further texts that stand for a missing value. In quotes, such a text is an ordinary {@code String}.
     *
     * @param texts texts such as {@code NA} or {@code \N}
     * @return the changed format
     */
    public Csv<R> nulls(String... texts) {
        return change(dialect -> dialect.withNulls(List.of(texts)));
    }

    /**
     * Reads {@code \"} and {@code \\} in a quoted field as a quote and a backslash. Spark writes this by default.
     *
     * @return the changed format
     */
    public Csv<R> backslashEscapes() {
        return change(CsvDialect::withBackslashEscapes);
    }

    /**
     * Reads {@code byte[]} components from Base64, which {@link #output()} writes. Without this option they are refused,
     * because a field such as {@code abcd} could also be hexadecimal or plain text.
     *
     * @return the changed format
     */
    public Csv<R> base64() {
        return change(CsvDialect::withBase64);
    }

    /**
     * Sets the encoding of the files. A file in UTF-16 with a byte order mark needs no option.
     *
     * @param charset an encoding with one byte for each character, such as windows-1252
     * @return the changed format
     * @throws JobDefinitionException if the encoding is not supported
     */
    public Csv<R> charset(Charset charset) {
        return change(dialect -> dialect.withCharset(charset));
    }

    /**
     * Sets the limit on the length of a row, which is 1 MiB by default. It keeps a quote that is never closed from consuming
     * the file. Each task may read this many bytes more to find its first row.
     *
     * @param bytes the limit, from 1 to 256 MiB
     * @return the changed format
     * @throws JobDefinitionException if the limit is out of range
     */
    public Csv<R> maxRecordBytes(int bytes) {
        if (bytes < 1 || bytes > MAX_RECORD_LIMIT) {
            throw new JobDefinitionException(
                    "maxRecordBytes(" + bytes + "): the limit must be from 1 to " + MAX_RECORD_LIMIT);
        }
        return change(dialect -> dialect.withMaxRecordBytes(bytes));
    }
}
