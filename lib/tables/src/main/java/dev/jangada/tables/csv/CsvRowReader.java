package dev.jangada.tables.csv;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.common.InputNote;
import dev.jangada.common.type.LateColumns;
import dev.jangada.common.type.RecordBatch;
import dev.jangada.tables.model.ColumnNames;
import dev.jangada.tables.model.RowProblem;
import dev.jangada.tables.model.RowReader;
import dev.jangada.tables.model.Scan;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TextValues;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows of a CSV file that start in a range. Each task reads the header too. Owned by one thread.
 *
 * <p>Most rows are converted in {@linkplain RowBatch batches}, one column after the other. Unusual and bad rows are
 * split and converted one at a time.
 */
final class CsvRowReader extends RowReader implements FieldSplitter.Fields {

    private final RecordScanner scanner;
    private final FieldSplitter splitter;
    private final Header header;
    private final RowFilter filter;
    private final CsvDialect dialect;
    private final Charset charset;
    private final long end;

    /** The converter of each column of the file; null for a column that the record does not have. */
    private final @Nullable ColumnConverter[] targets;

    /** These convert whole batches. The late ones convert only the rows that satisfy the filters. */
    private final ColumnConverter[] converters;

    private final ColumnConverter[] lateConverters;
    private final RowBatch batch;
    private final boolean isUtf8;

    /** Null unless whole batches are converted to vectors. The position of the scanner may then lag behind it. */
    private final @Nullable RecordBatch records;

    /** The next row of the batch. */
    private int batchRow;

    private Object[] values = {};
    private long bytesRead;
    private boolean isInBatch;
    private boolean isWellFormed;

    CsvRowReader(CsvDialect dialect, Scan scan) throws IOException {
        InputRange range = scan.range();
        this.scanner = new RecordScanner(dialect, range);
        this.splitter = new FieldSplitter(dialect);
        this.isUtf8 = dialect.charset().equals(UTF_8);
        this.charset = dialect.charset();
        // A file in UTF-16 is not split, and may be longer in UTF-8 than the range.
        this.end = range.start() == 0 && range.end() >= range.fileLength() ? Long.MAX_VALUE : range.end();
        this.header = Header.read(dialect, scanner, splitter);
        this.filter = new RowFilter(dialect, range, scanner, header.columns().size());
        this.dialect = dialect;
        List<String> columns = header.columns();
        checkOptions(dialect.notation(), scan, columns);
        this.targets = new ColumnConverter[columns.size()];
        this.batch = new RowBatch(dialect, columns.size());
        int[] found = columns.isEmpty() ? new int[0] : match(dialect, scan, columns);
        for (int i = 0; i < found.length; i++) {
            Shape.Field field = scan.shape().fields().get(i);
            if (found[i] != ColumnNames.MISSING) {
                header.checkName(found[i], dialect, range.fileName());
                if (!(field.shape().content() instanceof Shape.Scalar scalar)) {
                    throw scan.mismatch(field.column(), "text", field.shape().content());
                } else if (scalar.kind() == Primitive.BYTES
                        && !dialect.notation().hasBase64()) {
                    throw new FormatException("column " + TextValues.quote(field.column())
                            + " is read as a byte[], but CSV has no standard notation for bytes:"
                            + " call Csv.base64() if it is Base64, or use a Utf8 to get the bytes of the text");
                }
                targets[found[i]] =
                        new ColumnConverter(dialect, scan, found[i], columns.get(found[i]), i, batch.capacity());
            }
        }
        List<ColumnConverter> all = Stream.of(targets).filter(Objects::nonNull).toList();
        all.stream()
                .flatMap(each -> each.notes().stream())
                .limit(InputNote.MAX_NOTES / 2) // The notes about the layout need room too.
                .forEach(note -> note.addTo(range));
        this.converters =
                all.stream().filter(each -> !scan.isLate(each.component())).toArray(ColumnConverter[]::new);
        this.lateConverters =
                all.stream().filter(each -> scan.isLate(each.component())).toArray(ColumnConverter[]::new);
        // The reader of the table applies the filters, and compares a column with its directory.
        boolean isPlain = scan.options().filters().isEmpty()
                && all.stream().noneMatch(each -> scan.constants().containsKey(each.component()));
        this.records = isPlain && !all.isEmpty()
                ? scan.newBatch(IntStream.range(0, batch.capacity()).toArray(), LateColumns.NONE)
                : null;
        scanner.seek(range.start());
    }

