package dev.jangada.storage;

import java.io.Closeable;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The stored outputs of a job. They are kept in its staging area and deleted when the job is published or aborted.
 * All writers of a given name write the same bytes, so any of them may win. Thread-safe.
 */
public interface StoredFiles {

    /**
     * Starts writing a file, which appears atomically on commit.
     *
     * @throws StorageException if the job has ended, or the storage fails
     */
    Writer create(String name) throws StorageException;

    /** Opens a file, or returns empty if it does not exist. */
    Optional<ReadableFile> open(String name) throws StorageException;

    /** Deletes the files whose names match. An unfinished file has its final name followed by a dot and a suffix. */
    void delete(Predicate<String> isSuperseded) throws StorageException;

    /** Returns whether these files are known to take space on the disk of a local file. */
    default boolean sharesDiskWith(Path file) {
        return false;
    }

    /** Writes one file. Closing without a commit discards it. Owned by one thread. */
    interface Writer extends Closeable {

        /** Appends bytes. */
        void write(byte[] bytes, int offset, int length) throws StorageException;

        /** Makes the file durable and visible under its name. */
        void commit() throws StorageException;

        @Override
        void close() throws StorageException;
    }
}
