package dev.jangada.formats;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.common.OutputNames;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Optional;

/**
 * A sliding buffer over the content of a file. Readers return records as views of this buffer, without copying them.
 * The buffer grows only when a single record does not fit. Not thread-safe.
 *
 * <p>The window is {@code bytes()[start()..limit())}, and holds the content from {@link #position()} on.
 */
public final class InputWindow {

    /** The maximum number of bytes in one read. */
    static final int CHUNK_BYTES = 256 << 10;

    /** The maximum length of a record, regardless of the heap size. */
    static final int MAX_RECORD_BYTES = 1 << 30;

    private static final int MIN_CAPACITY = 4 << 10;

    /**
     * A record needs this many times its size in heap: here while the buffer grows, and later in the task's buffers.
     */
    private static final int COPIES = 3;

    private final InputRange range;
    private final boolean skipsBoms;
    private InputStream in;
    private byte[] bytes;
    private int start;
    private int limit;
    private long position;
    private long end;
    private boolean checksConcatenation;

    private InputWindow(InputRange range, long position, int capacity) throws IOException {
        this.range = range;
        this.skipsBoms = !OutputNames.isPart(range.fileName());
        this.in = ContentStream.unwrap(range.openStream(position));
        this.bytes = new byte[capacity];
        this.position = position;
        this.end = range.end();
    }

    /** Opens a window on uninterpreted bytes, from a position on. */
    static InputWindow ofBytes(InputRange range, long position) throws IOException {
        return new InputWindow(range, position, defaultCapacity(range));
    }

    /** Opens a window on a whole file, converted to UTF-8 if it declares another encoding. */
    static InputWindow ofDocument(InputRange range) throws IOException {
        boolean fits = range.end() < Runtime.getRuntime().maxMemory() / COPIES && range.end() < MAX_RECORD_BYTES;
        InputWindow window = new InputWindow(range, 0, fits ? (int) range.end() + 1 : defaultCapacity(range));
        window.transcodeIfDeclared();
        window.skipFirstBom();
        return window;
    }

    /**
     * Opens a window on lines of text. Unless the range starts the file, the window starts one byte before the range,
     * so that the reader can see whether a line ends there.
     */
    static InputWindow ofLines(InputRange range) throws IOException {
        return ofText(range, Math.max(0, range.start() - 1), range.start() == 0 && range.end() > 0);
    }

    /**
     * Opens a window on text, from a position on.
     *
     * @param checksHead whether to apply the rules of {@link TextEncoding}; the position must then be 0
     */
    public static InputWindow ofText(InputRange range, long position, boolean checksHead) throws IOException {
        InputWindow window = ofBytes(range, position);
        if (checksHead) {
            window.transcodeIfDeclared();
            window.require(TextEncoding.HEAD_BYTES);
            TextEncoding.requireText(range.fileName(), window.bytes, window.start, window.limit);
            window.skipFirstBom();
            window.checkConcatenation(window.start);
        }
        window.checksConcatenation = true;
        return window;
    }

    /** Keeps the buffer of a small range small, because a split may consist of thousands of files. */
    private static int defaultCapacity(InputRange range) throws IOException {
        long length = range.end() == Long.MAX_VALUE ? range.fileLength() : range.end() - range.start();
        return (int) Math.min(CHUNK_BYTES, Math.max(MIN_CAPACITY, Long.highestOneBit(length) << 1));
    }

    private void transcodeIfDeclared() throws IOException {
        require(Integer.BYTES);
        Optional<Charset> charset = TextEncoding.declaredCharset(bytes, start, limit);
        if (charset.isEmpty()) {
            return;
        }
        String fileName = range.fileName();
        if (OutputNames.isPart(fileName)) {
            throw TextEncoding.ambiguousPart(fileName, charset.get().name());
        }
        if (range.end() < range.fileLength()) {
            throw new IllegalStateException("file " + fileName + " is " + charset.get() + " and must not be split");
        }
        in = new UnicodeTranscoder(fileName, takeBack(), charset.get());
        end = Long.MAX_VALUE;
    }

