package dev.jangada.engine.shuffle;

import dev.jangada.engine.run.DiskTime;
import dev.jangada.engine.task.SegmentUnavailableException;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The temporary file to which an attempt appends the segments that do not fit into memory. Owned by one thread. */
final class FetchFile implements Closeable {

    private static final int BUFFER_BYTES = 64 << 10;

    private final Path path;
    private final OutputStream out;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int buffered;
    private long length;

    /** Supplies the bytes of a segment. Its failures are distinct from those of the local disk. */
    @FunctionalInterface
    interface Content {
        int read(byte[] buffer, int offset, int length) throws SegmentUnavailableException;
    }

    /** Creates a file with a unique name, because an attempt may read several inputs at once. */
    FetchFile(Path directory) throws IOException {
        this.path = Files.createTempFile(directory, "fetched-", ".seg");
        this.out = Files.newOutputStream(path, StandardOpenOption.WRITE);
    }

    Path path() {
        return path;
    }

    /** Returns the number of bytes appended so far. */
    long length() {
        return length;
    }

    /** Appends at most {@code limit} bytes. Returns their number, or -1 if the content has ended. */
    int append(long limit, Content content) throws IOException, SegmentUnavailableException {
        if (buffered == buffer.length) {
            flush();
        }
        int read = content.read(buffer, buffered, (int) Math.min(limit, buffer.length - buffered));
        if (read > 0) {
            buffered += read;
            length += read;
        }
        return read;
    }

    /** Writes the buffered bytes to the file. */
    void flush() throws IOException {
        long began = System.nanoTime();
        out.write(buffer, 0, buffered);
        DiskTime.addSince(began);
        buffered = 0;
    }

    /** Closes the file without flushing it, so that an attempt can clean up on a full disk. */
    @Override
    public void close() throws IOException {
        out.close();
    }
}
