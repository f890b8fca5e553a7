package dev.jangada.tables.model;

import dev.jangada.api.format.InputRange;
import dev.jangada.formats.InputWindow;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Finds the line numbers of ascending offsets in a text file, for the messages about bad rows. Owned by one thread. */
final class LineCounter {
    /** A task would take too long to count the lines before a later offset. */
    private static final long MAX_OFFSET = 4L << 30;

    private final InputRange range;
    private @Nullable InputWindow window;
    private long line = 1;

    LineCounter(InputRange range) {
        this.range = range;
    }

    /** Returns the number of the line at an offset, counted from 1, or 0 if it is not known. */
    long lineAt(long offset) {
        // The offsets in a part of a bzip2 file do not count from its start.
        if (offset > MAX_OFFSET || (range.start() > 0 && range.fileName().endsWith(".bz2"))) {
            return 0;
        }
        try {
            if (window == null) {
                window = InputWindow.ofText(range, 0, true);
                window.replaceLoneReturns();
            }
            InputWindow text = window;
            while (text.position() < offset && text.require(1)) {
                int length = (int) Math.min(text.length(), offset - text.position());
                for (int i = text.start(); i < text.start() + length; i++) {
                    line += text.bytes()[i] == '\n' ? 1 : 0;
                }
                text.drop(length);
            }
            return line;
        } catch (IOException e) {
            return 0; // The range reports the failure when it is closed.
        }
    }
}
