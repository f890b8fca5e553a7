package dev.jangada.engine.input;

import dev.jangada.storage.ReadableFile;
import java.io.IOException;
import java.io.InputStream;

/** Reads a file from its start to its end, of which the first bytes are known. Does not close it. */
final class FileStream extends InputStream {

    private final byte[] head;
    private final ReadableFile file;
    private long position;

    FileStream(byte[] head, ReadableFile file) {
        this.head = head;
        this.file = file;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        if (position < head.length) {
            int known = Math.min(length, head.length - (int) position);
            System.arraycopy(head, (int) position, buffer, offset, known);
            position += known;
            return known;
        }
        int read = file.read(position, buffer, offset, length);
        position += Math.max(0, read);
        return read;
    }
}
