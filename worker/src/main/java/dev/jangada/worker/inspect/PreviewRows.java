package dev.jangada.worker.inspect;

import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.protocol.v1.PreviewRow;
import dev.jangada.protocol.v1.PreviewTable;
import dev.jangada.worker.attempt.Outcomes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the rows of a preview, whose columns may differ, and names each bound that they reach. One thread. */
final class PreviewRows {
    private static final int MAX_ROWS = 20;
    private static final int MAX_COLUMNS = 250;
    private static final int MAX_CELL_LENGTH = 200;

    /** No row is added once the cells have this length together. */
    private static final int MAX_TABLE_LENGTH = 32 << 10;

    private final Set<String> columns = new LinkedHashSet<>();
    private final List<Map<String, String>> rows = new ArrayList<>();
    private int length;
    private boolean hasMore;
    private boolean hasMoreColumns;
    private boolean hasLongCell;

    /** Returns a text that fits into a cell, and has no invisible control characters. */
    static String shortened(String text) {
        return PrintableText.ofLine(
                text.length() <= MAX_CELL_LENGTH ? text : Outcomes.head(text, MAX_CELL_LENGTH - 1) + "…");
    }

    /** Returns whether a row has been left out. */
    boolean hasMore() {
        return hasMore;
    }

    /** Adds a row, if there is room. Null stands for a missing value. */
    void add(Map<String, @Nullable String> row) {
        hasMore = rows.size() >= MAX_ROWS || length >= MAX_TABLE_LENGTH;
        if (hasMore) {
            return;
        }
        Map<String, String> kept = new HashMap<>();
        row.forEach((column, value) -> {
            if (columns.size() < MAX_COLUMNS) {
                columns.add(column);
            }
            if (!columns.contains(column)) {
                hasMoreColumns = true;
            } else if (value != null) {
                String cell = shortened(value);
                kept.put(column, cell);
                length += cell.length();
                hasLongCell |= value.length() > MAX_CELL_LENGTH;
            }
        });
        rows.add(kept);
    }

    /** Returns the table. {@code types} has the names of the known types by their columns. */
    PreviewTable.Builder table(Map<String, String> types) {
        PreviewTable.Builder table = PreviewTable.newBuilder();
        columns.forEach(
                column -> table.addColumns(shortened(column)).addTypes(shortened(types.getOrDefault(column, ""))));
        for (Map<String, String> row : rows) {
            PreviewRow.Builder cells = table.addRowsBuilder();
            for (String column : columns) {
                if (!row.containsKey(column)) {
                    cells.addMissing(cells.getCellsCount());
                }
                cells.addCells(row.getOrDefault(column, ""));
            }
        }
        if (hasMore) {
            table.addGaps("More rows follow.");
        }
        if (hasMoreColumns) {
            table.addGaps("Only the first " + MAX_COLUMNS + " columns are shown.");
        }
        if (hasLongCell) {
            table.addGaps("Values of more than " + MAX_CELL_LENGTH + " characters are cut, and end with \"…\".");
        }
        return table;
    }
}
