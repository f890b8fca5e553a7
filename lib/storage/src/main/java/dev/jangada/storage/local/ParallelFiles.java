package dev.jangada.storage.local;

import dev.jangada.storage.support.ParallelRequests;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.Collection;

/** Works on many files side by side: as many as there are processors on a disk, and more where each waits for a server. */
final class ParallelFiles {

    private static final int REMOTE_PARALLELISM = 16;

    private ParallelFiles() {}

    /** What is done for one of them. */
    @FunctionalInterface
    interface Action<T> {
        void run(T item) throws IOException;
    }

    /**
     * Runs an action for each item; {@code near} lies in their file system. The threads belong to this call, so storage
     * that hangs blocks no other job, and an interrupt ends the wait.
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
