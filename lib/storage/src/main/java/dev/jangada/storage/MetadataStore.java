package dev.jangada.storage;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Stores small, immutable files. If several processes create the same file, exactly one succeeds, so they can reach
 * agreement without a lock. An implementation must never report a failure as a missing file. Thread-safe.
 */
public interface MetadataStore {
    /** Returns the content of a file, or empty if it does not exist. */
    Optional<byte[]> read(String path) throws StorageException;

    /**
     * Creates a file and its parent directories, unless the file exists. The file appears atomically and is durable.
     * Read it back to learn which writer won.
     */
    void create(String path, byte[] content) throws StorageException;

    /**
     * Returns the names of a directory's direct children, in no particular order. The list is empty if the directory
     * does not exist.
     */
    List<String> names(String directory) throws StorageException;

    /** Returns when a file was created, by the clock of the storage, or empty if it does not exist. */
    Optional<Instant> created(String path) throws StorageException;

    /** Deletes a file or a directory tree, if it exists. */
    void delete(String path) throws StorageException;
}
