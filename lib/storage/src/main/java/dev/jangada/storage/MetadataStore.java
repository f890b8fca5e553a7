package dev.jangada.storage;

import java.util.List;
import java.util.Optional;

/**
 * Keeps small files that are created once and never changed. Of several processes that create one, exactly one succeeds, so they can agree
 * by it without a lock. A failure is never taken for "is not there". Thread-safe.
 */
public interface MetadataStore {
    /** All bytes of a file; empty if there is none. */
    Optional<byte[]> read(String path) throws StorageException;

    /** Creates a file and the directories above it, unless there is one. It appears whole and is durable. Read it to learn who was first. */
    void create(String path, byte[] content) throws StorageException;

    /** The names of the files and directories right in a directory, in no order; none if it is not there. */
    List<String> names(String directory) throws StorageException;

    /** Deletes a file, or a directory with all that is in it, if it is there. */
    void delete(String path) throws StorageException;
}
