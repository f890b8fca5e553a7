package dev.jangada.engine.column;

import dev.jangada.api.internal.codec.ColumnVectors;
import dev.jangada.api.text.ByteSink;
import dev.jangada.common.type.Selection;
import dev.jangada.planner.column.ColumnPlan;
import dev.jangada.planner.column.ColumnValue;
import dev.jangada.planner.graph.StepResults.BuildTable;
import dev.jangada.planner.join.Probing;
import dev.jangada.planner.transform.RowFunction;
import org.jspecify.annotations.Nullable;

/** Looks up the keys of rows in the table of a broadcast join. Only a row that has a result gets its other columns. */
final class ProbeSink implements ColumnSink {
    /** A batch of keys ends once they have this size. */
    private static final int MAX_KEY_BYTES = 1 << 16;

    private final Probing join;
    private final ColumnPlan.Key key;
    private final RowFunctions functions;
    private final RowFunction keys;
    private final RowFunction values;
    private final long columns;

    /** Created with the table, which is loaded for the first row. */
    private @Nullable ValueEncoder encoder;

    private int[] matches = {};

    ProbeSink(ColumnPlan plan, Probing join, RowFunctions functions) {
        ColumnValue value = plan.value();
        this.join = join;
        this.key = plan.key().orElseThrow();
        this.functions = functions;
        this.keys = functions.of(key.value());
        this.values = functions.of(value);
        this.columns = key.value().columns()
                | join.function()
                        .map(function -> value.columnsFor(function, join.parameter()))
                        .orElse(value.columns());
    }

    /** Returns whether the pairs of a plan can go straight to a join. A missing key matches nothing anyway. */
    static boolean fits(ColumnPlan plan, Probing join) {
        return plan.order().isEmpty()
                && !(plan.value() instanceof ColumnValue.Computed)
                && plan.key()
                        .filter(key -> key.filter().isEmpty() && (!key.dropsMissing() || join.ignoresUnmatched()))
                        .isPresent();
    }

    @Override
    @SuppressWarnings("NullAway") // A key or a value is null only where that of a pair may be.
    public void accept(Selection selection) throws Exception {
        join.drain();
        lookUp(selection, join.table());
        keepResults(selection);
        selection.require(columns);
        ColumnVectors vectors = selection.vectors();
        int[] rows = selection.rows();
        for (int i = 0; i < selection.size(); i++) {
            functions.current().moveTo(selection, i);
            join.join(keys.at(vectors, rows[i]), values.at(vectors, rows[i]), matches[i]);
            functions.current().check();
        }
    }

    private void lookUp(Selection selection, BuildTable table) {
        encoder = encoder == null ? new ValueEncoder(key.value(), table.keyType(), functions) : encoder;
        matches = matches.length < selection.size() ? new int[selection.rows().length] : matches;
        encoder.require(selection);
        for (int from = 0, count; from < selection.size(); from += count) {
            count = 0;
            for (int bytes = 0;
                    count < BuildTable.MAX_KEYS && from + count < selection.size() && bytes < MAX_KEY_BYTES;
                    count++) {
                ByteSink out = table.key(count);
                int start = out.length();
                try {
                    encoder.encodeKey(key, selection.vectors(), selection.rows()[from + count], out);
                } catch (Exception failsAgainAsRecord) {
                    out.truncate(start);
                    selection.refuse(from + count);
                    break;
                }
                bytes = out.length();
            }
            table.lookUp(count);
            for (int i = 0; i < count; i++) {
                matches[from + i] = table.match(i);
            }
        }
    }

    private void keepResults(Selection selection) {
        boolean keepsMatched = !join.ignoresMatched();
        boolean keepsUnmatched = !join.ignoresUnmatched();
        int[] rows = selection.rows();
        int kept = 0;
        for (int i = 0; i < selection.size(); i++) {
            rows[kept] = rows[i];
            matches[kept] = matches[i];
            kept += (matches[i] == BuildTable.NO_MATCH ? keepsUnmatched : keepsMatched) ? 1 : 0;
        }
        selection.keep(kept);
    }
}
