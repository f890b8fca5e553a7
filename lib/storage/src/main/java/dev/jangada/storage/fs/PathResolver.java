package dev.jangada.storage.fs;

import dev.jangada.storage.StorageException;
import java.nio.file.Path;

/** Resolves what users write to paths of one file system. Thread-safe. */
public interface PathResolver {

    /**
     * The absolute path that an input or output stands for. Its {@link Path#toString text} names it again.
     *
     * @param path without wildcards
     * @param displayAs what the user wrote
     * @throws StorageException if it can't be a path, or the file system can't be reached
     */
    Path absolute(String path, String displayAs) throws StorageException;

    /** What is left of a path without a scheme that a relative path may follow. */
    default String withoutScheme(String path) throws StorageException {
        return path;
    }
}
