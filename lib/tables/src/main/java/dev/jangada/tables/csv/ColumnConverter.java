package dev.jangada.tables.csv;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.internal.codec.DoubleParser;
import dev.jangada.api.internal.text.ShortNumbers;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.common.InputNote;
import dev.jangada.common.type.RecordBatch;
import dev.jangada.tables.model.DetectedValues;
import dev.jangada.tables.model.Markers;
import dev.jangada.tables.model.RowReader;
import dev.jangada.tables.model.Scan;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TextValues;
import dev.jangada.tables.model.TimePattern;
import dev.jangada.tables.model.ValueCache;
import dev.jangada.tables.model.ValueReading;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Converts the fields of one column to the values of one record component. Owned by one thread. */
final class ColumnConverter {
    /** Stands for null in the cache. */
    private static final Object MISSING = new Object();

    private final int column;
    private final int component;
    private final Shape.Field field;
    private final Shape.Scalar scalar;
    private final boolean isOptional;
    private final Utf8[] nulls;
    private final boolean isText;

    /** Whether spaces around a value are ignored, and whether the common markers are missing values too. */
    private final boolean ignoresPadding;

    private final boolean readsMarkers;
    private final ValueReading reading;
    private final InputRange range;
    private final Function<Utf8, Object> parser;

    /** Whether a field of digits is certain to be a value. It is not if a text such as 9999 stands for null. */
    private final boolean trustsDigits;

    private final Object[] values;
    private final ValueCache cache;

    /**
     * Creates a converter.
     *
     * @param column the index of the column in the file
     * @param name the name of the column in the file
     * @param component the index of a scalar field of the scan's shape
     * @param capacity the maximum number of rows of a batch
     */
    ColumnConverter(CsvDialect dialect, Scan scan, int column, String name, int component, int capacity)
            throws FormatException {
        this.column = column;
        this.component = component;
        this.field = scan.shape().fields().get(component);
        this.scalar = (Shape.Scalar) field.shape().content();
        this.isOptional = field.shape().isOptional();
        List<String> names = List.of(name, field.column(), field.component());
        List<String> markers = dialect.notation().nullsOf(names);
        this.nulls = markers.stream().map(Utf8::of).toArray(Utf8[]::new);
        this.ignoresPadding = scalar.readsMarkers();
        this.isText = scalar.isText() && !ignoresPadding;
        this.readsMarkers = ignoresPadding && dialect.notation().readsMarkers(names);
        this.reading = dialect.notation().readingOf(names);
        this.range = scan.range();
        if (!reading.doubt().isEmpty() && !scalar.isText()) {
            throw new FormatException(reading.doubt());
        } else if (reading.style() == ValueReading.Style.PATTERN && !TimePattern.KINDS.contains(scalar.kind())) {
            throw new FormatException("column " + TextValues.quote(name) + " has a pattern, but is read as "
                    + scalar.typeName() + ": make it a LocalDate, a LocalTime, a LocalDateTime or an Instant");
        }
        this.parser = reading.parser(scalar, scan.options().zone());
        this.trustsDigits = reading.keepsPlainNumbers(scalar.kind())
                && !DetectedValues.isGuess(scalar)
                && markers.stream().noneMatch(text -> text.matches(".*[0-9].*"));
        this.values = new Object[capacity];
        this.cache = new ValueCache(
                scalar.kind(),
                ValueCache.MAX_SIZE_FOR_RECORD / scan.shape().fields().size(),
                this::convert);
    }

    /** Returns what the summary of the job says about this column. */
    List<InputNote> notes() {
        return reading.notes().stream()
                .filter(note -> readsMarkers || note.kind() != InputNote.Kind.MISSING_VALUE)
                .toList();
    }

    int component() {
        return component;
    }

    Shape.Field field() {
        return field;
    }

    /** Returns whether the component is a {@code String}, which can fail only because of its encoding. */
    boolean isString() {
        return isText && scalar.kind() == Primitive.STRING && !scalar.form().equals(DetectedValues.UNSEEN);
    }

