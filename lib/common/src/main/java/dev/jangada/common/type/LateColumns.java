package dev.jangada.common.type;

import org.jspecify.annotations.Nullable;

/**
 * The columns of a {@link RecordBatch} that its reader decodes only on request, and only for some rows. No method
 * reports a problem: it {@linkplain RecordBatch#markBad marks} the rows instead. Each takes the rows as the first
 * {@code count} elements of an array, in order. Owned by the reader's thread.
 */
public interface LateColumns {
    /** For a reader that converts all values in advance. */
    LateColumns NONE = (column, rows, count) -> 0;

    /** Stores the values of a column in its vector, unless they are there. Returns how many it has converted. */
    int convert(int column, int[] rows, int count);

    /** Stores the spans of a {@code String}, and returns the array that they point into. Null says that it cannot. */
    default byte @Nullable [] locate(int column, int[] rows, int count) {
        return null;
    }

    /** Returns the dictionary by which the batch holds a column, or null. */
    default @Nullable Dictionary dictionary(int column) {
        return null;
    }

    /** Gives the values of a column numbers. The object is the same for as long as the numbers keep their meaning. */
    interface Dictionary {
        /** Returns the number of codes, of which one may stand for a missing value. */
        int size();

        /**
         * Multiplies each element of {@code codes} by the size, and adds the code of the row with the same index.
         * Returns false if a code is invalid.
         */
        boolean appendCodes(int[] rows, int count, int[] codes);
    }
}
