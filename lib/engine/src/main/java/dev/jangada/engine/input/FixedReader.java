package dev.jangada.engine.input;

import dev.jangada.api.text.Utf8;
import dev.jangada.engine.task.InputException;
import dev.jangada.engine.task.TaskException;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads records of a fixed length that start in a split. If a newline follows every record of a file, it belongs to them, and a
 * last record without one is given it, so that all records are alike. The first records of a file tell whether it is so, and a
 * later one that is not like them is an error.
 */
final class FixedReader extends RecordReader {

    private static final List<byte[]> NEWLINES = List.of(new byte[] {'\r', '\n'}, new byte[] {'\n'});
    /** How many records are looked at: as many random ones never end in newlines all. */
    private static final int MAX_LOOKS = 16;
    /** So many newlines in their places are no chance, whatever the file's length. */
    private static final int ENOUGH = 4;

    private final FileInput input;
    private final int recordBytes;
    private Utf8 record = new Utf8();
    private boolean inRange;
    /** The length of a record and what follows it. */
    private int stride;

    private byte[] newline = new byte[0];
    private long offset;
    private long bytesRead;
    private int consumed;

    FixedReader(FileInput input, int recordBytes) {
        this.input = input;
        this.recordBytes = recordBytes;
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
            input.moveTo(0);
        }
        findStride();
        if (from > 0) {
            input.moveTo((from + stride - 1) / stride * stride);
        }
        return true;
    }

    private void findStride() throws IOException, TaskException {
        stride = recordBytes;
        newline = new byte[0];
        for (byte[] each : NEWLINES) {
            if (recordBytes > each.length && newlinesAfter(recordBytes, each) > 1 && mayConsistOf(recordBytes, each)) {
                newline = each; // They are counted in.
                return;
            }
        }
        for (byte[] each : NEWLINES) {
            int length = recordBytes + each.length;
            int found = newlinesAfter(length, each);
            boolean isLikely = found > 1 && mayConsistOf(length, each);
            boolean isTheOnlyWay = found > 0 && input.knownLength() % recordBytes != 0;
            if (found >= ENOUGH || isLikely || isTheOnlyWay) {
                newline = each;
                stride = length;
                return;
            }
        }
    }

    /** How many of the first records end in a newline if they have this length; 0 if one does not. */
    private int newlinesAfter(int length, byte[] expected) throws IOException, TaskException {
        int looks = Math.max(2, Math.min(MAX_LOOKS, FileInput.CHUNK / length));
        int found = 0;
        while (found < looks && input.require((found + 1) * length)) {
            found++;
            if (!isAt(input.start() + found * length, expected)) {
                return 0;
            }
        }
        return found;
    }

    /** Whether the file's length is that of such records, the last one with its newline or without. */
    private boolean mayConsistOf(int length, byte[] expected) throws IOException {
        long rest = input.knownLength() % length;
        return rest == 0 || rest == length - expected.length;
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
            if (stride > recordBytes && !isAt(input.start() + stride, newline)) {
                throw new InputException("file " + input.range().displayName() + " has no newline after the record of "
                        + recordBytes + " bytes at byte offset " + offset + ", though the first records have one each");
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
