package dev.jangada.storage;

import java.io.Closeable;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Holds the files of a job's checkpoints, in its staging area: they go when the job is published or aborted. All who write a file of
 * one name write the same bytes, so it does not matter whose stay. Thread-safe.
 */
public interface CheckpointFiles {

    /**
     * Starts a file, which appears whole or not at all.
     *
     * @throws StorageException if the job is over, or the storage fails
     */
    Writer create(String name) throws StorageException;

    /** Opens a file; empty if there is none. */
    Optional<ReadableFile> open(String name) throws StorageException;

    /** Deletes files by their names. What a writer has left unfinished has the name of its file, a dot, and more. */
    void delete(Predicate<String> isSuperseded) throws StorageException;

    /** Writes one file. Closing without a commit discards it. Owned by one thread. */
    interface Writer extends Closeable {

        /** Appends bytes. */
        void write(byte[] bytes, int offset, int length) throws StorageException;

        /** Makes the file durable, and visible under its name. */
        void commit() throws StorageException;

        @Override
        void close() throws StorageException;
    }
}
