package dev.jangada.storage.support;

import dev.jangada.common.DaemonThreads;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageRetries;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Runs many storage requests in parallel, to hide their latency. */
public final class ParallelRequests {

    /** The parallelism for requests that transfer little data. */
    public static final int DEFAULT_PARALLELISM = 16;

    private ParallelRequests() {}

    /** The request for one item. */
    @FunctionalInterface
    public interface Action<T, R> {
        R run(T item) throws StorageException;
    }

    /**
     * Runs an action for each item, with at most {@code atOnce} running concurrently. Waits for all started actions,
     * unless the thread is interrupted.
     *
     * @return the results, in the order of the items
     * @throws StorageException if an action failed; no further action starts after a failure
     */
    public static <T, R> List<R> each(Collection<T> items, int atOnce, Action<T, R> action) throws StorageException {
        if (items.isEmpty()) {
            return List.of();
        }
        AtomicBoolean isOver = new AtomicBoolean();
        ExecutorService threads =
                Executors.newFixedThreadPool(Math.min(atOnce, items.size()), DaemonThreads.named("storage-request"));
        try {
            List<Future<R>> running = new ArrayList<>();
            for (T item : items) {
                running.add(threads.submit(StorageRetries.onBehalf(() -> run(item, action, isOver))));
            }
            return results(running);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw StorageException.temporary("Interrupted while waiting for the storage.", e);
        } finally {
            isOver.set(true);
            threads.shutdownNow();
        }
    }

    private static <T, R> R run(T item, Action<T, R> action, AtomicBoolean isOver) throws StorageException {
        if (isOver.get()) {
            throw new CancellationException();
        }
        try {
            return action.run(item);
        } catch (Throwable e) {
            isOver.set(true);
            throw e;
        }
    }

    private static <R> List<R> results(List<Future<R>> running) throws StorageException, InterruptedException {
        List<R> results = new ArrayList<>();
        Throwable failure = null;
        for (Future<R> each : running) {
            try {
                results.add(each.get());
            } catch (ExecutionException e) {
                boolean isFirst = failure == null || failure instanceof CancellationException;
                failure = isFirst ? e.getCause() : failure;
            }
        }
        check(failure);
        return results;
    }

    private static void check(@Nullable Throwable failure) throws StorageException {
        if (failure instanceof StorageException storage) {
            throw storage;
        }
        if (failure instanceof Error error) {
            throw error;
        }
        if (failure != null) {
            throw new IllegalStateException(failure);
        }
    }
}
