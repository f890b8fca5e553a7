package dev.jangada.engine.source;

import dev.jangada.common.DaemonThreads;
import dev.jangada.engine.task.TaskCancelledException;
import dev.jangada.engine.task.TaskException;
import dev.jangada.storage.StorageRetries;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Loads the items of a list in background threads, a bounded number ahead, and returns the results in list order. The
 * results and the first failure therefore do not depend on timing. Owned by one thread.
 *
 * @param <T> the class of the items
 * @param <R> the class of the results; a {@link Closeable} result that is never returned is closed
 */
final class Prefetcher<T, R> implements AutoCloseable {
    /** At 30 ms for a request, this allows about 2,000 requests per second. */
    private static final int MAX_THREADS = 64;

    private final Iterator<T> items;
    private final Loader<T, R> loader;
    private final int width;
    private final ExecutorService threads;
    private final Deque<CompletableFuture<R>> started = new ArrayDeque<>();

    /** Loads one item. Several threads call it at once. */
    @FunctionalInterface
    interface Loader<T, R> {
        R load(T item) throws IOException, TaskException;
    }

    /** Creates a prefetcher that loads one item at a time for each {@code heapBytesPerItem} of the heap. */
    Prefetcher(List<T> items, long heapBytesPerItem, Loader<T, R> loader) {
        this.items = items.iterator();
        this.loader = loader;
        this.width = (int) Math.max(
                1,
                Math.min(
                        Math.min(MAX_THREADS, items.size()),
                        Runtime.getRuntime().maxMemory() / heapBytesPerItem));
        this.threads = Executors.newFixedThreadPool(width, DaemonThreads.named("plan-prefetch"));
    }

    /** Returns the result for the next item, or throws the failure of its loader. */
    R next() throws IOException, TaskException {
        if (width == 1) {
            return loader.load(items.next());
        }
        while (started.size() < width && items.hasNext()) {
            started.add(start(items.next()));
        }
        try {
            R result = started.element().get();
            var unused = started.remove();
            return result;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TaskCancelledException("the attempt was interrupted");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException io) {
                throw io;
            } else if (e.getCause() instanceof TaskException task) {
                throw task;
            } else if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException bug ? bug : new IllegalStateException(e);
        }
    }

    private CompletableFuture<R> start(T item) {
        Callable<R> load = StorageRetries.onBehalf(() -> loader.load(item));
        CompletableFuture<R> result = new CompletableFuture<>();
        threads.execute(() -> {
            try {
                result.complete(load.call());
            } catch (Throwable e) {
                result.completeExceptionally(e);
            }
        });
        return result;
    }

    /** Interrupts the running loads. It does not wait for them, because the storage may hang. */
    @Override
    public void close() {
        threads.shutdownNow();
        for (CompletableFuture<R> abandoned : started) {
            var unused = abandoned.thenAccept(Prefetcher::discard);
        }
    }

    private static void discard(Object result) {
        try {
            if (result instanceof Closeable open) {
                open.close();
            }
        } catch (IOException e) {
            // Results are abandoned only after another failure, which the caller reports.
        }
    }
}
