package dev.jangada.engine.column;

import dev.jangada.api.internal.codec.ColumnVectors;
import dev.jangada.api.text.ByteSink;
import dev.jangada.common.type.Selection;
import dev.jangada.engine.user.PairEmitter;
import dev.jangada.planner.column.ColumnPlan;
import dev.jangada.planner.join.Join;
import dev.jangada.planner.join.JoinFilter;
import dev.jangada.planner.transform.RowFunction;
import dev.jangada.planner.types.MissingValues;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Encodes the pairs of a shuffle from their columns. It drops a row by its key before it looks at the value. */
final class ShuffleSink implements ColumnSink {
    /** A run ends once its keys have this size. */
    private static final int MAX_KEY_BYTES = 1 << 20;

    private final ColumnPlan.Key key;
    private final ValueEncoder keyEncoder;
    private final ValueEncoder valueEncoder;

    /** Computes the key, if the rows with a missing one are dropped. */
    private final @Nullable RowFunction mayBeMissing;

    private final @Nullable JoinFilter filter;
    private final Join.@Nullable SideEncoding side;
    private final PairEmitter emitter;
    private final ByteSink keys = new ByteSink(1 << 10);
    private final ByteSink value = new ByteSink(64);
    private int[] starts = {0};
    private boolean[] isNull = {};

    /** Creates a sink for an emitter of encoded values, which are those of a side if the shuffle is a join. */
    ShuffleSink(ColumnPlan plan, Optional<Join.SideEncoding> side, PairEmitter emitter, RowFunctions functions) {
        this.key = plan.key().orElseThrow();
        this.keyEncoder = new ValueEncoder(key.value(), emitter.keyType(), functions);
        this.valueEncoder = new ValueEncoder(
                plan.value(),
                side.map(Join.SideEncoding::values)
                        .or(emitter::encodedValueType)
                        .orElseThrow(),
                functions);
        this.mayBeMissing = key.dropsMissing() ? functions.of(key.value()) : null;
        this.filter = key.filter().orElse(null);
        this.side = side.orElse(null);
        this.emitter = emitter;
    }

    @Override
    public void accept(Selection selection) {
        if (isNull.length < selection.size()) {
            isNull = new boolean[selection.rows().length];
            starts = new int[isNull.length + 1];
        }
        selection.require(mayBeMissing == null ? 0 : key.value().columns());
        keyEncoder.require(selection);
        encodeKeys(selection);
        valueEncoder.require(selection);
        for (int i = 0; i < selection.size(); i++) {
            if (!encodeValue(selection.vectors(), selection.rows()[i])) {
                selection.refuse(i);
            } else if (side == null || !(side.dropsNull() && isNull[i])) {
                selection.moveTo(i); // A partitioner may fail.
                emitter.takeEncoded(
                        keys.bytes(), starts[i], starts[i + 1] - starts[i], value.bytes(), 0, value.length());
            }
        }
    }

    private void encodeKeys(Selection selection) {
        ColumnVectors vectors = selection.vectors();
        int[] rows = selection.rows();
        int kept = 0;
        for (int i = 0; i < selection.size(); i++) {
            int start = starts[kept];
            if (start > MAX_KEY_BYTES) {
                selection.stopAt(i);
                break;
            }
            keys.truncate(start);
            boolean isMissing;
            try {
                isNull[kept] = !keyEncoder.encodeKey(key, vectors, rows[i], keys);
                isMissing = mayBeMissing != null && MissingValues.isIn(mayBeMissing.at(vectors, rows[i]));
            } catch (Exception failsAgainAsRecord) {
                selection.refuse(i);
                break;
            }
            if (!isMissing && (filter == null || filter.test(keys.bytes(), start, keys.length() - start))) {
                rows[kept++] = rows[i];
                starts[kept] = keys.length();
            }
        }
        selection.keep(kept);
    }

    /** Returns false if the value is null or fails. */
    private boolean encodeValue(ColumnVectors vectors, int row) {
        value.clear();
        if (side != null) {
            value.write(side.marker());
        }
        try {
            return valueEncoder.encode(vectors, row, value);
        } catch (Exception failsAgainAsRecord) {
            return false;
        }
    }
}
