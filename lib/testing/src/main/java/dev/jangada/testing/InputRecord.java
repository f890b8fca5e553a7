package dev.jangada.testing;

import dev.jangada.api.Document;
import dev.jangada.api.text.Utf8;
import dev.jangada.planner.graph.SourceKind;
import java.util.Arrays;

/**
 * Holds a record of an input, of which each run makes a view of its own.
 *
 * @param source what it is a record of
 * @param place where it is
 * @param bytes its bytes; none if it is a number
 */
record InputRecord(SourceKind source, InputLocation place, Utf8 bytes) {
    /** Bytes of others lie around a record in the buffer of an engine, too: who forgets the offset sees them. */
    private static final int AROUND = 3;

    /** Shows a record to the functions of a program, and ends its view. */
    static final class View implements AutoCloseable {
        private final Object value;
        private final Utf8 text;
        private final byte[] buffer;
        private final byte spoiled;

        private View(Object value, Utf8 text, byte[] buffer, byte spoiled) {
            this.value = value;
            this.text = text;
            this.buffer = buffer;
            this.spoiled = spoiled;
        }

        Object value() {
            return value;
        }

        /** What looks at the view from now on fails, and what has kept its array sees other bytes. */
        @Override
        public void close() {
            text.end();
            Arrays.fill(buffer, spoiled);
        }
    }

    /** A view whose bytes turn into others when its time has come. */
    View open(byte spoiled) {
        byte[] buffer = new byte[bytes.length() + 2 * AROUND];
        Arrays.fill(buffer, spoiled);
        System.arraycopy(bytes.bytes(), bytes.offset(), buffer, AROUND, bytes.length());
        Utf8 text = Utf8.wrap(buffer, AROUND, bytes.length());
        Object value = text;
        if (source instanceof SourceKind.Documents) {
            value = new Document(place.file(), text);
        } else if (source instanceof SourceKind.Generated) {
            value = place.offset();
        }
        return new View(value, text, buffer, spoiled);
    }
}
