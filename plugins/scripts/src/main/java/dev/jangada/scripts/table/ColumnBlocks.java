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
 * Reads a table in blocks of rows, column by column. A block starts like a {@linkplain ScriptInput notice} with the
 * letter {@code B}. The number of its rows follows in eight bytes, then a part with the offset of each row in eight
 * little-endian bytes, and then the {@linkplain ColumnBuffer#writeTo columns}. Each part follows its length.
 *
 * @param table the same table as rows, which decides how the files are selected and split
 * @param content what the blocks hold
 */
public record ColumnBlocks(JsonView table, Content content) implements ReadFormat<Utf8> {
    /** What a block holds besides the number of its rows. */
    public enum Content {
        /** The columns and the offsets, with which a failure names its row. */
        ROWS,
        /** The columns. The part for the offsets is empty. */
        COLUMNS,
        /** Nothing. The rows are still checked. */
        COUNTS
    }

    /** The first block of a range is small, because a limit may need no more. */
    private static final int FIRST_ROWS = 1_000;

    /** The first block ends after the row that reaches this size. */
    private static final int FIRST_BYTES = 64 << 10;

    /** Each block may be twice as large as the one before, up to this multiple of the first. */
    private static final int MAX_SCALE = 16;

    @Override
    public String id() {
        return "blocks of " + content + " of " + table.id();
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
                range,
                content);
    }

    /** A bad row is a record of its own, so the engine reports its position, and never skips good rows with it. */
    private static final class Blocks implements Reader<Utf8> {
        private final DescribedRows rows;
        private final InputRange range;
        private final boolean hasOffsets;
        private final List<ColumnBuffer> columns = new ArrayList<>();
        private final ByteSink offsets = new ByteSink(16);
        private int scale = 1;
        private int count;
        private long bytes;
        private long mergedRows;
        private boolean hasEnded;
        private boolean precedesBadRow;

        Blocks(DescribedRows rows, InputRange range, Content content) throws IOException {
            this.rows = rows;
            this.hasOffsets = content == Content.ROWS;
            this.range = range;
            if (content != Content.COUNTS) {
                for (Shape.Field field : rows.shape().fields()) {
                    columns.add(new ColumnBuffer(field));
                }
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
            offsets.clear();
            for (bytes = 0; count < FIRST_ROWS * scale && bytes < (long) FIRST_BYTES * scale; count++) {
                hasEnded = hasEnded || !rows.next();
                if (hasEnded || rows.reader().isBad()) {
                    break;
                }
                if (hasOffsets) {
                    offsets.writeLong(Long.reverseBytes(rows.offset()));
                }
                bytes = add(rows.record());
            }
            scale = Math.min(MAX_SCALE, 2 * scale);
            for (ColumnBuffer column : columns) {
                column.finish();
            }
            boolean isBad = !hasEnded && rows.reader().isBad();
            precedesBadRow = isBad && count > 0;
            mergedRows += Math.max(0, count - 1);
            return count > 0 || isBad;
        }

        /** Returns the size of the block with the row. */
        private long add(Object[] row) throws IOException {
            long size = 0;
            for (int i = 0; i < columns.size(); i++) {
                try {
                    size += columns.get(i).add(count, row[i]);
                } catch (FormatException e) {
                    Throwable problem = e.getCause() instanceof UnwritableValueException value ? value : e;
                    throw new FormatException("bad row in " + rows.place(range) + ": " + problem.getMessage(), e);
                }
            }
            return size;
        }

        @Override
        public Utf8 record() {
            if (count == 0) {
                var unused = rows.record(); // It throws the problem of the row.
            }
            ByteSink block = new ByteSink(Math.toIntExact(offsets.length() + bytes + bytes / 8 + 64L * columns.size()));
            block.writeAscii("\nB");
            block.writeLong(count);
            ColumnBuffer.write(block, offsets.bytes(), offsets.length());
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
