package dev.jangada.storage;

import dev.jangada.api.internal.OutputNames;
import java.io.Closeable;

/**
 * Writes one attempt's version of a part that is several files, one in each output that the job names. Masters know it as one
 * part. Owned by one thread.
 *
 * <p>Closing without a commit discards what was written; closing after a commit does nothing.
 */
public interface PartFiles extends Closeable {

    /** The most files of an output whose parts have several: a publisher has them all in memory. */
    int MOST = 200_000;

    /**
     * Appends records to the file in an output, which begins with the first call for it. They may go to the storage at once,
     * so give many at a time.
     *
     * @param output a name that {@link OutputNames} accepts; empty for the directory that holds all outputs
     * @param records how many there are
     * @param bytes begins with them
     * @param length how many bytes they take
     * @throws StorageException if the storage fails, or can't have this name beside the others; the writer can then only be
     *     closed
     */
    void append(String output, long records, byte[] bytes, int length) throws StorageException;

    /**
     * Makes all files durable and ends writing. What it returns is what the attempt reports to the master: the sums of all
     * files, and the checksum of their list.
     *
     * @throws StorageException if the part could not be made durable, or the job is over
     */
    PartSummary commit() throws StorageException;

    @Override
    void close() throws StorageException;
}
