package dev.jangada.engine.column;

import dev.jangada.common.type.LateColumns;
import dev.jangada.common.type.Selection;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Gives each selected row a code, from the dictionaries of some columns. Rows with the same code have the same values
 * in these columns, so a result can be remembered by its code. Owned by one thread.
 */
final class RowCodes {
    /** Bounds the arrays that are indexed by codes. */
    private static final int MAX_CODES = 1 << 17;

    private final int[] columns;
    private final LateColumns.@Nullable Dictionary[] dictionaries;
    private int[] codes = {};
    private int size = 1;
    private int version;

    /** Creates the codes of the columns that have a bit. Without any, all rows have the code 0. */
    RowCodes(long columns) {
        this.columns = BitSet.valueOf(new long[] {columns}).stream().toArray();
        this.dictionaries = new LateColumns.Dictionary[this.columns.length];
    }

    /** Returns the code for each index of the selection, or null if a dictionary is missing or too large. */
    int @Nullable [] load(Selection selection) {
        if (codes.length < selection.size()) {
            codes = new int[selection.rows().length];
        }
        Arrays.fill(codes, 0, selection.size(), 0);
        long combinations = 1;
        for (int i = 0; i < columns.length; i++) {
            LateColumns.Dictionary dictionary = selection.dictionary(columns[i]);
            combinations *= dictionary == null ? 1 : dictionary.size();
            if (dictionary == null
                    || combinations > MAX_CODES
                    || !dictionary.appendCodes(selection.rows(), selection.size(), codes)) {
                return null;
            }
            version += dictionary.equals(dictionaries[i]) ? 0 : 1;
            dictionaries[i] = dictionary;
        }
        size = (int) combinations;
        return codes;
    }

    /** Returns the number of codes. */
    int size() {
        return size;
    }

    /** Returns a number that changes whenever the codes get another meaning. */
    int version() {
        return version;
    }
}
