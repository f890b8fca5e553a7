package dev.jangada.api.internal.codec;

import dev.jangada.api.text.ByteSink;

/** Appends the columns of one record, separated by tabs. Used by one thread. */
public final class ColumnWriter {
    private final ByteSink out;
    private int columns;
    private boolean isExact = true;

    public ColumnWriter(ByteSink out) {
        this.out = out;
    }

    /** Starts a column, and returns the buffer to which the caller appends its text. */
    public ByteSink next() {
        if (columns++ > 0) {
            out.write((byte) '\t');
        }
        return out;
    }

    /** Appends empty columns. */
    void skip(int empty) {
        for (int i = 0; i < empty; i++) {
            next();
        }
    }

    int length() {
        return out.length();
    }

    /**
     * Marks the record as ambiguous if all columns written since {@code start} are empty, because a reader would treat
     * the value as absent.
     */
    void requireText(int start) {
        int at = start;
        while (at < out.length() && out.bytes()[at] == '\t') {
            at++;
        }
        isExact &= at < out.length();
    }

    /** Returns the number of columns, or 0 if a reader would mistake an empty text for an absent value. */
    public int columns() {
        return isExact ? columns : 0;
    }
}
