package dev.jangada.formats;

import dev.jangada.api.format.InputRange;
import dev.jangada.api.function.TextSearch;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.internal.text.ByteSearch;
import dev.jangada.api.text.Utf8;
import java.io.IOException;

/**
 * Reads only the lines that contain a text. It searches the whole window at once, and only counts the lines before a
 * match. Not thread-safe.
 */
final class SearchingLineReader extends LineReader<Utf8> {

    private final ByteSearch search;
    private long filteredRecords;
    private long filteredBytes;

    SearchingLineReader(TextFormat format, InputRange range, TextSearch search) throws IOException {
        super(format, range);
        this.search = EngineAccess.searchOf(search);
    }

    @Override
    boolean seek() throws IOException {
        int searched = 0;
        while (window.isInRange()) {
            int match = search.find(window.bytes(), window.start() + searched, window.limit());
            if (match >= 0) {
                skipTo(Newlines.findLast(window.bytes(), window.start(), match) + 1);
                return window.isInRange();
            }
            skipTo(Newlines.findLast(window.bytes(), window.start(), window.limit()) + 1);
            searched = Math.max(0, window.length() - search.length() + 1);
            if (window.isInRange() && !window.readMore()) {
                skipTo(window.limit()); // the file's last line, which has no LF
            }
        }
        return false;
    }

    /** Moves the window to an index at which a line starts or the file ends, and counts the skipped lines. */
    private void skipTo(int index) {
        int start = window.start();
        int count = index - start;
        if (count <= 0) {
            return;
        }
        // Lines that start after the end of the range are counted by the next range.
        int inRange = (int) Math.min(count, window.end() - window.position());
        filteredRecords += 1 + Newlines.count(window.bytes(), start, start + inRange - 1);
        int lineEnd = inRange == count ? index - 1 : Newlines.find(window.bytes(), start + inRange - 1, index);
        filteredBytes += (lineEnd < 0 ? index : lineEnd + 1) - start;
        window.drop(count);
    }

    @Override
    public long filteredRecords() {
        return filteredRecords;
    }

    @Override
    public long bytesRead() {
        return super.bytesRead() + filteredBytes;
    }
}
