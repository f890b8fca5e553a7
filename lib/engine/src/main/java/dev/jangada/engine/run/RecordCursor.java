package dev.jangada.engine.run;

import dev.jangada.api.text.ByteSink;
import dev.jangada.engine.task.TaskException;
import java.io.Closeable;
import java.io.IOException;
import java.util.Arrays;

/**
 * A cursor over encoded records. The current record is valid until the cursor advances. The
 * merge reads the fields directly for speed. Not thread-safe.
 */
public abstract class RecordCursor implements Closeable {

    /** The array that holds the current record. */
    protected byte[] bytes = new byte[0];
    /** The offset of the record in run file format: the two lengths, the key and the value. */
    protected int start;
    /** The offset of the key. */
    protected int keyOffset;
    /** The length of the key. */
    protected int keyLength;
    /** The offset of the value. */
    protected int valueOffset;
    /** The length of the value. */
    protected int valueLength;
    /** The first 8 bytes of the key, as defined by {@link dev.jangada.common.KeyBytes}. */
    protected long word;
    /** True if the key is known to equal the previous key. False means unknown. */
    protected boolean isRepeated;

    /** True if the record starts a group, even if it has the previous key. False means unknown. */
    protected boolean startsGroup;

    /** Moves to the next record. Returns false at the end, after which the cursor must not be used. */
    public abstract boolean advance() throws IOException, TaskException;

    /** Returns true if no later record has the current key. False means unknown. */
    public boolean isLastOfKey() {
        return false;
    }

    /** Returns whether the current record is from the first input, if the cursor combines two. */
    public boolean isFromFirst() {
        return true;
    }

    /** Releases the file that the cursor has opened itself, if any. */
    @Override
    public void close() throws IOException {}

    /** Moves past one or more records, and appends them in run file format. Returns false at the end. */
    public boolean appendTo(ByteSink out) throws IOException, TaskException {
        boolean hasRecord = advance();
        if (hasRecord) {
            out.write(bytes, start, recordLength());
        }
        return hasRecord;
    }

    /** Returns the size of the current record in run file format. */
    public final int recordLength() {
        return valueOffset + valueLength - start;
    }

    /** Copies the current record in run file format. */
    public final void copyTo(byte[] target, int offset) {
        System.arraycopy(bytes, start, target, offset, recordLength());
    }

    /** Points this cursor at a record in run file format that this process has written. */
    protected final void pointAt(byte[] array, int offset) {
        bytes = array;
        start = offset;
        keyLength = Varint.read(array, offset);
        int next = offset + Varint.size(keyLength);
        valueLength = Varint.read(array, next);
        keyOffset = next + Varint.size(valueLength);
        valueOffset = keyOffset + keyLength;
    }

    /** Returns the array that holds the current record. */
    public final byte[] bytes() {
        return bytes;
    }

    /** Returns the offset of the key. */
    public final int keyOffset() {
        return keyOffset;
    }

    /** Returns the length of the key. */
    public final int keyLength() {
        return keyLength;
    }

    /** Returns the offset of the value. */
    public final int valueOffset() {
        return valueOffset;
    }

    /** Returns the length of the value. */
    public final int valueLength() {
        return valueLength;
    }

    /** Points this cursor at the current record of another cursor. */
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
     * <p>Words are padded with zeros. If either key has at most 8 bytes, it is a prefix of the other, so the lengths
     * decide.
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
