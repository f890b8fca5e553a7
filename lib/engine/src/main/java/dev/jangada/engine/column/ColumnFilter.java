package dev.jangada.engine.column;

import dev.jangada.common.type.Selection;
import dev.jangada.planner.column.ColumnPlan;
import dev.jangada.planner.transform.RowFunction;

/** Drops the rows that fail a pure condition. It tests equal dictionary codes only once. Owned by one thread. */
final class ColumnFilter {
    private static final byte PASSES = 1;
    private static final byte FAILS = 2;

    private final RowFunction condition;
    private final long columns;
    private final RowCodes codes;

    /** The result for each code, or 0 if it is not known yet. */
    private byte[] answers = {};

    private int version = -1;

    ColumnFilter(ColumnPlan.Filter filter, RowFunctions functions) {
        this.condition = functions.of(filter.condition());
        this.columns = filter.columns();
        this.codes = new RowCodes(columns);
    }

    void apply(Selection selection) {
        int[] coded = codes.load(selection);
        if (coded != null && version != codes.version()) {
            version = codes.version();
            answers = new byte[codes.size()];
        }
        if (coded == null || hasUnknownCodes(coded, selection.size())) {
            selection.require(columns);
        }
        int[] rows = selection.rows();
        int kept = 0;
        for (int i = 0; i < selection.size(); i++) {
            byte answer = coded == null ? 0 : answers[coded[i]];
            if (answer == 0) {
                try {
                    answer = condition.at(selection.vectors(), rows[i]) == null ? FAILS : PASSES;
                } catch (Exception failsAgainAsRecord) {
                    selection.refuse(i);
                    break;
                }
                if (coded != null) {
                    answers[coded[i]] = answer;
                }
            }
            rows[kept] = rows[i];
            kept += answer & PASSES;
        }
        selection.keep(kept);
    }

    private boolean hasUnknownCodes(int[] coded, int count) {
        for (int i = 0; i < count; i++) {
            if (answers[coded[i]] == 0) {
                return true;
            }
        }
        return false;
    }
}
