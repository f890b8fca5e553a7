package dev.jangada.tables.parquet;

import dev.jangada.api.format.InputRange;
import java.io.IOException;
import java.io.InputStream;

/** The bytes of one column of one row group, read through a buffer of bounded size. Owned by one thread. */
final class ChunkStream extends InputStream {

    private final InputRange file;
    private final long end;
    private final byte[] buffer;

    /** The offset in the file of the first byte after the buffer's content. */
    private long position;

    private int at;
    private int limit;

    ChunkStream(InputRange file, long start, long length, int maxBufferBytes) {
        this.file = file;
        this.position = start;
        this.end = start + length;
        this.buffer = new byte[(int) Math.min(length, maxBufferBytes)];
    }

    /** Returns the number of unread bytes. */
    long remaining() {
        return end - position + limit - at;
    }

    /** Reads from the file unless the buffer has unread bytes. Returns false at the end of the chunk. */
    boolean fill() throws IOException {
        if (at == limit) {
            at = 0;
            limit = position == end ? 0 : file.read(position, buffer, 0, (int) Math.min(buffer.length, end - position));
            position += limit;
        }
        return at < limit;
    }

    @Override
    public int read() throws IOException {
        return fill() ? buffer[at++] & 0xff : -1;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (length > 0 && !fill()) {
            return -1;
        }
        int count = Math.min(length, limit - at);
        System.arraycopy(buffer, at, bytes, offset, count);
        at += count;
        return count;
    }
}
