package dev.jangada.tables.parquet;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.common.type.RecordBatch;
import dev.jangada.tables.model.ColumnFilter;
import dev.jangada.tables.model.RowReader;
import dev.jangada.tables.model.Scan;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TableMapping;
import java.io.IOException;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.RowGroup;
import org.jspecify.annotations.Nullable;

/**
 * Reads the row groups whose first page is in a range. It reads only the columns of the record, and skips row groups
 * that cannot satisfy the filters. Its memory does not depend on the size of the file or of a row group. Owned by one
 * thread.
 */
final class ParquetRowReader extends RowReader {

    /** The total size of the read buffers, which the columns share. */
    private static final int BUFFER_BYTES = 32 << 20;

    private static final int MIN_COLUMN_BUFFER_BYTES = 64 << 10;

    /** A batch has at most this many rows, and fewer if there are many columns. It stays in the processor's cache. */
    private static final int MAX_BATCH_ROWS = 1 << 10;

    private static final int MAX_BATCH_VALUES = 1 << 14;

    private final Scan scan;
    private final InputRange file;
    private final Footer footer;
    private final Iterator<RowGroup> groups;
    private final @Nullable FieldAssembler[] fields;

    /** In the order of the file, so that reads move forward. */
    private final List<ColumnCursor> cursors;

    /** The number of rows of the file up to and including the current one. Only {@link #row()} is always up to date. */
    private long row;

    private final BatchColumns batch;
    private final @Nullable RecordBatch records;
    private final int capacity;

    /** Tests a row of the batch. Null if the file has no deleted rows. */
    private final @Nullable IntPredicate isDeleted;

    /**
     * The numbers of rows of the file before the batch, up to its end, before the cursors, and up to the group's end.
     */
    private long batchStart;

    private long batchEnd;
    private long cursorRow;
    private long groupEnd;

    private int selectedRows;
    private int takenRows;
    private long groupRows;
    private long groupBytes;
    private long finishedBytes;

    ParquetRowReader(Scan scan, Footer footer) throws IOException {
        this.scan = scan;
        this.file = scan.range();
        this.footer = footer;
        this.groups = footer.metadata().getRow_groups().iterator();
        // An output of no rows has no columns if only its rows could have named them.
        this.fields = footer.root().children().isEmpty() && !groups.hasNext()
                ? new FieldAssembler[0]
                : FieldAssembler.fieldsOf(scan, this, footer.root(), scan.shape(), "");
        this.cursors = Stream.of(fields)
                .filter(Objects::nonNull)
                .flatMap(field -> field.cursors().stream())
                .sorted(Comparator.comparingInt(cursor -> cursor.column().index()))
                .toList();
        this.capacity = Math.min(MAX_BATCH_ROWS, 1 + MAX_BATCH_VALUES / Math.max(1, cursors.size()));
        this.batch = new BatchColumns(scan, fields, capacity);
        this.records = batch.records();
        Optional<TableMapping.Deletions> deletions = TableMapping.of(file).flatMap(TableMapping::deletions);
        LongPredicate deleted = deletions.isEmpty() ? null : deletions.get().load();
        this.isDeleted = deleted == null ? null : index -> deleted.test(batchStart + index);
    }

    @Override
    public boolean next(Object[] values) throws IOException {
        try {
            row();
            if (takenRows == selectedRows && !loadBatch()) {
                return false;
            }
            row = batchStart + batch.row(takenRows++);
            record = records == null ? null : records.take();
            if (record == null) {
                moveCursors();
                FieldAssembler.readFields(fields, 0, values);
                cursorRow++;
            }
        } catch (FormatException e) {
            throw e;
        } catch (IOException | RuntimeException | StackOverflowError e) {
            throw corrupt(e);
        }
        row++;
        return true;
    }

    @Override
    public @Nullable RecordBatch nextBatch() throws IOException {
        try {
            row();
            return records != null && (records.hasRows() || loadBatch()) && records.nextGoodRow() >= 0 ? records : null;
        } catch (FormatException e) {
            throw e;
        } catch (IOException | RuntimeException | StackOverflowError e) {
            throw corrupt(e);
        }
    }

    /** If the storage has failed, the framework reports that failure instead of this one. */
    private FormatException corrupt(Throwable cause) {
        return ParquetFormat.corrupt(file, ParquetFormat.describe(cause) + " (at row " + (row + 1) + ")");
    }

    /** Catches up with the records that were taken from the batch, and returns {@link #row}. */
    private long row() {
        if (records != null && records.taken() > takenRows) {
            takenRows = records.taken();
            row = batchStart + batch.row(takenRows - 1) + 1;
        }
        return row;
    }

    @Override
    public boolean isWellFormed() {
        return true;
    }

