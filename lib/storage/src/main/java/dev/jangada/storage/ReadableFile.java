package dev.jangada.storage;

import java.io.Closeable;

/** An open file with reads at any position. Safe for use by several threads. */
public interface ReadableFile extends Closeable {

    /**
     * Announces that bytes are about to be read one after the other, and perhaps a few behind them. A storage for which each
     * request is a way over the network then makes one for all of them.
     */
    default void expect(long from, long to) throws StorageException {}

    /** The file's length in bytes now. */
    long length() throws StorageException;

    /**
     * Whether the file is the one that was listed, and nobody has written to it since. What was read before a true answer is
     * what was listed.
     *
     * @param version an {@link InputFile#version}
     * @throws StorageException if the storage does not say
     */
    boolean isVersion(long version) throws StorageException;

    /**
     * Reads bytes at a position. Like {@link java.io.InputStream#read(byte[], int, int)} it may return fewer bytes
     * than asked for.
     *
     * @param position where to start, in bytes from the start of the file
     * @return how many bytes were read, at least 1 if {@code length} is positive, or -1 at the end of the file
     * @throws StorageException if the file cannot be read
     */
    int read(long position, byte[] buffer, int offset, int length) throws StorageException;

    @Override
    void close() throws StorageException;
}
