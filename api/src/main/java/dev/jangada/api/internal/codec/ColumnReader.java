package dev.jangada.api.internal.codec;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.text.Utf8;

/** Reads the tab-separated columns of one line in sequence. Used by one thread. */
public final class ColumnReader {
    private final Utf8 line;
    private final ColumnLayout names;
    private int at;
    private int taken;

    /** Creates a reader for a line whose number of columns has been checked. */
    ColumnReader(Utf8 line, ColumnLayout names) {
        this.line = line;
        this.names = names;
    }

    boolean hasNext() {
        return at <= line.length();
    }

    /** Returns whether exactly one empty column remains. */
    boolean endsEmpty() {
        return at == line.length();
    }

    public Utf8 next() {
        int tab = line.indexOf((byte) '\t', at);
        int end = tab < 0 ? line.length() : tab;
        Utf8 column = line.slice(at, end);
        at = end + 1;
        taken++;
        return column;
    }

    /** Skips the next columns if all of them are empty, and returns whether it did. */
    boolean skipEmpty(int columns) {
        int end = at + columns - 1;
        for (int i = at; i <= end && i < line.length(); i++) {
            if (line.byteAt(i) != '\t') {
                return false;
            }
        }
        at = end + 1;
        taken += columns;
        return true;
    }

    /** Returns the exception for the column that was read last. */
    public JobDefinitionException invalidColumn(Utf8 column, IllegalArgumentException cause) {
        return names.invalidColumn(taken, column, cause);
    }
}
