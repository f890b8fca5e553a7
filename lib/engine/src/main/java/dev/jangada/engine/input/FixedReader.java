package dev.jangada.engine.input;

import dev.jangada.api.format.Newline;
import dev.jangada.api.text.Utf8;
import dev.jangada.engine.task.InputException;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.graph.SourceKind;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads records of a fixed length that start in a split. A declared newline belongs to each record.
 */
final class FixedReader extends RecordReader {

    private final FileInput input;
    private final SourceKind.Fixed kind;
    private Utf8 record = new Utf8();
    private boolean inRange;
    /** The length of a record and what follows it. */
    private final int stride;

    private final byte[] newline;
    private long offset;
    private long bytesRead;
    private int consumed;

    FixedReader(FileInput input, SourceKind.Fixed kind) {
        this.input = input;
        this.kind = kind;
        this.newline = SourceKind.Fixed.bytesOf(kind.newline().orElse(Newline.NONE));
        this.stride = kind.recordBytes() + newline.length;
    }

    @Override
    public boolean next() throws IOException, TaskException {
        record.end();
        input.drop(consumed);
        consumed = 0;
        while (!inRange || input.position() >= input.end() || !readRecord()) {
            if (!openRange()) {
                return false;
            }
        }
        return true;
    }

    private boolean openRange() throws IOException, TaskException {
        inRange = input.nextRange();
        if (!inRange) {
            return false;
        }
        long from = input.range().offset();
        if (from > 0) {
            input.moveTo((from + stride - 1) / stride * stride);
        } else {
            input.require(Math.max(2 * (stride + 2), (int) Math.min(FileInput.CHUNK, 16L * (stride + 2))));
            Optional<String> error =
                    kind.undeclaredNewline(input.range().displayName(), input.bytes(), input.start(), input.limit());
            if (error.isPresent()) {
                throw new InputException(error.get());
            }
        }
        return true;
    }

    /** Whether these bytes of the window come before a place. */
    private boolean isAt(int end, byte[] expected) {
        return Arrays.equals(input.bytes(), end - expected.length, end, expected, 0, expected.length);
    }

    /** Reads the record at the window's start, which is in the range; returns false if a decoded file ends there. */
    private boolean readRecord() throws IOException, TaskException {
        offset = input.position();
        if (input.require(stride)) {
            record = Utf8.wrap(input.bytes(), input.start(), stride);
            consumed = stride;
            if (newline.length > 0 && !isAt(input.start() + stride, newline)) {
                throw new InputException(kind.missingNewline(input.range().displayName(), offset));
            }
        } else {
            consumed = input.limit() - input.start();
            if (input.position() + consumed < input.end()) {
                throw input.endedEarly();
            }
            if (consumed == 0) {
                return false;
            }
            if (consumed != stride - newline.length || newline.length == 0) {
                throw new InputException("file " + input.range().displayName() + " does not consist of records of "
                        + stride + " bytes: " + consumed + " bytes are left over at byte offset " + offset);
            }
            byte[] completed = Arrays.copyOfRange(input.bytes(), input.start(), input.start() + stride);
            System.arraycopy(newline, 0, completed, consumed, newline.length);
            record = Utf8.wrap(completed, 0, stride);
        }
        bytesRead += consumed;
        return true;
    }

    @Override
    public Object record() {
        return record;
    }

    @Override
    public long bytesRead() {
        return bytesRead;
    }

    @Override
    public @Nullable String fileOrNull() {
        FileRange range = input.rangeOrNull();
        return range == null ? null : range.displayName();
    }

    @Override
    public long offset() {
        return offset;
    }

    @Override
    public void close() throws IOException {
        record.end();
        input.close();
    }
}
