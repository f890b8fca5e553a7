package dev.jangada.tables;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.tables.csv.CsvDialect;
import dev.jangada.tables.csv.CsvRowWriter;
import dev.jangada.tables.csv.CsvSniffer;
import dev.jangada.tables.describe.TableOption;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TimePattern;
import java.nio.charset.Charset;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Reads and writes comma-separated values (RFC 4180). By default a file is UTF-8. Its separator, quotes, titles and
 * header are found in its first lines, and a file with several readings is refused. Each option replaces one guess.
 *
 * <pre>{@code
 * job.read(Csv.of(Visit.class).separator(';').nulls("NA")).write(Csv.output());
 * }</pre>
 *
 * <p>Lines end with LF or CRLF, or with CR if the first one does. A quoted field may contain line breaks, and several
 * tasks can still share the file. An empty field is a missing value, which only a {@code @NonNull String} reads as
 * the empty text. Empty rows are skipped, except in the output of a job.
 *
 * <p>Among numbers and dates, a common marker such as {@code NA} is a missing value too. Their notation, such as {@code
 * 1.200,50} or {@code 31/01/2026}, is found in the first rows, and the job fails if those allow several.
 *
 * <p>A column without a name is named by its position, from {@code column0}. Columns with the same name {@code a} are
 * named {@code a_1}, {@code a_2} and so on.
 *
 * @param <R> {@link Row} or the record class, whose components are single values
 */
public final class Csv<R> extends TableFormat<R, Csv<R>> {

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
    public static <R> Csv<R> of(Class<R> record) {
        TableSource source = TableSource.of(CsvDialect.DEFAULT, record);
        CsvRowWriter.check(source.shape());
        return new Csv<>(record, source);
    }

    /** {@return the format that reads all columns as {@link Row}s} */
    public static Csv<Row> rows() {
        return new Csv<>(Row.class, TableSource.of(CsvDialect.DEFAULT, RowScanner.ROWS));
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
     * @param separator an ASCII character; with a tab, the files end with {@code .tsv.csv}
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
        return with(source.with(source.table().with(change.apply(source.table().csv()))));
    }

    private Csv<R> set(TableOption option, Object value) {
        return with(source.with(source.table().with(option, value.toString())));
    }

    /** Keeps a survey from guessing an option. */
    private Csv<R> deciding(CsvSniffer.Choice choice) {
        return with(source.with(source.table().deciding(choice, true)));
    }

    /**
     * Sets the character between fields.
     *
     * @param separator an ASCII character such as {@code ';'} or {@code '\t'}
     * @return the changed format
     * @throws JobDefinitionException if the character is a quote or a line break, or is not ASCII
     */
    public Csv<R> separator(char separator) {
        return change(dialect -> dialect.withSeparator(separator)).deciding(CsvSniffer.Choice.SEPARATOR);
    }

