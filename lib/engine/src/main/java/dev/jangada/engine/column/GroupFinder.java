package dev.jangada.engine.column;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.Selection;
import dev.jangada.engine.collect.AggregatingCollector;
import dev.jangada.planner.aggregate.GroupStates;
import dev.jangada.planner.column.ColumnPlan;
import dev.jangada.planner.column.ColumnValue;
import dev.jangada.planner.transform.RowFunction;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Adds the keys of selected rows to an {@link AggregatingCollector}. It encodes a key only if it does not remember the
 * group, by the dictionary codes of the row or by the key object. Owned by one thread.
 */
final class GroupFinder {
    private final AggregatingCollector collector;
    private final ColumnPlan.Key key;
    private final ValueEncoder encoder;
    private final RowCodes codes;
    private final ByteSink encoded = new ByteSink(64);

    /** Set if the key is an object anyway, unless its column has a dictionary or spans. */
    private final @Nullable RowFunction object;

    private int @Nullable [] coded;

    /** For each code, the length of the key above the group plus 1. It is 0 if the group is not known. */
    private long[] known = {};

    private int codesVersion = -1;
    private int tableVersion;

    /** The encoded size of each key of the last call of {@link #addKeys}. */
    final int[] lengths = new int[GroupStates.BATCH];

    GroupFinder(ColumnPlan.Key key, AggregatingCollector collector, Type<Object> keyType, RowFunctions functions) {
        this.collector = collector;
        this.key = key;
        this.encoder = new ValueEncoder(key.value(), keyType, functions);
        this.codes = new RowCodes(key.value().columns());
        boolean isObject = key.value() instanceof ColumnValue.Computed
                || (key.value() instanceof ColumnValue.Column column
                        && !column.type().isPrimitive());
        this.object = isObject ? functions.of(key.value()) : null;
    }

    /** Starts with a selection, which may afterwards only be cut short. */
    void start(Selection selection) {
        coded = codes.load(selection);
    }

    /**
     * Adds the keys of up to {@code count} rows from an index on, and returns their number. It adds fewer if they are
     * large, or if the run ends earlier.
     *
     * @param inserts whether new keys get a group
     */
    int addKeys(Selection selection, int from, int count, boolean inserts) {
        if (coded != null && !collector.isBypassing()) {
            return addByCode(selection, coded, from, count, inserts);
        } else if (object != null && inserts && collector.knowsKeys()) {
            int added = addByObject(selection, object, from, count);
            if (added > 0) {
                return added;
            }
        }
        encoder.require(selection);
        int end = Math.min(count, selection.size() - from);
        for (int i = 0; i < end; i++) {
            if (!encode(selection, from + i, i)) {
                return i;
            } else if (!collector.addKey(encoded.bytes(), 0, encoded.length())) {
                return i + 1;
            }
        }
        return Math.max(0, end);
    }

    /** Returns false if the run ends before the row, because its key fails. */
    private boolean encode(Selection selection, int index, int at) {
        encoded.clear();
        try {
            encoder.encodeKey(key, selection.vectors(), selection.rows()[index], encoded);
        } catch (Exception failsAgainAsRecord) {
            selection.refuse(index);
            return false;
        }
        lengths[at] = encoded.length();
        return true;
    }

    private int addByCode(Selection selection, int[] all, int from, int count, boolean inserts) {
        if (codesVersion != codes.version() || tableVersion != collector.version()) {
            codesVersion = codes.version();
            tableVersion = collector.version();
            known = known.length < codes.size() ? new long[codes.size()] : known;
            Arrays.fill(known, 0, codes.size(), 0);
        }
        int i = addKnown(all, from, 0, count);
        if (i == count) {
            return count;
        }
        int firstRow = collector.nextRow() - i;
        encoder.require(selection);
        int end = Math.min(count, selection.size() - from);
        for (boolean hasRoom = true; hasRoom && i < end && encode(selection, from + i, i); ) {
            hasRoom = collector.addKey(encoded.bytes(), 0, encoded.length());
            i = hasRoom ? addKnown(all, from, i + 1, end) : i + 1;
        }
        int[] groups = collector.groups(inserts);
        for (int k = 0; k < i; k++) {
            if (groups[firstRow + k] >= 0 && AggregatingCollector.mayRemember(lengths[k])) {
                known[all[from + k]] = (long) lengths[k] << Integer.SIZE | (groups[firstRow + k] + 1);
            }
        }
        return i;
    }

    /** Adds rows for as long as their groups are known, and returns the first that it has not added. */
    private int addKnown(int[] all, int from, int start, int end) {
        for (int i = start; i < end; i++) {
            long group = known[all[from + i]];
            if (group == 0) {
                return i;
            }
            collector.addKey((int) group - 1);
            lengths[i] = (int) (group >>> Integer.SIZE);
        }
        return end;
    }

    /** Adds rows for as long as the collector takes their key objects, and returns their number. */
    private int addByObject(Selection selection, RowFunction keys, int from, int count) {
        selection.require(key.value().columns());
        int end = Math.min(count, selection.size() - from);
        int i = 0;
        for (; i < end; i++) {
            Object found;
            try {
                found = keys.at(selection.vectors(), selection.rows()[from + i]);
            } catch (Exception failsAgainWhenEncoded) {
                break;
            }
            int group = collector.findGroup(found);
            if (group < 0 && encode(selection, from + i, i)) {
                group = collector.addGroup(found, encoded.bytes(), encoded.length());
            }
            if (group < 0) {
                break;
            }
            collector.addKey(group);
            lengths[i] = collector.keyLength(group);
        }
        return i;
    }
}
