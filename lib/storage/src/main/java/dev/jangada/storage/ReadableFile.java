package dev.jangada.storage;

import dev.jangada.common.ExternalFile;
import java.io.Closeable;

/** An open file that supports positional reads. Thread-safe. */
public interface ReadableFile extends ExternalFile.Source, Closeable {

    /**
     * Hints that the bytes from {@code from} to {@code to}, and perhaps a few more, will be read sequentially. A remote
     * storage can then fetch them with one request.
     */
    default void expect(long from, long to) throws StorageException {}

    /** Returns the file's current length in bytes. */
    long length() throws StorageException;

    /**
     * Returns whether the file is unchanged since it was listed. If so, all earlier reads returned the listed content.
     *
     * @param version an {@link InputFile#version}
     * @throws StorageException if the storage fails
     */
    boolean isVersion(long version) throws StorageException;

    /**
     * Reads bytes at a position. Like {@link java.io.InputStream#read(byte[], int, int)}, it may return fewer bytes
     * than requested.
     *
     * @param position the offset in the file
     * @return the number of bytes read, which is at least 1 if {@code length} is positive, or -1 at the end of the file
     * @throws StorageException if the file cannot be read
     */
    int read(long position, byte[] buffer, int offset, int length) throws StorageException;

    /** Reads {@code length} bytes, or fewer if the file ends before, and returns their number. */
    default int readFully(long position, byte[] buffer, int offset, int length) throws StorageException {
        int done = 0;
        for (int read = 0; read >= 0 && done < length; done += Math.max(0, read)) {
            // Read in chunks, because a channel allocates a direct buffer as large as the request.
            read = read(position + done, buffer, offset + done, Math.min(1 << 20, length - done));
        }
        return done;
    }

    @Override
    void close() throws StorageException;
}
