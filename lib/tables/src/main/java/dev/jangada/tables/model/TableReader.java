package dev.jangada.tables.model;

import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.common.type.RecordBatch;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Turns the rows of a range into records. It adds the values from directories, applies the filters and handles bad
 * rows. Owned by one thread.
 *
 * @param <T> the class of the results
 */
public final class TableReader<T> implements ReadFormat.Reader<T>, RecordBatch.Source {

    private final Scan scan;
    private final RowReader rows;
    private final Mode mode;
    private final Function<TableReader<T>, T> result;
    private final Object[] values;
    private final LineCounter lines;
    private Object record = RowReader.INVALID;
    private @Nullable RowProblem problem;
    private long filtered;

    /** Which rows a reader returns. */
    public enum Mode {
        /** All rows that satisfy the filters. A bad row fails when its record is taken. */
        ALL,
        /** The same without the bad rows. */
        GOOD,
        /** Only the bad rows. */
        BAD
    }

    /**
     * Creates a reader. {@code result} turns the current row into what the reader returns. Batches bypass it, so a
     * job's reader must return the record of a good row as it is.
     */
    public TableReader(Scan scan, RowReader rows, Mode mode, Function<TableReader<T>, T> result) {
        this.scan = scan;
        this.rows = rows;
        this.mode = mode;
        this.result = result;
        rows.dropsBadRows = mode == Mode.GOOD;
        this.lines = new LineCounter(scan.range());
        this.values = RowReader.missingValues(scan.shape());
        scan.constants().forEach((field, value) -> values[field] = value);
    }

    @Override
    public boolean next() throws IOException {
        while (rows.next(values)) {
            problem = rows.takeProblem();
            if (rows.record != null && mode != Mode.BAD) {
                record = rows.record;
                return true;
            } else if (rows.record != null) {
                continue;
            }
            if (!scan.constants().isEmpty()) {
                applyDirectoryValues();
            }
            if ((problem == null || rows.isWellFormed()) && !satisfiesFilters()) {
                filtered += mode == Mode.BAD ? 0 : 1;
                continue;
            } else if (problem == null) {
                rows.readLateFields(values);
                record = rows.construct(scan.shape(), values);
                problem = rows.takeProblem();
            }
            if (mode == Mode.ALL || (problem != null) == (mode == Mode.BAD)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public @Nullable RecordBatch nextBatch() throws IOException {
        return mode == Mode.BAD ? null : rows.nextBatch();
    }

    /** Refuses a file that contradicts its directory, which may have its name for another reason than partitioning. */
    private void applyDirectoryValues() throws FormatException {
        for (Map.Entry<Integer, Object> constant : scan.constants().entrySet()) {
            Shape.Field field = scan.shape().fields().get(constant.getKey());
            Object stored = values[constant.getKey()];
            if (problem == null
                    && !isSame(
                            RowWriter.present(field.shape(), stored),
                            RowWriter.present(field.shape(), constant.getValue()))) {
                throw scan.failure("has the value " + quote(field, stored) + " in column "
                        + PrintableText.quoted(field.column())
                        + ", but a key=value directory in its path says " + quote(field, constant.getValue())
                        + ": rename the directory, or move the file");
            }
            values[constant.getKey()] = constant.getValue();
        }
    }

    private static String quote(Shape.Field field, Object value) {
        return TextValues.quote(String.valueOf(RowWriter.present(field.shape(), value)));
    }

    private static boolean isSame(@Nullable Object stored, @Nullable Object named) {
        return (stored instanceof BigDecimal number && named instanceof BigDecimal other)
                ? number.compareTo(other) == 0
                : Objects.deepEquals(stored, named);
    }

    private boolean satisfiesFilters() {
        List<ColumnFilter> filters = scan.options().filters();
        for (int i = 0; i < filters.size(); i++) {
            Object value = values[filters.get(i).field()];
            boolean isBad = problem != null
                    && (value == RowReader.INVALID
                            || Optional.of(RowReader.INVALID).equals(value));
            if (!isBad && !filters.get(i).accepts(value)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public T record() {
        return result.apply(this);
    }

    /** Returns the record of the current row, or throws {@link BadRecordException}. */
    public Object goodRecord() {
        return goodRecord("");
    }

    /** Does the same as {@link #goodRecord()}, and appends {@code advice} to the message. */
    public Object goodRecord(String advice) {
        if (problem != null) {
            throw new BadRecordException(problem.message() + advice);
        }
        return record;
    }

    /** Returns why the current row is bad. */
    public RowProblem problem() {
        return Objects.requireNonNull(problem);
    }

    /** Returns the current row as it is stored. */
    public String text() {
        return rows.text();
    }

    @Override
    public long offset() {
        return rows.offset();
    }

    @Override
    public String position() {
        return rows.position();
    }

    /** Returns the line of a bad row of text. Counting lines for all rows would slow down every job. */
    @Override
    public long lineNumber() {
        return problem == null || mode != Mode.ALL || rows.text().isEmpty() ? 0 : lines.lineAt(rows.offset());
    }

    /** Returns whether the current row has a JSON member that only a field {@link DetectedValues#REST} holds. */
    public boolean hasRest() {
        return rows.hasRest();
    }

    /** Returns whether the current row is bad. */
    public boolean isBad() {
        return problem != null;
    }

    @Override
    public long bytesRead() {
        return rows.bytesRead();
    }

    @Override
    public long filteredRecords() {
        return filtered + (mode == Mode.BAD ? 0 : rows.droppedRows);
    }

    @Override
    public void close() throws IOException {
        rows.close();
    }
}
