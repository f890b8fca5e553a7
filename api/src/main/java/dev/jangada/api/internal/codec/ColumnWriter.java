package dev.jangada.api.internal.codec;

import dev.jangada.api.text.ByteSink;

/** Appends the columns of a record with tabs between them. Used for one record. */
public final class ColumnWriter {
    private final ByteSink out;
    private int columns;
    private boolean isExact = true;

    public ColumnWriter(ByteSink out) {
        this.out = out;
    }

    /** Begins a column, which is what is then appended. */
    public ByteSink next() {
        if (columns++ > 0) {
            out.write((byte) '\t');
        }
        return out;
    }

    /** Leaves columns empty. */
    void skip(int empty) {
        for (int i = 0; i < empty; i++) {
            next();
        }
    }

    int length() {
        return out.length();
    }

    /** Notes whether only empty columns came since a length, where these say that there is nothing. */
    void requireText(int start) {
        int at = start;
        while (at < out.length() && out.bytes()[at] == '\t') {
            at++;
        }
        isExact &= at < out.length();
    }

    /** How many columns there are; 0 if their reader would take something in them for missing. */
    public int columns() {
        return isExact ? columns : 0;
    }
}