    private void moveCursors() throws IOException {
        for (int i = 0; row > cursorRow && i < cursors.size(); i++) {
            cursors.get(i).skipRows((int) (row - cursorRow));
        }
        cursorRow = row;
    }

    /** Moves to the next batch that has a selected row. */
    private boolean loadBatch() throws IOException {
        do {
            row = batchEnd;
            moveCursors();
            while (row == groupEnd) {
                if (!nextGroup()) {
                    return false;
                }
            }
            int size = (int) Math.min(capacity, groupEnd - row);
            for (ColumnCursor cursor : cursors) {
                size = cursor.isRepeated() ? size : Math.min(size, cursor.available());
            }
            for (ColumnCursor cursor : cursors) {
                if (!cursor.isRepeated()) {
                    cursor.load(size);
                }
            }
            batchStart = row;
            batchEnd = row + size;
            takenRows = 0;
            selectedRows = batch.select(size, isDeleted, dropsBadRows);
            droppedRows += batch.filtered();
        } while (selectedRows == 0);
        return true;
    }

    private boolean nextGroup() throws IOException {
        for (ColumnCursor cursor : cursors) {
            EncodingChecks.require(
                    cursor.repetition() == ColumnCursor.END, "a column has more rows than its row group");
        }
        finishedBytes += groupBytes;
        groupBytes = 0;
        if (!groups.hasNext()) {
            return false;
        }
        RowGroup group = groups.next();
        long start = Footer.start(group.getColumns().get(0).getMeta_data());
        groupEnd += group.getNum_rows();
        if (group.getNum_rows() == 0 || start < file.start() || start >= file.end() || !mayMatch(group)) {
            row = groupEnd;
            batchEnd = row;
            cursorRow = row;
            return true;
        }
        groupRows = group.getNum_rows();
        batch.startGroup();
        groupBytes = group.getColumns().stream()
                .mapToLong(chunk -> chunk.getMeta_data().getTotal_compressed_size())
                .sum();
        open(group);
        return true;
    }

    private boolean mayMatch(RowGroup group) {
        for (ColumnFilter filter : scan.options().filters()) {
            FieldAssembler field = fields[filter.field()];
            if (field == null || field.cursors().isEmpty()) {
                continue;
            }
            StoredColumn column = field.cursors().get(0).column();
            Shape wanted = scan.shape().fields().get(filter.field()).shape().content();
            Optional<ChunkBounds> bounds = ChunkBounds.of(footer, column, chunk(group, column));
            if (bounds.isPresent() && !RowGroupFilter.mayMatch(filter, (Shape.Scalar) wanted, column, bounds.get())) {
                return false;
            }
        }
        return true;
    }

    private static ColumnMetaData chunk(RowGroup group, StoredColumn column) {
        return group.getColumns().get(column.index()).getMeta_data();
    }

    private void open(RowGroup group) throws IOException {
        int bufferBytes = Math.max(MIN_COLUMN_BUFFER_BYTES, BUFFER_BYTES / Math.max(1, cursors.size()));
        List<ColumnMetaData> chunks =
                cursors.stream().map(cursor -> chunk(group, cursor.column())).toList();
        int runEnd = 0;
        for (int i = 0; i < chunks.size(); i++) {
            ColumnMetaData chunk = chunks.get(i);
            if (!PageSource.supports(chunk.getCodec())) {
                throw scan.failure("is compressed with " + chunk.getCodec() + ", which is not supported: write it with"
                        + " zstd, Snappy, gzip or LZ4");
            }
            EncodingChecks.require(
                    chunk.getType() == cursors.get(i).column().element().getType()
                            && chunk.getNum_values() >= groupRows,
                    "a column does not match the schema or its row group");
            if (i >= runEnd) {
                runEnd = announceRun(chunks, i, bufferBytes);
            }
            cursors.get(i).start(chunk, bufferBytes, capacity);
        }
        file.willRead(0, 0);
    }

    /** Lets an object store fetch adjacent small chunks with one request. Returns the index after the last of them. */
    private int announceRun(List<ColumnMetaData> chunks, int first, int bufferBytes) throws IOException {
        long start = Footer.start(chunks.get(first));
        long end = start;
        int next = first;
        while (next < chunks.size()
                && Footer.start(chunks.get(next)) == end
                && chunks.get(next).getTotal_compressed_size() <= bufferBytes) {
            end += chunks.get(next++).getTotal_compressed_size();
        }
        file.willRead(start, next - first > 1 ? end : 0);
        return Math.max(next, first + 1);
    }

    @Override
    public long offset() {
        return row() - 1;
    }

    @Override
    public String position() {
        return "row " + row();
    }

    @Override
    public long bytesRead() {
        return finishedBytes
                + (groupBytes == 0 ? 0 : (long) (groupBytes * (1 - (double) (groupEnd - row()) / groupRows)));
    }
}
