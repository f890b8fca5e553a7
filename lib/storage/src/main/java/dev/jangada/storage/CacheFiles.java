package dev.jangada.storage;

import java.util.Optional;

/**
 * The files of one user's cache. A name consists of hexadecimal digits, and may have a slash. Any file may be damaged,
 * replaced or deleted at any time, so a reader must verify it. Thread-safe.
 */
public interface CacheFiles {
    /** Starts the name of each user's directory. No job may write an output at or below such a name. */
    String DIRECTORY_MARK = "_jangada-cache";

    /** Returns whether a file system may take a name for that of a user's directory. */
    static boolean isReserved(String name) {
        return name.regionMatches(true, 0, DIRECTORY_MARK, 0, DIRECTORY_MARK.length());
    }

    /** Opens a file, or returns empty if it does not exist. */
    Optional<ReadableFile> open(String name) throws StorageException;

    /** Starts writing a file. On commit, it replaces any other of its name. It need not survive a power failure. */
    StoredFiles.Writer create(String name) throws StorageException;
}
