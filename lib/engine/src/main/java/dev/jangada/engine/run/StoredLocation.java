package dev.jangada.engine.run;

import dev.jangada.api.text.ByteSink;
import dev.jangada.engine.task.RecordLocation;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The input location of a record of an intermediate result. It is stored as a record of its own before that record; see {@code
 * docs/internals/formats/run-file.md}. One instance writes or reads one run file, from its start. Owned by one thread.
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
    /** The last file that was named. */
    private String file = "";

    private long offset;
    /** The last line number that was known. */
    private long lineNumber;

    private boolean hasLineNumber;
    /** Where in the cursor's array the next number is read. */
    private int position;

    /** Appends the location that a place is at. Numbers are stored as differences, which mostly take one or two bytes. */
    public void write(RecordLocation location, RunWriter out) throws IOException {
        byte[] name = NO_NAME;
        encoded.clear();
        if (location.hasLocation()) {
            String now = location.fileOrNull();
            kind = now == null ? GENERATED : now.equals(file) ? SAME_FILE : NEW_FILE;
            if (now != null && kind == NEW_FILE) {
                file = now;
                // Chars, because UTF-8 cannot hold every name.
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

    /** Writes a signed number as a varint in zigzag encoding. */
    private void writeNumber(long number) {
        long rest = (number << 1) ^ (number >> (Long.SIZE - 1));
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
            encoded.write((byte) (rest | 0x80));
        }
        encoded.write((byte) rest);
    }

    /** Becomes the location that the current record of a cursor holds. */
    public void read(RecordCursor cursor) {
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