    private static int[] match(CsvDialect dialect, Scan scan, List<String> columns) throws FormatException {
        try {
            return scan.match(scan.shape(), columns, "");
        } catch (FormatException e) {
            throw dialect.columns().isEmpty()
                    ? new FormatException(
                            e.getMessage() + ". For another separator, call separator(...);"
                                    + " for a file without a header, call columns(...); for lines before the"
                                    + " header, call skipLines(...)."
                                    + " On the command line, these are --separator, --columns and --skip-lines",
                            e)
                    : e;
        }
    }

    /** Refuses an option for a column that does not exist, because the column that was meant would be misread. */
    private static void checkOptions(Notation notation, Scan scan, List<String> columns) throws FormatException {
        Set<String> unknown = new TreeSet<>(notation.columnNulls().keySet());
        unknown.addAll(notation.patterns().keySet());
        unknown.addAll(notation.decimalSeparators().keySet());
        unknown.remove(Notation.ALL);
        columns.forEach(unknown::remove);
        for (Shape.Field field : scan.shape().fields()) {
            unknown.remove(field.component());
            unknown.remove(field.column());
        }
        if (!unknown.isEmpty() && !columns.isEmpty()) {
            throw scan.failure(
                    "has no column " + TextValues.quote(unknown.iterator().next())
                            + ": correct the name in nullsIn(...), pattern(...), decimalComma(...) or decimalPoint(...)");
        }
    }

    @Override
    public boolean next(Object[] row) throws IOException {
        catchUp();
        record = null;
        while (batchRow < batch.rows() || loadBatch() || filter.next(end)) {
            isInBatch = batchRow < batch.rows();
            isWellFormed = false;
            int index = batchRow;
            if (isInBatch) {
                scanner.moveTo(batch.length(batchRow++));
                bytesRead += scanner.length();
                record = records == null ? null : records.take();
            }
            if (record != null) {
                return true;
            }
            RowProblem doubt = isInBatch ? null : filter.problem();
            if (doubt != null) {
                reject(doubt);
                return true;
            }
            boolean mayRepeat = isInBatch
                    ? header.mayStartWith(batch.bytes(), batch.start(index, 0), batch.end(index, 0))
                    : scanner.syntaxError() == null;
            if (!mayRepeat || !header.isRepeatedBy(scanner.record(), splitter)) {
                return (isInBatch && records == null) ? copy(converters, index, row) : split(row);
            } else if (!header.hasSameOrder(scanner.record(), splitter)) {
                // The rows after it would have their values in the wrong columns, so rejecting this row is not enough.
                throw new FormatException("file " + scanner.fileName() + " has a second header with another order of"
                        + " columns at byte offset " + offset() + ": read the original files instead of their"
                        + " concatenation, or call keepRepeatedHeaders() or add --repeated-headers keep if"
                        + " this is a row");
            } else if (!dialect.skipsRepeats()) {
                reject(new RowProblem(
                        RowProblem.Kind.REPEATED_HEADER,
                        "the row repeats the header",
                        "if files were concatenated, call skipRepeatedHeaders() or add --repeated-headers skip;"
                                + " if it is a row, call keepRepeatedHeaders() or add --repeated-headers keep"));
                return true;
            }
        }
        return false;
    }

    @Override
    public @Nullable RecordBatch nextBatch() {
        catchUp();
        return records != null && (records.hasRows() || loadBatch()) && records.nextGoodRow() >= 0 ? records : null;
    }

