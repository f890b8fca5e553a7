package dev.jangada.formats;

import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.text.Utf8;
import dev.jangada.common.OutputNames;
import java.io.IOException;

/**
 * Reads the lines that start in a range. A line starts at offset 0 or after an LF, so a file can be split at any byte.
 * Not thread-safe.
 *
 * @param <T> the class of the records
 */
class LineReader<T> implements ReadFormat.Reader<T> {

    /** Starts at the beginning of a line whenever {@link #seek()} is called. */
    final InputWindow window;

    private final LineFormat<T> format;
    private final boolean isNumbered;
    private final boolean mayStartWithHeader;
    private Utf8 line = new Utf8();
    private long offset;
    private long lineNumber;
    private long bytesRead;
    private long records;

    /** The length of the current line with its LF. These bytes stay in the window until the next call of next. */
    private int consumed;

    LineReader(LineFormat<T> format, InputRange range) throws IOException {
        this(format, range, InputWindow.ofLines(range));
    }

    LineReader(LineFormat<T> format, InputRange range, InputWindow window) throws IOException {
        this.format = format;
        this.window = window;
        this.isNumbered = range.firstLineNumber() > 0;
        this.mayStartWithHeader = range.start() == 0 && !OutputNames.isPart(range.fileName());
        this.lineNumber = range.firstLineNumber() - 1;
        if (range.start() > 0) {
            skipPartialLine();
        } else if (range.end() > 0) {
            window.replaceLoneReturns();
        }
    }

    /** Moves past the next LF, or past the end of the range if no LF comes before it. */
    private void skipPartialLine() throws IOException {
        while (window.isInRange() && window.require(1)) {
            int newline = Newlines.find(window.bytes(), window.start(), window.limit());
            if (newline >= 0) {
                window.drop(newline + 1 - window.start());
                return;
            }
            window.drop(window.length());
        }
    }

    @Override
    public final boolean next() throws IOException {
        do {
            EngineAccess.expire(line);
            window.drop(consumed);
            consumed = 0;
            if (!window.isInRange() || !seek() || !readLine()) {
                return false;
            }
        } while (format.skips(line));
        records++;
        return true;
    }

    /** Skips lines that the job does not need; returns false if the range has no more lines. */
    boolean seek() throws IOException {
        return true;
    }

    /** Reads the line at the start of the window; returns false at the end of the file. */
    private boolean readLine() throws IOException {
        int scanned = 0;
        int newline = Newlines.find(window.bytes(), window.start(), window.limit());
        while (newline < 0) {
            scanned = window.length();
            if (!window.readMore()) {
                break;
            }
            newline = Newlines.find(window.bytes(), window.start() + scanned, window.limit());
        }
        int length = newline < 0 ? scanned : newline - window.start();
        int bom = window.bomLength(); // Any line can start with a mark if files were concatenated.
        if (newline < 0 && length == bom) {
            return false;
        }
        consumed = newline < 0 ? length : length + 1;
        line = Utf8.wrap(window.bytes(), window.start() + bom, length - bom);
        offset = window.position() + bom;
        lineNumber++;
        bytesRead += consumed;
        return true;
    }

    @Override
    public final T record() {
        if (records == 1 && mayStartWithHeader) {
            int length = Math.min(TextEncoding.HEAD_BYTES, window.length() - consumed);
            format.checkFirstLine(line, Utf8.wrap(window.bytes(), window.start() + consumed, length));
        }
        return format.parse(line);
    }

    @Override
    public final long offset() {
        return offset;
    }

    @Override
    public final long lineNumber() {
        return isNumbered ? lineNumber : 0;
    }

    @Override
    public long bytesRead() {
        return bytesRead;
    }

    @Override
    public final void close() {
        EngineAccess.expire(line);
    }
}
