package dev.jangada.formats;

import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;

/**
 * The stream that a format receives from {@code InputRange.openStream}. Owned by one thread.
 *
 * <p>Readers often take a short read, or {@code available() == 0}, for the end of the file. On a raw storage or
 * decompression stream that would silently drop records, so this stream makes both assumptions true.
 */
public final class ContentStream extends InputStream {
    private static final int NONE = -2;

    private final InputStream source;

    /** The result of the read by which {@link #available} has looked ahead, or {@link #NONE}. */
    private int next = NONE;

    /** Wraps a stream. Closing this stream does not close {@code source}. */
    public ContentStream(InputStream source) {
        this.source = source;
    }

    /** Returns the raw stream behind an unread stream, for a reader that handles short reads itself. */
    static InputStream unwrap(InputStream stream) {
        return stream instanceof ContentStream content ? content.source : stream;
    }

    @Override
    public int available() throws IOException {
        if (next == NONE) {
            next = source.read();
        }
        return next < 0 ? 0 : 1;
    }

    @Override
    public int read() throws IOException {
        int value = next == NONE ? source.read() : next;
        next = value < 0 ? value : NONE;
        return value;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, buffer.length);
        if (length == 0) {
            return 0;
        }
        int count = 0;
        if (next != NONE) {
            int first = read();
            if (first < 0) {
                return -1;
            }
            buffer[offset] = (byte) first;
            count = 1;
        }
        count += source.readNBytes(buffer, offset + count, length - count);
        return count == 0 ? -1 : count;
    }
}
