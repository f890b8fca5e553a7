package dev.jangada.engine.run;

import dev.jangada.engine.task.TaskException;
import java.io.IOException;
import java.util.Arrays;

/**
 * A moving view of records that are sorted by key. What it shows is valid until it advances. The fields are read by the
 * merge, which is why they are not private. Not thread-safe.
 */
public abstract class RecordCursor {

    /** Holds key and value of the current record. */
    protected byte[] bytes = new byte[0];
    /** Where the record starts: as run files have it, with the lengths, the key and the value in a row. */
    protected int start;
    /** Where the key starts. */
    protected int keyOffset;
    /** How long the key is. */
    protected int keyLength;
    /** Where the value starts. */
    protected int valueOffset;
    /** How long the value is. */
    protected int valueLength;
    /** The first word of the key; see {@link dev.jangada.api.internal.KeyBytes}. */
    protected long word;
    /** Whether the key is known to be that of the record before. If not, it may be so all the same. */
    protected boolean isRepeated;

    /** Moves to the next record; returns false at the end, after which nothing may be asked. */
    public abstract boolean advance() throws IOException, TaskException;

    /** Holds key and value of the current record. */
    public final byte[] bytes() {
        return bytes;
    }

    /** Where the key starts. */
    public final int keyOffset() {
        return keyOffset;
    }

    /** How long the key is. */
    public final int keyLength() {
        return keyLength;
    }

    /** Where the value starts. */
    public final int valueOffset() {
        return valueOffset;
    }

    /** How long the value is. */
    public final int valueLength() {
        return valueLength;
    }

    /** Shows the record that another cursor shows. */
    protected final void copyPositionFrom(RecordCursor other) {
        bytes = other.bytes;
        start = other.start;
        keyOffset = other.keyOffset;
        keyLength = other.keyLength;
        valueOffset = other.valueOffset;
        valueLength = other.valueLength;
        word = other.word;
        isRepeated = other.isRepeated;
    }

    /**
     * Compares two keys whose first words are equal.
     *
     * <p>When one of them has at most 8 bytes, it is a beginning of the other (what pads it are zeros there), so the
     * lengths decide.
     */
    static int compareBeyondWord(RecordCursor a, RecordCursor b) {
        if (a.keyLength <= Long.BYTES || b.keyLength <= Long.BYTES) {
            return Integer.compare(a.keyLength, b.keyLength);
        }
        return Arrays.compareUnsigned(
                a.bytes,
                a.keyOffset + Long.BYTES,
                a.keyOffset + a.keyLength,
                b.bytes,
                b.keyOffset + Long.BYTES,
                b.keyOffset + b.keyLength);
    }
}
