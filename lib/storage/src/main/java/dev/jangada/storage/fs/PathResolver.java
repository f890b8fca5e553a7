package dev.jangada.storage.fs;

import dev.jangada.storage.StorageException;
import java.nio.file.Path;

/** Converts user-supplied path strings to paths of one {@code java.nio} file system. Thread-safe. */
public interface PathResolver {

    /**
     * Returns the absolute path of an input or output. Its {@link Path#toString string form} must resolve to the same
     * path.
     *
     * @param path a path without wildcards
     * @param displayAs the path as the user wrote it
     * @throws StorageException if the path is invalid, or the file system is unreachable
     */
    Path absolute(String path, String displayAs) throws StorageException;

    /**
     * Removes the scheme if a relative path may follow it, as with {@code file:}. By default, returns the path
     * unchanged.
     */
    default String withoutScheme(String path) throws StorageException {
        return path;
    }
}
