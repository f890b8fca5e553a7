package dev.jangada.scripts.table;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.Splitting;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.tables.describe.DescribedRows;
import dev.jangada.tables.describe.TableDescription;
import dev.jangada.tables.describe.TableSurvey;
import dev.jangada.tables.inspect.JsonView;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.UnwritableValueException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads a table in blocks of rows, column by column. A block has the number of its rows in eight bytes, and then the
 * {@linkplain ColumnBuffer#writeTo columns}.
 *
 * @param table the same table as rows, which decides how the files are selected and split
 */
public record ColumnBlocks(JsonView table) implements ReadFormat<Utf8> {
    private static final int MAX_ROWS = 1 << 14;

    /** A block ends after the row that reaches this size. */
    private static final int MAX_BYTES = 1 << 20;

    @Override
    public String id() {
        return "blocks of " + table.id();
    }

    @Override
    public Type<Utf8> type() {
        return Type.TEXT;
    }

    @Override
    public Splitting splitting() {
        return table.splitting();
    }

    @Override
    public boolean canSplit(InputRange file) throws IOException {
        return table.canSplit(file);
    }

    @Override
    public boolean readsSequentially(String fileName) {
        return table.readsSequentially(fileName);
    }

    @Override
    public List<ListedFile> select(List<ListedFile> files) throws FormatException {
        return table.select(files);
    }

    @Override
    public Optional<Survey> survey(List<ListedFile> files) {
        return table.survey(files);
    }

    @Override
    public Reader<Utf8> open(InputRange range) throws IOException {
        TableDescription description = TableSurvey.descriptionOf(table.options(), range);
        return new Blocks(
                new DescribedRows(table.options(), description, range, DescribedRows.Selection.all(description)),
                range);
    }

    /** A bad row is a record of its own, so the engine reports its position, and never skips good rows with it. */
    private static final class Blocks implements Reader<Utf8> {
        private final DescribedRows rows;
        private final InputRange range;
        private final List<ColumnBuffer> columns = new ArrayList<>();
        private int count;
        private long mergedRows;
        private boolean hasEnded;
        private boolean precedesBadRow;

        Blocks(DescribedRows rows, InputRange range) {
            this.rows = rows;
            this.range = range;
            for (Shape.Field field : rows.shape().fields()) {
                columns.add(new ColumnBuffer(field));
            }
        }

        @Override
        public boolean next() throws IOException {
            count = 0;
            if (precedesBadRow) {
                precedesBadRow = false;
                return true;
            }
            for (ColumnBuffer column : columns) {
                column.clear();
            }
            for (long bytes = 0; count < MAX_ROWS && bytes < MAX_BYTES; count++) {
                hasEnded = hasEnded || !rows.next();
                if (hasEnded || rows.reader().isBad()) {
                    break;
                }
                bytes = add(rows.record());
            }
            boolean isBad = !hasEnded && rows.reader().isBad();
            precedesBadRow = isBad && count > 0;
            mergedRows += Math.max(0, count - 1);
            return count > 0 || isBad;
        }

        /** Returns the size of the block with the row. */
        private long add(Object[] row) throws IOException {
            long bytes = 0;
            for (int i = 0; i < columns.size(); i++) {
                try {
                    bytes += columns.get(i).add(count, row[i]);
                } catch (FormatException e) {
                    Throwable problem = e.getCause() instanceof UnwritableValueException value ? value : e;
                    throw new FormatException("bad row in " + rows.place(range) + ": " + problem.getMessage(), e);
                }
            }
            return bytes;
        }

        @Override
        public Utf8 record() {
            if (count == 0) {
                var unused = rows.record(); // It throws the problem of the row.
            }
            ByteSink block = new ByteSink(1 << 10);
            block.writeLong(count);
            columns.forEach(column -> column.writeTo(block, count));
            return Utf8.wrap(block.bytes(), 0, block.length());
        }

        @Override
        public long offset() {
            return count == 0 ? rows.offset() : 0;
        }

        @Override
        public long lineNumber() {
            return count == 0 ? rows.lineNumber() : 0;
        }

        @Override
        public long bytesRead() {
            return rows.bytesRead();
        }

        @Override
        public long filteredRecords() {
            return mergedRows;
        }

        @Override
        public void close() throws IOException {
            rows.close();
        }
    }
}
