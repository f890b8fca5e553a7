package dev.jangada.tables.csv;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Schema;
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
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the rows of a CSV file that start in a range. Each task reads the header too. Owned by one thread. */
final class CsvRowReader extends RowReader implements FieldSplitter.Fields {

    private final RecordScanner scanner;
    private final FieldSplitter splitter;
    private final Utf8[] nulls;
    private final Charset charset;
    private final long end;

    /** How to read each column of the file; null for a column that the record does not have. */
    private final @Nullable Target[] targets;

    private Object[] values = {};
    private long bytesRead;

    private record Target(int index, Shape.Field field, boolean isText, Function<Utf8, Object> parser) {}

    CsvRowReader(CsvDialect dialect, Scan scan) throws IOException {
        InputRange range = scan.range();
        this.scanner = new RecordScanner(dialect, range);
        this.splitter = new FieldSplitter(dialect);
        this.nulls = dialect.nulls().stream().map(Utf8::of).toArray(Utf8[]::new);
        this.charset = dialect.charset();
        // A file in UTF-16 is not split, and may be longer in UTF-8 than the range.
        this.end = range.start() == 0 && range.end() >= range.fileLength() ? Long.MAX_VALUE : range.end();
        List<String> columns = columnNames(dialect, scanner, splitter);
        this.targets = new Target[columns.size()];
        int[] found = columns.isEmpty() ? new int[0] : match(dialect, scan, columns);
        for (int i = 0; i < found.length; i++) {
            Shape.Field field = scan.shape().fields().get(i);
            if (found[i] != ColumnNames.MISSING) {
                if (!(field.shape().content() instanceof Shape.Scalar scalar)) {
                    throw scan.mismatch(field.column(), "text", field.shape().content());
                }
                targets[found[i]] = new Target(
                        i,
                        field,
                        scalar.isText(),
                        TextValues.parser(scalar, scan.options().zone()));
            }
        }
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
        values = row;
        do {
            if (!scanner.next(end)) {
                return false;
            }
            bytesRead += scanner.length();
        } while (targets.length != 1
                && scanner.length() <= 2
                && scanner.record().isEmpty());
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
        Target target = Objects.requireNonNull(targets[index]);
        Shape.Field field = target.field();
        try {
            Object value =
                    isNull(target, text, isQuoted) ? null : target.parser().apply(text);
            values[target.index()] = store(field.shape(), field.column(), value);
        } catch (IllegalArgumentException e) {
            boolean isString =
                    target.isText() && ((Shape.Scalar) field.shape().content()).kind() == Schema.Primitive.STRING;
            reject(
                    field.column(),
                    text,
                    isString
                            ? new IllegalArgumentException(
                                    "is not " + charset + " (name the encoding with charset(...))")
                            : e);
        }
    }

    /** Quotes make a field text, if it can be. An empty field is the empty text only where it cannot be null. */
    private boolean isNull(Target target, Utf8 text, boolean isQuoted) {
        if (isQuoted && target.isText()) {
            return false;
        } else if (text.isEmpty()) {
            return !target.isText() || target.field().shape().isOptional();
        }
        for (Utf8 marker : nulls) {
            if (marker.equals(text)) {
                return true;
            }
        }
        return false;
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