    /**
     * Reads files without a header.
     *
     * @param names the names of all columns in order; with none, the columns are the components of the record
     * @return the changed format
     */
    public Csv<R> columns(String... names) {
        if (names.length == 0 && RowScanner.isRows(source.shape())) {
            throw new JobDefinitionException("columns() needs the names of all columns to read rows");
        }
        return change(dialect -> dialect.withColumns(
                        names.length > 0
                                ? List.of(names)
                                : source.shape().fields().stream()
                                        .map(Shape.Field::column)
                                        .toList()))
                .deciding(CsvSniffer.Choice.HEADER);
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
     * Sets the texts that stand for a missing value in one column. There they replace those of {@link #nulls}.
     *
     * @param column the name of a column or of a component; the job fails if there is none
     * @param texts texts such as {@code NA}; with none, only the empty field is missing
     * @return the changed format
     */
    public Csv<R> nullsIn(String column, String... texts) {
        return change(dialect -> dialect.with(dialect.notation().withNullsIn(column, List.of(texts))));
    }

    /**
     * Sets the pattern of the dates or times in one column. Names of months and days are English. A value is bad if it
     * does not exist, or if it has a part that the component cannot hold, such as a time zone.
     *
     * @param column the name of a column or of a component; the job fails if there is none
     * @param pattern a pattern of {@link java.time.format.DateTimeFormatter}, such as {@code M/d/yyyy}
     * @return the changed format
     * @throws JobDefinitionException if the pattern is invalid
     */
    public Csv<R> pattern(String column, String pattern) {
        return change(dialect -> dialect.with(dialect.notation().withPattern(column, new TimePattern(pattern))));
    }

    /**
     * Says that numbers have a decimal comma, so that {@code 1,200} is 1.2 and {@code 1.200} is 1200. A file needs this
     * only if its first rows do not show it.
     *
     * @param columns the names of columns or of components; with none, the option applies to all numbers
     * @return the changed format
     */
    public Csv<R> decimalComma(String... columns) {
        return change(dialect -> dialect.with(dialect.notation().withDecimalSeparator(',', List.of(columns))));
    }

    /**
     * Says that numbers have a decimal point, so that {@code 1.200} is 1.2 and {@code 1,200} is 1200. A file needs this
     * only if its first rows do not show it.
     *
     * @param columns the names of columns or of components; with none, the option applies to all numbers
     * @return the changed format
     */
    public Csv<R> decimalPoint(String... columns) {
        return change(dialect -> dialect.with(dialect.notation().withDecimalSeparator('.', List.of(columns))));
    }

    /**
     * Reads {@code \"} and {@code \\} in a quoted field as a quote and a backslash. Spark writes this by default.
     *
     * @return the changed format
     */
    public Csv<R> backslashEscapes() {
        return set(TableOption.BACKSLASH_ESCAPES, true);
    }

    /**
     * Reads quotes as ordinary characters. Many files with tabs never quote a field.
     *
     * @return the changed format
     */
    public Csv<R> noQuotes() {
        return set(TableOption.NO_QUOTES, true);
    }

    /**
     * Reads quotes as RFC 4180 defines them, even if the file has another reading.
     *
     * @return the changed format
     */
    public Csv<R> doubledQuotes() {
        return change(dialect -> dialect.with(CsvDialect.Quoting.DOUBLED)).deciding(CsvSniffer.Choice.QUOTING);
    }

    /**
     * Reads the first row as a header, even if it looks like a row. With {@link #columns}, it is replaced.
     *
     * @return the changed format
     */
    public Csv<R> header() {
        return set(TableOption.HEADER, true);
    }

    /**
     * Sets whether the spaces around a field are removed. By default they are if a space follows each separator.
     *
     * @param trims whether to remove them; spaces in quotes always stay
     * @return the changed format
     */
    public Csv<R> trimSpaces(boolean trims) {
        return set(TableOption.TRIM_SPACES, trims);
    }

    /**
     * Reads a row of empty fields as a row of missing values. In a file with one column, that is a blank line.
     *
     * @return the changed format
     */
    public Csv<R> keepEmptyRows() {
        return set(TableOption.EMPTY_ROWS, "keep");
    }

    /**
     * Skips the last row of a file if it has the totals of the others. By default it is a bad row.
     *
     * @return the changed format
     */
    public Csv<R> skipTotalRow() {
        return set(TableOption.TOTAL_ROW, "skip");
    }

    /**
     * Reads a last row that has the totals of the others like any other row. By default it is a bad row.
     *
     * @return the changed format
     */
    public Csv<R> keepTotalRow() {
        return set(TableOption.TOTAL_ROW, "keep");
    }

    /**
     * Skips lines at the start of each file, before the header. Blank lines count, and quotes have no meaning in them.
     *
     * @param count the number of lines
     * @return the changed format
     * @throws JobDefinitionException if the number is negative
     */
    public Csv<R> skipLines(int count) {
        return change(dialect -> dialect.withSkippedLines(count)).deciding(CsvSniffer.Choice.PREAMBLE);
    }

    /**
     * Skips each line that starts with a character, unless the line continues a quoted field.
     *
     * @param start an ASCII character such as {@code '#'}
     * @return the changed format
     * @throws JobDefinitionException if the character is a quote, a line break or the separator, or is not ASCII
     */
    public Csv<R> comments(char start) {
        return change(dialect -> dialect.withComments(start)).deciding(CsvSniffer.Choice.PREAMBLE);
    }

    /**
     * Lets a row lack its last fields, which then count as empty, or end with further empty fields. By default such a
     * row is bad, because it may be truncated.
     *
     * @return the changed format
     */
    public Csv<R> allowRaggedRows() {
        return change(CsvDialect::withRaggedRows);
    }

    /**
     * Skips rows that repeat the header, as in files that were concatenated. By default they are bad rows if all
     * columns are text, and are skipped otherwise.
     *
     * @return the changed format
     */
    public Csv<R> skipRepeatedHeaders() {
        return change(dialect -> dialect.with(CsvDialect.Repeats.SKIP));
    }

    /**
     * Reads a row whose values are the names of the columns like any other row.
     *
     * @return the changed format
     */
    public Csv<R> keepRepeatedHeaders() {
        return change(dialect -> dialect.with(CsvDialect.Repeats.KEEP));
    }

    /**
     * Reads {@code byte[]} components from Base64, which {@link #output()} writes. Without this option they are
     * refused, because a field such as {@code abcd} could also be hexadecimal or plain text.
     *
     * @return the changed format
     */
    public Csv<R> base64() {
        return change(dialect -> dialect.with(dialect.notation().withBase64()));
    }

    /**
     * Sets the encoding of the files. A file in UTF-16 with a byte order mark needs no option.
     *
     * @param charset an encoding with one byte for each character, such as windows-1252, or one of GBK, GB18030, Big5,
     *     Shift_JIS, EUC-JP and EUC-KR
     * @return the changed format
     * @throws JobDefinitionException if the encoding is not supported
     */
    public Csv<R> encoding(Charset charset) {
        return change(dialect -> dialect.withCharset(charset));
    }

    /**
     * Sets the limit on the length of a row, which is 1 MiB by default. It keeps a quote that is never closed from
     * consuming the file. Each task may read this many bytes more to find its first row.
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
