package dev.jangada.master.grpc.service;

import dev.jangada.core.Limits;
import dev.jangada.master.leader.WorkerChannel;
import dev.jangada.protocol.v1.Inspection;
import dev.jangada.protocol.v1.InspectionAnswer;
import dev.jangada.protocol.v1.LeaderMessage;
import dev.jangada.protocol.v1.LogAnswer;
import dev.jangada.protocol.v1.LogQuery;
import dev.jangada.protocol.v1.Report;
import dev.jangada.protocol.v1.StorageAnswer;
import dev.jangada.protocol.v1.StorageQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends log queries, storage queries and inspections to workers over their sessions, so that masters never have to
 * connect to workers. Thread-safe.
 */
public final class WorkerQueries {
    private static final int WORKERS_ASKED = 100;
    private static final int OPEN_MAX = 400;
    private static final int ANSWER_BYTES = 1 << 20;

    /** A little more than a worker gives its executor to answer. A query ends sooner if the session does. */
    private static final long TIMEOUT_MILLIS = 11_500;

    /** Storage can hang, and that must delay no submission for long. Clients repeat a query that nobody answers. */
    private static final long MIN_STORAGE_TIMEOUT_MILLIS = 2_000;

    private static final long MAX_STORAGE_TIMEOUT_MILLIS = 32_000;

    private final Map<String, WorkerChannel> sessions = new ConcurrentHashMap<>();

    /** A late answer shows that a worker is slow and not hung. It doubles the timeout, and a quick one halves it. */
    private final Map<WorkerChannel, Long> storageTimeouts = new ConcurrentHashMap<>();

    private final Map<Key, Asked> open = new ConcurrentHashMap<>();
    private final AtomicLong ids = new AtomicLong();

    private record Key(WorkerChannel session, long id) {}

    private record Asked(CompletableFuture<Report> answer, long sentNanos) {}

    void attached(String worker, WorkerChannel session) {
        storageTimeouts.put(session, MIN_STORAGE_TIMEOUT_MILLIS);
        sessions.put(worker, session);
    }

    void detached(WorkerChannel session) {
        sessions.values().removeIf(session::equals);
        storageTimeouts.remove(session);
        open.forEach((key, asked) -> {
            if (key.session.equals(session)) {
                asked.answer.cancel(false);
            }
        });
    }

    /** Handles a report that contains only the response to a query. */
    void answered(WorkerChannel session, Report report) {
        long id = report.hasLogAnswer()
                ? report.getLogAnswer().getId()
                : report.hasStorageAnswer()
                        ? report.getStorageAnswer().getId()
                        : report.getInspectionAnswer().getId();
        Asked asked = open.get(new Key(session, id));
        if (report.hasStorageAnswer()) {
            storageTimeouts.computeIfPresent(session, (same, millis) -> adapted(millis, asked));
        }
        if (asked != null) {
            asked.answer.complete(report);
        }
    }

    private static long adapted(long timeoutMillis, @Nullable Asked asked) {
        if (asked == null) {
            return Math.min(MAX_STORAGE_TIMEOUT_MILLIS, 2 * timeoutMillis);
        }
        boolean isQuick = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - asked.sentNanos) < timeoutMillis / 4;
        return isQuick ? Math.max(MIN_STORAGE_TIMEOUT_MILLIS, timeoutMillis / 2) : timeoutMillis;
    }

    /**
     * Returns the log responses that arrive in time, by worker. They total about one megabyte at most. The future never
     * fails.
     */
    public CompletableFuture<Map<String, LogAnswer>> ask(Set<String> workers, LogQuery.Builder query) {
        query.setId(ids.incrementAndGet())
                .setMaxBytes(ANSWER_BYTES / Math.max(1, Math.min(workers.size(), WORKERS_ASKED)));
        return ask(
                workers,
                query.getId(),
                LeaderMessage.newBuilder().setLogQuery(query).build(),
                Report::getLogAnswer);
    }

    /** Returns the storage responses that arrive in time, by worker. The future never fails. */
    CompletableFuture<Map<String, StorageAnswer>> ask(Set<String> workers, StorageQuery query) {
        long id = ids.incrementAndGet();
        LeaderMessage message = LeaderMessage.newBuilder()
                .setStorageQuery(query.toBuilder().setId(id))
                .build();
        return ask(workers, id, message, Report::getStorageAnswer);
    }

    /** Returns the answers to an inspection that arrive in time, by worker. The future never fails. */
    public CompletableFuture<Map<String, InspectionAnswer>> ask(Set<String> workers, Inspection.Builder query) {
        long id = ids.incrementAndGet();
        LeaderMessage message =
                LeaderMessage.newBuilder().setInspection(query.setId(id)).build();
        return ask(workers, id, message, Report::getInspectionAnswer);
    }

    private <A> CompletableFuture<Map<String, A>> ask(
            Set<String> workers, long id, LeaderMessage query, Function<Report, A> answerIn) {
        Map<String, A> answers = new ConcurrentSkipListMap<>();
        List<CompletableFuture<?>> all = new ArrayList<>();
        for (String worker : workers) {
            WorkerChannel session = sessions.get(worker);
            if (session != null && session.isReady() && all.size() < WORKERS_ASKED && open.size() < OPEN_MAX) {
                Key key = new Key(session, id);
                CompletableFuture<Report> answer = new CompletableFuture<>();
                open.put(key, new Asked(answer, System.nanoTime()));
                long timeoutMillis = query.hasStorageQuery()
                        ? storageTimeouts.getOrDefault(session, MIN_STORAGE_TIMEOUT_MILLIS)
                        : TIMEOUT_MILLIS;
                all.add(answer.orTimeout(timeoutMillis, TimeUnit.MILLISECONDS)
                        .thenAccept(report -> answers.put(worker, answerIn.apply(report)))
                        .handle((done, late) -> open.remove(key) != null));
                session.send(query);
            }
        }
        // Continue off the network thread.
        return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new)).thenApplyAsync(done -> answers);
    }

    /**
     * Converts a log response to a report for the leader loop. Log text that a user has seen is then kept even if its
     * worker is lost right afterwards.
     */
    static Report asTails(LogAnswer answer) {
        Report.Builder report = Report.newBuilder();
        answer.getLogsList()
                .forEach(end -> report.addLogsBuilder()
                        .setAttempt(end.getAttempt())
                        .setText(Limits.truncateStart(end.getText(), Limits.LOST_LOG_LENGTH)));
        return report.build();
    }
}
