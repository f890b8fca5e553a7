package dev.jangada.formats;

import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.Splitting;
import dev.jangada.api.text.Utf8;
import java.io.IOException;

/**
 * The base of formats that have one record in each line of text. It finds the lines and applies the rules of {@link
 * TextEncoding}; a subclass parses a line.
 *
 * @param <T> the class of the records
 */
public abstract class LineFormat<T> implements ReadFormat<T> {

    private final boolean isNumbered;

    LineFormat(boolean isNumbered) {
        this.isNumbered = isNumbered;
    }

    /**
     * Returns the record in a line. An exception marks the line as a bad record.
     *
     * @param line the line without its LF; valid until the next line is read
     */
    public abstract T parse(Utf8 line);

    /** Throws if the first line of a file is not a record. Some of the text after it may show that. */
    void checkFirstLine(Utf8 line, Utf8 after) {}

    /** Returns whether a line is left out, without being a bad record. */
    boolean skips(Utf8 line) {
        return false;
    }

    @Override
    public final Splitting splitting() {
        return isNumbered ? Splitting.NUMBERED_LINES : Splitting.LINES;
    }

    /**
     * A UTF-16 or UTF-32 file cannot be split, because offsets refer to its UTF-8 form. Nor can a file whose lines end
     * with CR.
     */
    @Override
    public final boolean canSplit(InputRange file) throws IOException {
        return TextEncoding.isPlainText(file) && !LoneReturns.endLines(file);
    }

    @Override
    public Reader<T> open(InputRange range) throws IOException {
        return new LineReader<>(this, range);
    }

    /**
     * Opens a reader for a whole file whose head the caller has examined through a window, without dropping from it.
     */
    public final Reader<T> open(InputRange file, InputWindow window) throws IOException {
        return new LineReader<>(this, file, window);
    }
}
