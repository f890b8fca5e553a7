package dev.jangada.storage;

import dev.jangada.common.OutputNames;
import java.io.Closeable;

/**
 * Writes one attempt's files for a job with named outputs, one file per name. The masters record them as a single part.
 * Owned by one thread.
 *
 * <p>Closing without a commit discards the files. Closing after a commit keeps them.
 */
public interface PartFiles extends Closeable {

    /** The maximum number of such files in an output. A publisher holds the whole list in memory. */
    int MOST = 200_000;

    /**
     * Appends records to the file of a named output, and creates the file on first use. Writes may be unbuffered, so
     * pass many records at once.
     *
     * @param output a path that {@link OutputNames} accepts, or an empty string for the top-level output directory
     * @param extension the suffix of the file's name, which is the same in each call for an output
     * @param records the number of records
     * @param bytes the encoded records, starting at index 0
     * @param length their length in bytes
     * @throws StorageException if the storage fails or cannot distinguish this name from another; the writer can then
     *     only be closed
     */
    void append(String output, String extension, long records, byte[] bytes, int length) throws StorageException;

    /**
     * Makes all files durable and ends writing.
     *
     * @return the summary that the attempt reports to the leader: the totals of all files, and the checksum of their
     *     list
     * @throws StorageException if the files could not be made durable, or the job has ended
     */
    PartSummary commit() throws StorageException;

    @Override
    void close() throws StorageException;
}
