package dev.jangada.formats;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.Newline;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.Splitting;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Reads records of a fixed length. This is the format of {@code FixedLength.of}.
 *
 * <p>If the job declares a newline, it must follow every record and is returned as part of the record. It is added to a
 * last record that lacks it. If the job declares nothing, records have no separator, but a file whose first records are
 * all followed by a newline is rejected: reading it would shift every record after the first.
 */
public final class FixedLengthFormat implements ReadFormat<Utf8> {

    /** How many records are examined for an undeclared newline. Random data never has one after so many. */
    private static final int MAX_EXAMINED_RECORDS = 16;

    /** A single newline in the right place may be chance. */
    private static final int MIN_EXAMINED_RECORDS = 2;

    private final int recordBytes;
    private final Optional<Newline> declared;
    private final byte[] newline;

    /** The distance between the starts of two records. */
    private final int stride;

    /**
     * Creates the format.
     *
     * @param recordBytes the length of a record without its newline, from 1 to 2<sup>28</sup>
     * @param declared the separator after each record, if the job has declared one
     */
    public FixedLengthFormat(int recordBytes, Optional<Newline> declared) {
        this.recordBytes = recordBytes;
        this.declared = declared;
        this.newline = bytesOf(declared.orElse(Newline.NONE));
        this.stride = recordBytes + newline.length;
    }

    private static byte[] bytesOf(Newline newline) {
        return switch (newline) {
            case NONE -> new byte[0];
            case LF -> new byte[] {'\n'};
            case CRLF -> new byte[] {'\r', '\n'};
        };
    }

    @Override
    public String id() {
        return "fixed(" + recordBytes + declared.map(value -> ", " + value).orElse("") + ")";
    }

    @Override
    public Type<Utf8> type() {
        return Type.TEXT;
    }

    @Override
    public Splitting splitting() {
        return Splitting.BYTES;
    }

    @Override
    public Reader<Utf8> open(InputRange range) throws IOException {
        InputWindow window = InputWindow.ofBytes(range, (range.start() + stride - 1) / stride * stride);
        if (declared.isEmpty() && range.start() == 0) {
            rejectUndeclaredNewline(range.fileName(), window);
        }
        return new FixedLengthReader(range.fileName(), window);
    }

    private void rejectUndeclaredNewline(String fileName, InputWindow window) throws IOException {
        for (Newline candidate : List.of(Newline.LF, Newline.CRLF)) {
            if (followsFirstRecords(bytesOf(candidate), window)) {
                throw new FormatException("file " + fileName + " has a newline (" + candidate + ") after each of its"
                        + " first records of " + recordBytes + " bytes: declare it with FixedLength.of(" + recordBytes
                        + ", Newline." + candidate + "), or with Newline.NONE if these bytes are data (for the built-in"
                        + " sort job, use --arg newline=lf, crlf or none)");
            }
        }
    }

    private boolean followsFirstRecords(byte[] separator, InputWindow window) throws IOException {
        int length = recordBytes + separator.length;
        int limit = Math.max(MIN_EXAMINED_RECORDS, Math.min(MAX_EXAMINED_RECORDS, InputWindow.CHUNK_BYTES / length));
        int records = 0;
        while (records < limit && window.require((records + 1) * length)) {
            records++;
            if (!endsWith(window, records * length, separator)) {
                return false;
            }
        }
        return records >= MIN_EXAMINED_RECORDS;
    }

    /** Returns whether the first {@code length} bytes of the window end with a separator. */
    private static boolean endsWith(InputWindow window, int length, byte[] separator) {
        int end = window.start() + length;
        return Arrays.equals(window.bytes(), end - separator.length, end, separator, 0, separator.length);
    }

    /** Reads the records that start in one range. Not thread-safe. */
    private final class FixedLengthReader implements Reader<Utf8> {

        private final String fileName;
        private final InputWindow window;
        private Utf8 record = new Utf8();
        private long bytesRead;

        /** The stored length of the current record. These bytes stay in the window until the next call of next. */
        private int consumed;

        FixedLengthReader(String fileName, InputWindow window) {
            this.fileName = fileName;
            this.window = window;
        }

        @Override
        public boolean next() throws IOException {
            EngineAccess.expire(record);
            window.drop(consumed);
            consumed = 0;
            if (!window.isInRange()) {
                return false;
            }
            if (!window.require(stride)) {
                return readLastRecord();
            }
            if (newline.length > 0 && !endsWith(window, stride, newline)) {
                throw new FormatException("file " + fileName + " has no newline (" + declared.orElseThrow()
                        + ") after the record of " + recordBytes + " bytes at byte offset " + window.position()
                        + ": check the record length and the newline that the job declares");
            }
            record = Utf8.wrap(window.bytes(), window.start(), stride);
            consumed = stride;
            bytesRead += consumed;
            return true;
        }

        /** Handles the end of the file, where fewer bytes than a stride remain. */
        private boolean readLastRecord() throws FormatException {
            if (window.length() == 0) {
                return false;
            }
            // A short last record with its newline can have the same length as a whole record without one.
            boolean isShort = newline.length > 0
                    && window.length() >= newline.length
                    && endsWith(window, window.length(), newline);
            if (window.length() != recordBytes || isShort) {
                throw new FormatException("file " + fileName + " does not consist of records of " + stride + " bytes: "
                        + window.length() + " bytes are left over at byte offset " + window.position());
            }
            byte[] completed = Arrays.copyOfRange(window.bytes(), window.start(), window.start() + stride);
            System.arraycopy(newline, 0, completed, recordBytes, newline.length);
            record = Utf8.wrap(completed);
            consumed = recordBytes;
            bytesRead += consumed;
            return true;
        }

        @Override
        public Utf8 record() {
            return record;
        }

        @Override
        public long offset() {
            return window.position();
        }

        @Override
        public long bytesRead() {
            return bytesRead;
        }

        @Override
        public void close() {
            EngineAccess.expire(record);
        }
    }
}
