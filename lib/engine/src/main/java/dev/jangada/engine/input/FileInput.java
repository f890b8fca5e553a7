package dev.jangada.engine.input;

import dev.jangada.api.internal.OutputNames;
import dev.jangada.engine.decode.Content;
import dev.jangada.engine.decode.DecodedFile;
import dev.jangada.engine.decode.FileDecoder;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.InputException;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.graph.ByteOrderMarks;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.Storage;
import java.io.Closeable;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A window on the file of the current range: bytes from a position on, in an array that grows as far as one record needs.
 * Goes through the ranges of a split one after the other, unpacks files that are packed, and fails when a file is not what it
 * was when the job was planned. Owned by one thread.
 */
final class FileInput implements Closeable {

    /** How much is read at once. */
    static final int CHUNK = 256 << 10;
    /** The first window of a small split. */
    private static final int SMALLEST = 4 << 10;
    /** The longest record that can be read, whatever the heap. */
    static final int LONGEST_RECORD = 1 << 30;
    /** A record is at least so often in the heap: here while the window grows, and in buffers after that. */
    private static final int COPIES = 3;

    private final RangeOpener ranges;
    private final Content content;
    private final CancellationCheck cancellation;
    private @Nullable FileRange range;
    private @Nullable ReadableFile file;
    /** What the file holds, if that is not what the storage reads. */
    private @Nullable DecodedFile decoded;
    /** What begins here belongs to others; unknown, and huge, until a decoded file has ended. */
    private long end;

    private byte[] bytes;
    /** The window: {@code bytes[start..limit)} are the file's bytes from {@code position} on. */
    private int start;

    private int limit;
    private long position;
    /** Whether what is read are lines; a file's first bytes may be anything. */
    private boolean isLines;

    private boolean mayHaveMarks;

    FileInput(List<FileRange> ranges, Content content, Storage storage, CancellationCheck cancellation) {
        this.ranges = new RangeOpener(ranges, storage);
        this.content = content;
        this.cancellation = cancellation;
        long total = 0;
        for (FileRange each : ranges) {
            total += each.length();
        }
        this.bytes = new byte[(int) Math.min(CHUNK, Math.max(SMALLEST, Long.highestOneBit(total) << 1))];
    }

    /**
     * Opens the next range, with a window at its start, or behind the mark of a text; returns false when there is none. What was
     * read of the range before is what was planned.
     */
    boolean nextRange() throws IOException, TaskException {
        if (file != null) {
            checkUnchanged(file);
        }
        closeFile();
        if (!ranges.hasNext()) {
            range = null;
            return false;
        }
        cancellation.check();
        range = ranges.next();
        file = ranges.open();
        // A reader begins a byte earlier, to see whether a line ends there.
        file.expect(Math.max(0, range.offset() - 1), range.end());
        checkUnchanged(file);
        end = range.end();
        moveTo(range.offset());
        isLines = false;
        mayHaveMarks = ByteOrderMarks.mayBeIn(range.path());
        if (range.offset() == 0 && range.length() > 0) {
            begin(file, range);
        }
        isLines = content == Content.LINES;
        if (isLines) {
            ConcatenationCheck.refuse(this, start);
        }
        return true;
    }

    private void checkUnchanged(ReadableFile opened) throws IOException, TaskException {
        FileRange now = range();
        if (now.version() != FileRange.ANY_VERSION && !opened.isVersion(now.version())) {
            throw new InputException(
                    "file " + now.displayName()
                            + " changed after the job was planned (or its rights or links did): run the job again, on a copy if somebody writes to the file");
        }
    }

    /** A file tells by its first bytes how it is read, and who reads them is the one to find out. */
    private void begin(ReadableFile opened, FileRange whole) throws IOException, TaskException {
        require((int) Math.min(FileDecoder.HEAD, Math.max(whole.length(), ByteOrderMarks.BYTES + 1)));
        FileDecoder decoder = FileDecoder.of(content, whole.displayName(), bytes, start, limit);
        if (!decoder.isPlain()) {
            if (OutputNames.isPart(whole.path())) {
                throw new InputException(
                        "file " + whole.displayName() + " is named like a part of an output, and begins like "
                                + decoder.format()
                                + ": if it is that, give its name an ending; if a job wrote such bytes as its first record,"
                                + " let it put something before them");
            }
            if (whole.length() != opened.length()) {
                throw new InputException("file " + whole.displayName() + " is " + decoder.format()
                        + ", but a worker of another version planned to cut it: run the job again");
            }
            byte[] head = Arrays.copyOfRange(bytes, start, limit);
            moveTo(0);
            end = Long.MAX_VALUE;
            decoded = new DecodedFile(decoder, new FileStream(head, opened), whole.displayName());
            require(ByteOrderMarks.BYTES + 1);
        }
        if (content != Content.RECORDS && markLength() > 0) {
            drop(ByteOrderMarks.BYTES);
            end = start == limit
                    ? end
                    : Math.max(end, position + 1); // The first line belongs to the file's first range.
        }
    }

