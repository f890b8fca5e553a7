package dev.jangada.common.type;

import dev.jangada.api.internal.codec.ColumnVectors;
import dev.jangada.api.internal.codec.GeneratedCode;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The rows that a reader holds as {@link ColumnVectors}, and the position among them. The reader and the code that
 * takes the rows share it, so that the reader can always tell where the current record is. A {@link Selection} takes
 * many rows at once. Owned by one thread.
 */
public final class RecordBatch {
    private final ColumnVectors vectors;
    private final GeneratedCode constructor;

    /** The rows to take, in order. */
    final int[] rows;

    final boolean[] isBad;
    final LateColumns late;
    boolean hasBadRows;
    int size;
    int taken;

    /** Whether the late columns are converted for all rows that are left. */
    boolean isComplete;

    private boolean hasTaken;

    /** A reader that can pass most of its records in batches. */
    public interface Source {
        /**
         * Returns a batch whose next row is good. If the result is null, or a row of it is left, the next record must
         * be read in the ordinary way.
         */
        @Nullable
        RecordBatch nextBatch() throws IOException;
    }

    /** Creates an empty batch for a class that {@link ColumnVectors#supports} accepts. */
    public RecordBatch(Class<?> record, int[] rows, LateColumns late) {
        this.late = late;
        this.vectors = new ColumnVectors(record, rows.length);
        this.constructor = vectors.constructor();
        this.rows = rows;
        this.isBad = new boolean[rows.length];
    }

    public ColumnVectors vectors() {
        return vectors;
    }

    /** Starts over with the first {@code count} of the rows, none of which is bad. */
    public void start(int count) {
        if (hasBadRows) {
            Arrays.fill(isBad, false);
        }
        hasBadRows = false;
        isComplete = late == LateColumns.NONE;
        size = count;
        taken = 0;
    }

    /** Notes that the vectors do not hold the record of a row. The reader has to convert it value by value. */
    public void markBad(int row) {
        isBad[row] = true;
        hasBadRows = true;
    }

    /** Returns the number of rows that were taken or skipped. */
    public int taken() {
        return taken;
    }

    /** Returns whether any row is left, good or bad. */
    public boolean hasRows() {
        return taken < size;
    }

    /** Returns the next row if it is good, and otherwise -1. */
    public int nextGoodRow() {
        return taken < size && !isBad[rows[taken]] ? rows[taken] : -1;
    }

    /** Moves past the next row, and returns its record, or null if the reader has to convert it value by value. */
    public @Nullable Object take() {
        if (!isComplete && nextGoodRow() >= 0) {
            // A task takes the first record of a file in this way, and all others by a selection.
            int[] left = Arrays.copyOfRange(rows, taken, hasTaken ? size : taken + 1);
            for (int column = 0; column < vectors.columns(); column++) {
                late.convert(column, left, left.length);
            }
            isComplete = hasTaken;
            hasTaken = true;
        }
        int row = nextGoodRow();
        taken++;
        try {
            return row < 0 ? null : constructor.call(vectors, null, row);
        } catch (RuntimeException | Error refused) {
            return null; // The constructor is called again, and its failure is then reported.
        }
    }
}
