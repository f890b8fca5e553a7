package dev.jangada.worker.session;

import dev.jangada.common.DaemonThreads;
import dev.jangada.protocol.v1.Report;
import dev.jangada.protocol.v1.StorageQuery;
import dev.jangada.worker.access.StorageQueryHandler;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs storage queries on their own threads, so that hung storage blocks nothing else. Thread-safe. */
final class StorageQueryPool implements AutoCloseable {
    private static final int THREADS = 4;
    private static final int MAX_WAITING = 64;
    private static final long IDLE_SECONDS = 60;

    /** When the queue is full, the oldest query is dropped. The leader then reports that this worker did not answer. */
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_WAITING),
            DaemonThreads.named("storage-query"),
            new ThreadPoolExecutor.DiscardOldestPolicy());

    StorageQueryPool() {
        threads.allowCoreThreadTimeOut(true);
    }

    void answer(StorageQuery query, Consumer<Report.Builder> reply) {
        threads.execute(() -> reply.accept(Report.newBuilder().setStorageAnswer(StorageQueryHandler.answer(query))));
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