    /** How many bytes at the start of the window are byte-order marks. */
    int markLength() {
        return mayHaveMarks ? ByteOrderMarks.length(bytes, start, limit) : 0;
    }

    /** Where the range ends: what starts there or later belongs to others, and a file that ends before is not whole. */
    long end() {
        return end;
    }

    /** The length of what the whole file holds, or 0 for a decoded file that was not read to its end. */
    long knownLength() throws IOException {
        if (file == null) {
            throw new IllegalStateException("no range is open");
        }
        if (decoded == null) {
            return file.length();
        }
        return end == Long.MAX_VALUE ? 0 : end;
    }

    /** The range that is open. */
    FileRange range() {
        if (range == null) {
            throw new IllegalStateException("no range is open");
        }
        return range;
    }

    /** The range that is open, or null before the first and after the last. */
    @Nullable
    FileRange rangeOrNull() {
        return range;
    }

    /** Empties the window and moves it. */
    void moveTo(long newPosition) {
        position = newPosition;
        start = 0;
        limit = 0;
    }

    /** Where in the file the window starts. */
    long position() {
        return position;
    }

    /** The array with the window; changes when more is read. */
    byte[] bytes() {
        return bytes;
    }

    /** Where the window starts in the array. */
    int start() {
        return start;
    }

    /** Where the window ends in the array. */
    int limit() {
        return limit;
    }

    /** Drops bytes from the start of the window. */
    void drop(int count) {
        start += count;
        position += count;
    }

    /** Widens the window by some of the file's next bytes; returns false at the end of the file. */
    boolean more() throws IOException, TaskException {
        cancellation.check();
        makeRoom();
        if (file == null) {
            throw new IllegalStateException("no range is open");
        }
        int most = Math.min(CHUNK, bytes.length - limit);
        int read = decoded == null
                ? file.read(position + (limit - start), bytes, limit, most)
                : readDecoded(file, decoded, most);
        if (read <= 0) {
            return false;
        }
        limit += read;
        if (isLines) {
            ConcatenationCheck.refuse(this, limit - read);
        }
        return true;
    }

    private int readDecoded(ReadableFile opened, DecodedFile content, int most) throws IOException, TaskException {
        try {
            int read = content.read(bytes, limit, most);
            if (read < 0) {
                end = position + (limit - start);
            }
            return read;
        } catch (InputException e) {
            checkUnchanged(opened);
            throw e;
        }
    }

    private void makeRoom() throws InputException {
        if (start == limit) {
            start = 0;
            limit = 0;
        } else if (bytes.length - limit < bytes.length / 2 && start > 0) {
            System.arraycopy(bytes, start, bytes, 0, limit - start);
            limit -= start;
            start = 0;
        }
        if (limit == bytes.length) {
            checkLength(Runtime.getRuntime().maxMemory());
            bytes = Arrays.copyOf(bytes, bytes.length * 2);
        }
    }

    /** Says now what would else end as an exhausted heap, without a word about the record. */
    void checkLength(long heap) throws InputException {
        if (bytes.length >= LONGEST_RECORD) {
            throw new InputException(tooLong() + ": records must be smaller");
        }
        if (bytes.length >= heap / COPIES) {
            throw new InputException(tooLong() + ", which is too much for a heap of " + (heap >> 20)
                    + " MiB: records must be smaller, or the worker's memory larger");
        }
    }

    private String tooLong() {
        return "file " + range().displayName() + " has a record of more than " + bytes.length + " bytes at byte offset "
                + position;
    }

    /** Widens the window to at least some bytes; returns false when the file ends before. */
    boolean require(int count) throws IOException, TaskException {
        while (limit - start < count) {
            if (!more()) {
                return false;
            }
        }
        return true;
    }

    /** The file ended before the range did. */
    TaskException endedEarly() throws IOException, TaskException {
        if (file != null) {
            checkUnchanged(file);
        }
        return new InputException("file " + range().displayName() + " ends at byte " + (position + (limit - start))
                + ", though it had at least " + end + " by its length: run the job on a copy of it");
    }

    @Override
    public void close() throws IOException {
        try (ranges) {
            closeFile();
        }
    }

    private void closeFile() throws IOException {
        try (ReadableFile toClose = file;
                DecodedFile first = decoded) {
            file = null;
            decoded = null;
        }
    }
}