    /** Makes each line end with LF, if the lines of the file end with CR. The window must be at the file's start. */
    public void replaceLoneReturns() throws IOException {
        if (LoneReturns.mayEndLines(range.fileName(), bytes, start, limit)) {
            require(LoneReturns.HEAD_BYTES);
            if (LoneReturns.endLines(range.fileName(), bytes, start, limit)) {
                in = new LoneReturns(takeBack());
            }
        }
    }

    /** Empties the window, and returns a stream of its bytes and all later ones. */
    private InputStream takeBack() {
        InputStream head = new ByteArrayInputStream(Arrays.copyOfRange(bytes, start, limit));
        limit = start;
        return new SequenceInputStream(head, in);
    }

    private void skipFirstBom() throws IOException {
        require(TextEncoding.BOM_BYTES + 1);
        if (bomLength() > 0) {
            drop(TextEncoding.BOM_BYTES);
            if (start < limit) {
                end = Math.max(end, position + 1); // The first line belongs to the first range, however short that is.
            }
        }
    }

    /** Returns how many bytes at the start of the window are byte order marks that are not part of the text. */
    int bomLength() {
        return skipsBoms ? TextEncoding.bomLength(bytes, start, limit) : 0;
    }

    /** Returns the array that holds the window. {@link #readMore()} may replace it. */
    public byte[] bytes() {
        return bytes;
    }

    public int start() {
        return start;
    }

    public int limit() {
        return limit;
    }

    /** Returns the number of bytes in the window. */
    public int length() {
        return limit - start;
    }

    /** Returns the offset in the content of the window's first byte. */
    public long position() {
        return position;
    }

    /** Returns the end of the range, or the end of the content once a read has found that to be earlier. */
    long end() {
        return end;
    }

    /** Returns whether a record that starts at the window's first byte belongs to the range. */
    boolean isInRange() {
        return position < end;
    }

    /** Removes bytes from the start of the window. */
    public void drop(int count) {
        start += count;
        position += count;
    }

    /** Extends the window to at least {@code count} bytes; returns false if the content ends first. */
    public boolean require(int count) throws IOException {
        while (limit - start < count) {
            if (!readMore()) {
                return false;
            }
        }
        return true;
    }

    /** Extends the window by at least one byte; returns false at the end of the content. */
    public boolean readMore() throws IOException {
        makeRoom();
        int count = in.read(bytes, limit, Math.min(CHUNK_BYTES, bytes.length - limit));
        if (count < 0) {
            end = Math.min(end, position + length());
            return false;
        }
        limit += count;
        if (checksConcatenation) {
            // A signature may start in the previous read.
            checkConcatenation(Math.max(start, limit - count - Compression.SIGNATURE_BYTES));
        }
        return true;
    }

    private void checkConcatenation(int from) throws FormatException {
        ConcatenationCheck.check(range.fileName(), bytes, from, limit, position + from - start);
    }

    private void makeRoom() throws FormatException {
        if (start == limit) {
            start = 0;
            limit = 0;
        } else if (bytes.length - limit < bytes.length / 2 && start > 0) {
            System.arraycopy(bytes, start, bytes, 0, limit - start);
            limit -= start;
            start = 0;
        }
        if (limit == bytes.length) {
            checkCanGrow(Runtime.getRuntime().maxMemory());
            bytes = Arrays.copyOf(bytes, Math.max(MIN_CAPACITY, bytes.length * 2));
        }
    }

    /** Names a record that is too large. An {@link OutOfMemoryError} would not tell the user which record it is. */
    void checkCanGrow(long heapBytes) throws FormatException {
        if (bytes.length >= MAX_RECORD_BYTES) {
            throw new FormatException(describeLargeRecord() + ": make the records smaller");
        }
        if (bytes.length >= heapBytes / COPIES) {
            throw new FormatException(describeLargeRecord() + ", which is too large for a heap of " + (heapBytes >> 20)
                    + " MiB: make the records smaller, or give the worker more memory");
        }
    }

    private String describeLargeRecord() {
        return "file " + range.fileName() + " has a record of more than " + bytes.length + " bytes at byte offset "
                + position;
    }
}
