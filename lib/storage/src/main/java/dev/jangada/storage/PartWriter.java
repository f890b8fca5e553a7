package dev.jangada.storage;

import java.io.Closeable;

/**
 * Writes one attempt's version of one part, and computes its length and CRC32C. Owned by one thread.
 *
 * <p>Closing without a commit discards the part. Closing after a commit does nothing.
 */
public interface PartWriter extends Closeable {

    /**
     * Appends bytes. Writes may be unbuffered, so pass many bytes at once.
     *
     * @throws StorageException if the storage fails; the writer can then only be closed
     */
    void write(byte[] bytes, int offset, int length) throws StorageException;

    /**
     * Makes the part durable and ends writing.
     *
     * @param records the number of records in the part
     * @return the summary that the attempt reports to the leader
     * @throws StorageException if the part could not be made durable, or the job has ended
     */
    PartSummary commit(long records) throws StorageException;

    @Override
    void close() throws StorageException;
}
