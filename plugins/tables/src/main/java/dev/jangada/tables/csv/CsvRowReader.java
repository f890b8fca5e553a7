package dev.jangada.tables.csv;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.ColumnNames;
import dev.jangada.tables.model.RowReader;
import dev.jangada.tables.model.Scan;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TextValues;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows of a CSV file that start in a range. Each task reads the header too. Owned by one thread.
 *
 * <p>Most rows are converted in {@linkplain RowBatch batches}, one column after the other. Unusual and bad rows are split and
 * converted one at a time.
 */
final class CsvRowReader extends RowReader implements FieldSplitter.Fields {

    private final RecordScanner scanner;
    private final FieldSplitter splitter;
    private final Charset charset;
    private final long end;

    /** The converter of each column of the file; null for a column that the record does not have. */
    private final @Nullable ColumnConverter[] targets;

    private final ColumnConverter[] converters;
    private final RowBatch batch;
    private final boolean isUtf8;

    /** The next row of the batch. */
    private int batchRow;

    private Object[] values = {};
    private long bytesRead;

    CsvRowReader(CsvDialect dialect, Scan scan) throws IOException {
        InputRange range = scan.range();
        this.scanner = new RecordScanner(dialect, range);
        this.splitter = new FieldSplitter(dialect);
        this.isUtf8 = dialect.charset().equals(UTF_8);
        this.charset = dialect.charset();
        // A file in UTF-16 is not split, and may be longer in UTF-8 than the range.
        this.end = range.start() == 0 && range.end() >= range.fileLength() ? Long.MAX_VALUE : range.end();
        List<String> columns = columnNames(dialect, scanner, splitter);
        this.targets = new ColumnConverter[columns.size()];
        this.batch = new RowBatch(dialect, columns.size());
        int[] found = columns.isEmpty() ? new int[0] : match(dialect, scan, columns);
        for (int i = 0; i < found.length; i++) {
            Shape.Field field = scan.shape().fields().get(i);
            if (found[i] != ColumnNames.MISSING) {
                if (!(field.shape().content() instanceof Shape.Scalar scalar)) {
                    throw scan.mismatch(field.column(), "text", field.shape().content());
                } else if (scalar.kind() == Primitive.BYTES && !dialect.hasBase64()) {
                    throw new FormatException("column " + TextValues.quote(field.column())
                            + " is read as a byte[], but CSV has no standard notation for bytes:"
                            + " call Csv.base64() if it is Base64, or use a Utf8 to get the bytes of the text");
                }
                targets[found[i]] = new ColumnConverter(dialect, scan, found[i], i, batch.capacity());
            }
        }
        this.converters = Stream.of(targets).filter(Objects::nonNull).toArray(ColumnConverter[]::new);
        scanner.seek(range.start());
    }

    private static int[] match(CsvDialect dialect, Scan scan, List<String> columns) throws FormatException {
        try {
            return scan.match(scan.shape(), columns, "");
        } catch (FormatException e) {
            throw dialect.columns().isEmpty()
                    ? new FormatException(
                            e.getMessage() + ". For another separator, call separator(...);"
                                    + " for a file without a header, call columns(...)",
                            e)
                    : e;
        }
    }

    /** Returns the names of the columns, and reads the header if there is one. A file without records has no columns. */
    static List<String> columnNames(CsvDialect dialect, RecordScanner scanner, FieldSplitter splitter)
            throws IOException {
        if (!dialect.columns().isEmpty()) {
            return dialect.columns();
        }
        do {
            if (!scanner.next(Long.MAX_VALUE)) {
                return List.of();
            }
        } while (scanner.record().isEmpty());
        if (scanner.syntaxError() != null) {
            throw new FormatException(
                    "file " + scanner.fileName() + " has an invalid header: " + scanner.syntaxError());
        }
        List<String> names = new ArrayList<>();
        splitter.split(scanner, new FieldSplitter.Fields() {
            @Override
            public boolean wants(int index) {
                return true;
            }

            @Override
            public void accept(int index, Utf8 text, boolean isQuoted) {
                names.add(text.toString(UTF_8));
            }
        });
        return names;
    }

    @Override
    public boolean next(Object[] row) throws IOException {
        if (batchRow == batch.rows() && !nextBatch()) {
            return nextSingleRow(row);
        }
        int index = batchRow++;
        scanner.moveTo(batch.length(index));
        bytesRead += scanner.length();
        for (ColumnConverter converter : converters) {
            Object value = converter.value(index);
            if (value == INVALID) {
                return split(row);
            }
            row[converter.component()] = value;
        }
        return true;
    }

    private boolean nextBatch() {
        batchRow = 0;
        if (!isUtf8 || scanner.fill(batch, end) == 0) {
            return false;
        }
        for (ColumnConverter converter : converters) {
            converter.parse(batch);
        }
        return true;
    }

    private boolean nextSingleRow(Object[] row) throws IOException {
        do {
            if (!scanner.next(end)) {
                return false;
            }
            bytesRead += scanner.length();
        } while (targets.length != 1 && scanner.record().isEmpty());
        return split(row);
    }

    /** Converts the scanner's current record, or records its problem. Returns true. */
    private boolean split(Object[] row) {
        values = row;
        String error = scanner.syntaxError();
        if (error != null) {
            reject(error + ": " + TextValues.quote(scanner.record()));
            return true;
        }
        int count = splitter.split(scanner, this);
        if (count != targets.length) {
            replaceProblem("the row has " + count + (count == 1 ? " field" : " fields") + " instead of "
                    + targets.length + (targets.length == 1 ? " (is the separator right?)" : "") + ": "
                    + TextValues.quote(scanner.record()));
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
            reject(
                    field.column(),
                    text,
                    converter.isString()
                            ? new IllegalArgumentException(
                                    "is not " + charset + " (name the encoding with charset(...))")
                            : e);
        }
    }

    @Override
    public long offset() {
        return scanner.offset();
    }

    @Override
    public long bytesRead() {
        return bytesRead;
    }

    @Override
    public String text() {
        return scanner.record().toString(charset);
    }
}