    /**
     * Returns the value of a field without its quotes, or null if the field stands for a missing value.
     *
     * @throws IllegalArgumentException if the text is invalid
     */
    @Nullable
    Object parse(Utf8 text, boolean isQuoted) {
        if (isNull(text, isQuoted)) {
            return null;
        } else if (!ignoresPadding || !Markers.mayBeMarkerOrPadded(text)) {
            return parser.apply(text);
        }
        String value = Markers.withoutPadding(text.toString());
        if (readsMarkers && Markers.isMarker(value) && !reading.isNumber(value, scalar)) {
            if (reading.notes().stream().noneMatch(note -> note.kind() == InputNote.Kind.MISSING_VALUE)) {
                new InputNote(InputNote.Kind.LATE_MISSING_VALUE, value.toUpperCase(Locale.ROOT), "").addTo(range);
            }
            return null;
        }
        Utf8 bare = Utf8.of(value);
        return isNull(bare, false) ? null : parser.apply(bare);
    }

    /** Quotes make a field text, if it can be. An empty field is the empty text only where it cannot be null. */
    private boolean isNull(Utf8 text, boolean isQuoted) {
        if (isQuoted && isText) {
            return false;
        } else if (text.isEmpty()) {
            return !isText || isOptional;
        }
        for (Utf8 marker : nulls) {
            if (marker.equals(text)) {
                return true;
            }
        }
        return false;
    }

    /** Converts this column in all rows of a batch. */
    void parse(RowBatch batch) {
        for (int row = 0; row < batch.rows(); row++) {
            parse(batch, row);
        }
    }

    /** Converts this column in all rows of a batch to a vector, and marks the rows in which it is bad. */
    void parse(RowBatch batch, RecordBatch to) {
        Class<?> type = to.vectors().type(component);
        if (trustsDigits && (type == long.class || type == int.class)) {
            parseWhole(batch, to, type == int.class ? Integer.MAX_VALUE : Long.MAX_VALUE);
        } else if (trustsDigits && type == double.class) {
            parseDoubles(batch, to);
        } else {
            for (int row = 0; row < batch.rows(); row++) {
                parseValue(batch, to, row);
            }
        }
    }

    private void parseWhole(RowBatch batch, RecordBatch to, long max) {
        long[] words = to.vectors().words(component);
        for (int row = 0; row < batch.rows(); row++) {
            int start = batch.start(row, column);
            long number = ShortNumbers.whole(batch.bytes(), start, batch.end(row, column) - start);
            words[row] = number;
            if (number < 0 || number > max) {
                parseValue(batch, to, row);
            }
        }
    }

    private void parseDoubles(RowBatch batch, RecordBatch to) {
        long[] words = to.vectors().words(component);
        for (int row = 0; row < batch.rows(); row++) {
            int start = batch.start(row, column);
            double number = DoubleParser.parse(batch.bytes(), start, batch.end(row, column) - start);
            words[row] = Double.doubleToRawLongBits(number);
            if (!(Math.abs(number) < DoubleParser.EXACT_LIMIT)) {
                parseValue(batch, to, row);
            }
        }
    }

    private void parseValue(RowBatch batch, RecordBatch to, int row) {
        Object value = cache.get(batch.bytes(), batch.start(row, column), batch.end(row, column));
        if (value == RowReader.INVALID) {
            to.markBad(row);
        } else {
            to.vectors().set(component, row, value == MISSING ? null : value);
        }
    }

    /** Converts this column in one row of a batch. */
    void parse(RowBatch batch, int row) {
        values[row] = cache.get(batch.bytes(), batch.start(row, column), batch.end(row, column));
    }

    /** Returns the component for a row of the last batch, or {@link RowReader#INVALID} if the field is bad. */
    Object value(int row) {
        Object value = values[row];
        return isOptional && value != RowReader.INVALID ? Optional.ofNullable(value == MISSING ? null : value) : value;
    }

    private Object convert(byte[] bytes, int start, int end) {
        Object value = trustsDigits ? TextValues.plainNumber(scalar.kind(), bytes, start, end - start) : null;
        if (value == null) {
            int quote = start < end && bytes[start] == '"' ? 1 : 0;
            try {
                value = parse(Utf8.wrap(bytes, start + quote, end - start - 2 * quote), quote > 0);
            } catch (IllegalArgumentException e) {
                return RowReader.INVALID; // The reader parses the row again, and reports the problem.
            }
        }
        return value != null ? value : isOptional ? MISSING : RowReader.INVALID;
    }
}
