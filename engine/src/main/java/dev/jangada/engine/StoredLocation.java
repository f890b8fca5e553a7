package dev.jangada.engine;

import dev.jangada.api.ByteSink;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.run.RunWriter;
import dev.jangada.engine.user.Place;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The input location of a record of an intermediate result. It is stored as a record of its own before that record; see {@code
 * docs/formats/run-file.md}. One instance writes or reads one run file, from its start. Owned by one thread.
 */
final class StoredLocation implements Place {
    private static final byte NONE = 0;
    private static final byte GENERATED = 1;
    private static final byte SAME_FILE = 2;
    private static final byte NEW_FILE = 3;
    private static final byte[] NO_NAME = {};

    private final ByteSink encoded = new ByteSink(32);
    private byte kind = NONE;
    /** The last file that was named. */
    private String file = "";

    private long offset;
    private long lineNumber;

    /** Appends the location that a place is at. */
    void write(Place place, RunWriter out) throws IOException {
        byte[] name = NO_NAME;
        encoded.clear();
        if (place.hasLocation()) {
            String now = place.fileOrNull();
            if (now == null || now.equals(file)) {
                encoded.write(now == null ? GENERATED : SAME_FILE);
            } else {
                encoded.write(NEW_FILE);
                file = now;
                // Chars, because UTF-8 cannot hold every name.
                name = new byte[now.length() * Character.BYTES];
                ByteBuffer.wrap(name).asCharBuffer().put(now);
            }
            encoded.writeLong(place.offset());
            if (place.lineNumber() != 0) {
                encoded.writeLong(place.lineNumber());
            }
        } else {
            encoded.write(NONE);
        }
        out.append(name, 0, name.length, encoded.bytes(), 0, encoded.length());
    }

    /** Becomes the location that the current record of a cursor holds. */
    void read(RecordCursor cursor) {
        ByteBuffer value = ByteBuffer.wrap(cursor.bytes(), cursor.valueOffset(), cursor.valueLength());
        kind = value.get();
        if (kind == NEW_FILE) {
            file = ByteBuffer.wrap(cursor.bytes(), cursor.keyOffset(), cursor.keyLength())
                    .asCharBuffer()
                    .toString();
        }
        offset = value.hasRemaining() ? value.getLong() : 0;
        lineNumber = value.hasRemaining() ? value.getLong() : 0;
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
        return lineNumber;
    }
}
