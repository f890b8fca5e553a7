package dev.jangada.engine.run;

import dev.jangada.api.text.ByteSink;
import dev.jangada.engine.task.RecordLocation;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the input locations in an intermediate result. Each location is an extra record before the record
 * that it describes; see {@code docs/internals/formats/run-file.md}. An instance processes one run file from its start.
 * Owned by one thread.
 */
public final class StoredLocation implements RecordLocation {
    private static final byte NONE = 0;
    private static final byte GENERATED = 1;
    private static final byte SAME_FILE = 2;
    private static final byte NEW_FILE = 3;
    private static final int KIND_BITS = 2;
    private static final byte[] NO_NAME = {};

    private final ByteSink encoded = new ByteSink(32);
    private byte kind = NONE;
    /** The most recent file name. */
    private String file = "";

    private long offset;
    /** The most recent known line number. */
    private long lineNumber;

    private boolean hasLineNumber;
    /** The read position in the cursor's array. */
    private int position;

    /** Appends a location. Numbers are stored as deltas, which usually take one or two bytes. */
    public void write(RecordLocation location, RunWriter out) throws IOException {
        byte[] name = NO_NAME;
        encoded.clear();
        if (location.hasLocation()) {
            String now = location.fileOrNull();
            kind = now == null ? GENERATED : now.equals(file) ? SAME_FILE : NEW_FILE;
            if (now != null && kind == NEW_FILE) {
                file = now;
                // Stored as UTF-16, because a name may contain unpaired surrogates.
                name = new byte[now.length() * Character.BYTES];
                ByteBuffer.wrap(name).asCharBuffer().put(now);
            }
            writeNumber(((location.offset() - offset) << KIND_BITS) | kind);
            offset = location.offset();
            if (location.lineNumber() != 0) {
                writeNumber(location.lineNumber() - lineNumber);
                lineNumber = location.lineNumber();
            }
        } else {
            writeNumber(NONE);
        }
        out.append(name, 0, name.length, encoded.bytes(), 0, encoded.length());
    }

    /**
     * Appends the mark that starts a unit. It is a location of no kind with a key, and describes no record. The
     * locations after it start from zero, so units can be concatenated.
     */
    public static void writeMark(byte[] identity, RunWriter out) throws IOException {
        out.append(identity, 0, identity.length, new byte[] {NONE}, 0, 1);
    }

    /** Writes a signed number as a varint in zigzag encoding. */
    private void writeNumber(long number) {
        long rest = (number << 1) ^ (number >> (Long.SIZE - 1));
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
            encoded.write((byte) (rest | 0x80));
        }
        encoded.write((byte) rest);
    }

    /** Loads the location from the current record of a cursor. Returns false if that record is the mark of a unit. */
    public boolean read(RecordCursor cursor) {
        if (cursor.keyLength() > 0 && cursor.bytes()[cursor.valueOffset()] == NONE) {
            kind = NONE;
            file = "";
            offset = 0;
            lineNumber = 0;
            return false;
        }
        position = cursor.valueOffset();
        long first = readNumber(cursor.bytes());
        kind = (byte) (first & ((1 << KIND_BITS) - 1));
        offset += first >> KIND_BITS;
        hasLineNumber = position < cursor.valueOffset() + cursor.valueLength();
        if (hasLineNumber) {
            lineNumber += readNumber(cursor.bytes());
        }
        if (kind == NEW_FILE) {
            file = ByteBuffer.wrap(cursor.bytes(), cursor.keyOffset(), cursor.keyLength())
                    .asCharBuffer()
                    .toString();
        }
        return true;
    }

    private long readNumber(byte[] bytes) {
        long zigzag = 0;
        byte next;
        int shift = 0;
        do {
            next = bytes[position++];
            zigzag |= (next & 0x7fL) << shift;
            shift += 7;
        } while (next < 0);
        return (zigzag >>> 1) ^ -(zigzag & 1);
    }

    @Override
    public boolean hasLocation() {
        return kind != NONE;
    }

    @Override
    public @Nullable String fileOrNull() {
        return kind == SAME_FILE || kind == NEW_FILE ? file : null;
    }

    @Override
    public long offset() {
        return offset;
    }

    @Override
    public long lineNumber() {
        return hasLineNumber ? lineNumber : 0;
    }
}
