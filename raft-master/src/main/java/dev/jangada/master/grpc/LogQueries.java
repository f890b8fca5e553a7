package dev.jangada.master.grpc;

import dev.jangada.core.state.Limits;
import dev.jangada.master.leader.WorkerChannel;
import dev.jangada.protocol.v1.LeaderMessage;
import dev.jangada.protocol.v1.LogAnswer;
import dev.jangada.protocol.v1.LogQuery;
import dev.jangada.protocol.v1.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Asks workers for logs, over their sessions: so masters need not reach workers.
 * Thread-safe.
 */
public final class LogQueries {
    private static final int WORKERS_ASKED = 100;
    private static final int OPEN_MAX = 400;
    private static final int ANSWER_BYTES = 1 << 20;
    private static final long PATIENCE_MILLIS = 2_000;

    private final Map<String, WorkerChannel> sessions = new ConcurrentHashMap<>();
    private final Map<Key, CompletableFuture<LogAnswer>> open = new ConcurrentHashMap<>();
    private final AtomicLong ids = new AtomicLong();

    private record Key(WorkerChannel session, long id) {}

    void attached(String worker, WorkerChannel session) {
        sessions.put(worker, session);
    }

    void detached(WorkerChannel session) {
        sessions.values().removeIf(session::equals);
    }

    void answered(WorkerChannel session, LogAnswer answer) {
        CompletableFuture<LogAnswer> asked = open.get(new Key(session, answer.getId()));
        if (asked != null) {
            asked.complete(answer);
        }
    }

    /** The answers that come in time, by worker; together they have about a megabyte at most. Never fails. */
    CompletableFuture<Map<String, LogAnswer>> ask(Set<String> workers, LogQuery.Builder query) {
        Map<String, LogAnswer> answers = new ConcurrentSkipListMap<>();
        query.setId(ids.incrementAndGet())
                .setMostBytes(ANSWER_BYTES / Math.max(1, Math.min(workers.size(), WORKERS_ASKED)));
        List<CompletableFuture<?>> all = new ArrayList<>();
        for (String worker : workers) {
            WorkerChannel session = sessions.get(worker);
            if (session != null && session.isReady() && all.size() < WORKERS_ASKED && open.size() < OPEN_MAX) {
                Key key = new Key(session, query.getId());
                CompletableFuture<LogAnswer> answer = new CompletableFuture<>();
                open.put(key, answer);
                all.add(answer.orTimeout(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)
                        .thenAccept(logs -> answers.put(worker, logs))
                        .handle((done, late) -> open.remove(key) != null));
                session.send(LeaderMessage.newBuilder().setLogQuery(query).build());
            }
        }
        // Not on the thread that reads from the network.
        return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new)).thenApplyAsync(done -> answers);
    }

    /** For the leader's loop: what somebody has read of a running attempt is kept if its worker is lost the moment after. */
    static Report asTails(LogAnswer answer) {
        Report.Builder report = Report.newBuilder();
        answer.getLogsList()
                .forEach(end -> report.addLogsBuilder()
                        .setAttempt(end.getAttempt())
                        .setText(Limits.cutHead(end.getText(), Limits.LOST_LOG_LENGTH)));
        return report.build();
    }
}
