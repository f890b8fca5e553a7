package dev.jangada.common.type;

import dev.jangada.api.internal.codec.ColumnVectors;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a <i>run</i> that operators still need. A run is a sequence of good rows of a {@link RecordBatch}. The
 * selection only shrinks, and late columns are converted only for what is left of it. An <i>index</i> is a position in
 * the selection, and a <i>row</i> is one in the vectors. Owned by one thread.
 */
public final class Selection {
    private final RecordBatch batch;
    private final int[] rows;
    private int size;

    /** The position in the batch after the run. */
    private int end;

    /** One bit for each column that has its values, and one for each that has been asked for its spans. */
    private long converted;

    private long located;
    private long convertedValues;

    public Selection(RecordBatch batch) {
        this.batch = batch;
        this.rows = new int[batch.rows.length];
    }

    /** Starts a run at the next row of the batch, and selects all of it. */
    public void start() {
        end = batch.hasBadRows ? batch.taken : batch.size;
        while (end < batch.size && !batch.isBad[batch.rows[end]]) {
            end++;
        }
        size = end - batch.taken;
        System.arraycopy(batch.rows, batch.taken, rows, 0, size);
        converted = batch.isComplete ? -1 : 0;
        for (; located != 0; located &= located - 1) {
            vectors().setPage(Long.numberOfTrailingZeros(located), null);
        }
    }

    public RecordBatch batch() {
        return batch;
    }

    public ColumnVectors vectors() {
        return batch.vectors();
    }

    /** Returns the selected rows. The caller may move some to the front, in order, and then {@link #keep} these. */
    public int[] rows() {
        return rows;
    }

    public int size() {
        return size;
    }

    /** Drops all but the first rows. They still belong to the run. */
    public void keep(int count) {
        size = count;
    }

    /** Ends the run before an index. The next run starts with that row. */
    public void stopAt(int index) {
        if (index < size) {
            end = Arrays.binarySearch(batch.rows, batch.taken, end, rows[index]);
            size = index;
        }
    }

    /** Ends the run after the current record. */
    public void stop() {
        end = batch.taken;
        size = 0;
    }

    /** Ends the run before an index, and leaves that row to the reader, which passes it on as an ordinary record. */
    public void refuse(int index) {
        batch.markBad(rows[index]);
        stopAt(index);
    }

    /** Makes the vectors hold the values of some columns, which have one bit each. The run may end earlier. */
    public void require(long columns) {
        for (long left = columns & ~converted; left != 0 && size > 0; left &= left - 1) {
            convertedValues += batch.late.convert(Long.numberOfTrailingZeros(left), rows, size);
            converted |= Long.lowestOneBit(left);
            stopAtBadRow();
        }
    }

    /** Like {@link #require}, for {@code String}s of which the spans are enough. */
    public void requireText(long columns) {
        for (long left = columns & ~converted & ~located; left != 0 && size > 0; left &= left - 1) {
            int column = Long.numberOfTrailingZeros(left);
            byte[] page = batch.late.locate(column, rows, size);
            vectors().setPage(column, page);
            located |= 1L << column;
            stopAtBadRow();
            require(page == null ? 1L << column : 0);
        }
    }

    private void stopAtBadRow() {
        for (int index = 0; batch.hasBadRows && index < size; index++) {
            if (batch.isBad[rows[index]]) {
                stopAt(index);
            }
        }
    }

    /** Returns {@link LateColumns#dictionary}. */
    public LateColumns.@Nullable Dictionary dictionary(int column) {
        return batch.late.dictionary(column);
    }

    /** Makes the row at an index the reader's current record. It must come after the present one. */
    public void moveTo(int index) {
        int next = batch.taken;
        while (batch.rows[next] != rows[index]) {
            next++;
        }
        batch.taken = next + 1;
    }

    /** Moves past the run. */
    public void finish() {
        batch.taken = end;
    }

    /** Returns how many values of late columns were converted since the last call. */
    public long takeConvertedValues() {
        long count = convertedValues;
        convertedValues = 0;
        return count;
    }
}
