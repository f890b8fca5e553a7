package dev.jangada.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.Collection;
import java.util.concurrent.ForkJoinPool;

/** Works on many files side by side: as many as there are processors on a disk, and more where each waits for a server. */
final class ManyFiles {

    private static final int AT_A_SERVER = 16;

    private ManyFiles() {}

    /** What is done for one of them. */
    @FunctionalInterface
    interface Action<T> {
        void run(T item) throws IOException;
    }

    /** Runs an action for each item; {@code near} lies in their file system. */
    static <T> void each(Path near, Collection<T> items, Action<T> action) throws IOException {
        Runnable all = () -> items.parallelStream().forEach(item -> {
            try {
                action.run(item);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        try {
            if (near.getFileSystem() == FileSystems.getDefault()) {
                all.run();
            } else {
                inOwnPool(all);
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** A parallel stream uses the pool in which it is begun. */
    private static void inOwnPool(Runnable all) {
        ForkJoinPool pool = new ForkJoinPool(AT_A_SERVER);
        try {
            pool.submit(all).join();
        } finally {
            pool.shutdownNow();
        }
    }
}
