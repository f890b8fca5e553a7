package dev.jangada.common.type;

import dev.jangada.api.internal.codec.ColumnVectors;
import dev.jangada.api.internal.codec.GeneratedCode;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The rows that a reader has converted to {@link ColumnVectors}, and the position among them. The reader and the loop
 * that takes the records share it, so that the reader can always tell where the current record is. Owned by one thread.
 */
public final class RecordBatch {
    private final ColumnVectors vectors;
    private final GeneratedCode constructor;

    /** The rows to take, in order. */
    private final int[] rows;

    private final boolean[] isBad;
    private int size;
    private int taken;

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
    public RecordBatch(Class<?> record, int[] rows) {
        this.vectors = new ColumnVectors(record, rows.length);
        this.constructor = vectors.constructor();
        this.rows = rows;
        this.isBad = new boolean[rows.length];
    }

    public ColumnVectors vectors() {
        return vectors;
    }

    /** Returns {@link ColumnVectors#constructor()}. */
    public GeneratedCode constructor() {
        return constructor;
    }

    /** Starts over with the first {@code count} of the rows, none of which is bad. */
    public void start(int count) {
        Arrays.fill(isBad, false);
        size = count;
        taken = 0;
    }

    /** Notes that the vectors do not hold the record of a row. The reader has to convert it value by value. */
    public void markBad(int row) {
        isBad[row] = true;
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

    /** Moves past the next row. */
    public void advance() {
        taken++;
    }

    /** Moves past the next row, and returns its record, or null if the reader has to convert it value by value. */
    public @Nullable Object take() {
        int row = nextGoodRow();
        advance();
        try {
            return row < 0 ? null : constructor.call(vectors, null, row);
        } catch (RuntimeException | Error refused) {
            return null; // The constructor is called again, and its failure is then reported.
        }
    }
}