    /** Moves the scanner to the last record that was taken from the batch. */
    private void catchUp() {
        if (records != null && records.taken() > batchRow) {
            int last = records.taken() - 1;
            scanner.moveTo(batch.start(last, 0) - batch.start(batchRow, 0));
            bytesRead += scanner.length();
            scanner.moveTo(batch.length(last));
            bytesRead += scanner.length();
            batchRow = last + 1;
        }
    }

    @Override
    public void readLateFields(Object[] row) {
        if (lateConverters.length > 0 && isInBatch) {
            for (ColumnConverter converter : lateConverters) {
                converter.parse(batch, batchRow - 1);
            }
            copy(lateConverters, batchRow - 1, row);
        }
    }

    @Override
    public boolean isWellFormed() {
        return isWellFormed;
    }

    /** Takes the values of a row of the batch, or records its problem. Returns true. */
    private boolean copy(ColumnConverter[] columns, int index, Object[] row) {
        for (ColumnConverter converter : columns) {
            Object value = converter.value(index);
            if (value == INVALID) {
                return split(row);
            }
            row[converter.component()] = value;
        }
        return true;
    }

    private boolean loadBatch() {
        batchRow = 0;
        int rows = isUtf8 ? scanner.fill(batch, end) : 0;
        if (records != null) {
            convert(records, rows);
        } else if (rows > 0) {
            for (ColumnConverter converter : converters) {
                converter.parse(batch);
            }
        }
        return rows > 0;
    }

    private void convert(RecordBatch to, int rows) {
        to.start(rows);
        for (int i = 0; rows > 0 && i < converters.length; i++) {
            converters[i].parse(batch, to);
        }
        for (int row = 0; row < rows; row++) {
            if (header.mayStartWith(batch.bytes(), batch.start(row, 0), batch.end(row, 0))) {
                to.markBad(row);
            }
        }
    }

    /** Converts the scanner's current record, or records its problem. Returns true. */
    private boolean split(Object[] row) {
        values = row;
        String error = scanner.syntaxError();
        if (error != null) {
            reject(error + ": " + TextValues.quote(scanner.record()));
            return true;
        }
        int count = splitter.split(scanner.record(), this);
        isWellFormed = true;
        if (dialect.allowsWidth(count, targets.length)
                && (count <= targets.length
                        || splitter.texts(scanner.record()).stream()
                                .skip(targets.length)
                                .allMatch(String::isBlank))) {
            for (int index = count; index < targets.length; index++) {
                if (wants(index)) {
                    accept(index, Utf8.of(""), false);
                }
            }
        } else if (count != targets.length) {
            isWellFormed = false;
            String description = "the row has " + count + (count == 1 ? " field" : " fields") + " instead of "
                    + targets.length
                    + (targets.length == 1 ? " (is the separator right, or are there lines before the header?)" : "")
                    + ": " + TextValues.quote(scanner.record());
            replaceProblem(new RowProblem(RowProblem.Kind.FIELD_COUNT, description, ""));
        }
        return true;
    }

    @Override
    public boolean wants(int index) {
        return index < targets.length && targets[index] != null;
    }

    @Override
    public void accept(int index, Utf8 text, boolean isQuoted) {
        ColumnConverter converter = Objects.requireNonNull(targets[index]);
        Shape.Field field = converter.field();
        try {
            values[converter.component()] = store(field.shape(), field.column(), converter.parse(text, isQuoted));
        } catch (IllegalArgumentException e) {
            values[converter.component()] = reject(
                    field.column(),
                    text,
                    converter.isString()
                            ? new IllegalArgumentException("is not " + charset + " ("
                                    + dialect.spelling().encodingAdvice() + ")")
                            : e);
        }
    }

    @Override
    public long offset() {
        catchUp();
        return scanner.offset();
    }

    @Override
    public long bytesRead() {
        catchUp();
        return bytesRead + filter.bytesRead();
    }

    @Override
    public String text() {
        return scanner.record().toString(charset);
    }
}
