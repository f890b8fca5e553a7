package dev.jangada.engine.column;

import dev.jangada.api.internal.codec.ColumnVectors;
import dev.jangada.api.internal.codec.OrderedNumbers;
import dev.jangada.api.text.ByteSink;
import dev.jangada.common.KeyBytes;
import dev.jangada.common.type.Selection;
import dev.jangada.planner.aggregate.GroupStates;
import dev.jangada.planner.column.ColumnValue;
import dev.jangada.planner.shuffle.SortOrder;
import dev.jangada.planner.transform.RowFunction;
import java.util.Optional;

/** Computes from its first sort key the highest {@linkplain GroupStates.Ranking rank} that a row can have. */
final class Ranks {
    private final SortOrder.Key key;
    private final ColumnValue value;
    private final RowFunction function;
    private final ByteSink tag = new ByteSink(64);
    private long[] ranks = {};

    private Ranks(SortOrder.Key key, ColumnValue value, RowFunctions functions) {
        this.key = key;
        this.value = value;
        this.function = functions.of(value);
    }

    /** Returns the ranks of tagged values, unless leaving out a row could hide the failure of a function. */
    static Optional<Ranks> of(SortOrder<?> order, ColumnValue value, RowFunctions functions) {
        SortOrder.Key first = order.keys().get(0);
        boolean cannotFail = !value.mayBeNull()
                && order.keys().stream()
                        .skip(1)
                        .allMatch(later -> value.then(later.function()).orElse(null) instanceof ColumnValue.Column);
        return value.then(first.function())
                .filter(found -> cannotFail)
                .map(found -> new Ranks(first, found, functions));
    }

    /** Returns the rank for each index of the selection. The run may end earlier. */
    long[] of(Selection selection, long mask) {
        selection.require(value.columns());
        int[] rows = selection.rows();
        int size = selection.size();
        ranks = ranks.length < size ? new long[rows.length] : ranks;
        long flipped = mask ^ Long.MIN_VALUE ^ (key.isDescending() ? -1 : 0);
        if (value instanceof ColumnValue.Column column
                && key.length() == Long.BYTES
                && (column.type() == double.class || column.type() == long.class || column.type() == int.class)) {
            long[] words = selection.vectors().words(column.index());
            boolean isDouble = column.type() == double.class;
            for (int i = 0; i < size; i++) {
                long word = words[rows[i]];
                // In a key, -0.0 is 0.0.
                ranks[i] = flipped ^ (isDouble ? OrderedNumbers.asLong(Double.longBitsToDouble(word) + 0.0) : word);
            }
        } else {
            for (int i = 0; i < size; i++) {
                ranks[i] = rank(selection.vectors(), rows[i], mask);
            }
        }
        return ranks;
    }

    private long rank(ColumnVectors vectors, int row, long mask) {
        tag.clear();
        try {
            key.write(function.at(vectors, row), tag);
        } catch (Exception failsAgainAsRecord) {
            return Long.MAX_VALUE;
        }
        // After a short key, the tag may continue with any bytes.
        int length = Math.min(tag.length(), Long.BYTES);
        return (KeyBytes.word(tag.bytes(), 0, length) ^ mask) | ~KeyBytes.mask(length);
    }
}
