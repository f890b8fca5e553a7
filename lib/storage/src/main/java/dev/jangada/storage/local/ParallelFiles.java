package dev.jangada.storage.local;

import dev.jangada.storage.support.ParallelRequests;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.Collection;

/**
 * Processes many files in parallel. Uses one thread per processor on a local disk, and more on a remote file system.
 */
final class ParallelFiles {

    private static final int REMOTE_PARALLELISM = 16;

    private ParallelFiles() {}

    /** The operation for one item. */
    @FunctionalInterface
    interface Action<T> {
        void run(T item) throws IOException;
    }

    /**
     * Runs an action for each item. {@code near} is any path in the items' file system. Each call has its own threads,
     * so hung storage blocks no other job. An interrupt ends the wait.
     */
    static <T> void each(Path near, Collection<T> items, Action<T> action) throws IOException {
        int threads = near.getFileSystem() == FileSystems.getDefault()
                ? Runtime.getRuntime().availableProcessors()
                : REMOTE_PARALLELISM;
        try {
            ParallelRequests.each(items, threads, item -> {
                try {
                    action.run(item);
                    return item;
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (IllegalStateException e) {
            if (e.getCause() instanceof UncheckedIOException failure) {
                throw failure.getCause();
            }
            throw e;
        }
    }
}
