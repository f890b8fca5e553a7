package dev.jangada.formats;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.text.ByteSink;
import org.jspecify.annotations.Nullable;

/**
 * Converts encoded records or pairs to the bytes of a {@link TextWriteFormat}. Immutable.
 * A null column is not written.
 */
public final class RecordRenderer {
    private final @Nullable TextColumn keyColumn;
    private final @Nullable TextColumn valueColumn;
    private final boolean endsLine;

    RecordRenderer(@Nullable TextColumn keyColumn, @Nullable TextColumn valueColumn, boolean endsLine) {
        this.keyColumn = keyColumn;
        this.valueColumn = valueColumn;
        this.endsLine = endsLine;
    }

    /** Returns a renderer for the input of a command. It allows a CR, and gives its own remedy for a line break. */
    public RecordRenderer forCommand(String remedy) {
        return new RecordRenderer(
                keyColumn == null ? null : keyColumn.forCommand(remedy),
                valueColumn == null ? null : valueColumn.forCommand(remedy),
                endsLine);
    }

    /**
     * Appends a record.
     *
     * @throws FormatException if the line would not be read back as the same record
     */
    public void renderRecord(byte[] encoded, int offset, int length, ByteSink out) throws FormatException {
        if (valueColumn != null) {
            valueColumn.render(encoded, offset, length, out);
        }
        if (endsLine) {
            out.write((byte) '\n');
        }
    }

    /**
     * Appends a pair.
     *
     * @throws FormatException if the line would not be read back as the same pair
     */
    public void renderPair(
            byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength, ByteSink out)
            throws FormatException {
        if (keyColumn != null) {
            keyColumn.render(key, keyOffset, keyLength, out);
            if (valueColumn != null) {
                out.write((byte) '\t');
            }
        }
        renderRecord(value, valueOffset, valueLength, out);
    }
}
