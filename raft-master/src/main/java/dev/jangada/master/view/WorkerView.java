package dev.jangada.master.view;

import dev.jangada.core.journal.EventKind;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.policy.Exclusion;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Worker;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.leader.SoftState;
import dev.jangada.master.text.CauseText;
import dev.jangada.protocol.v1.WorkerInfo;
import dev.jangada.protocol.v1.WorkerMetrics;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Converts workers to their API messages. */
public final class WorkerView {
    private static final int RUNNING_NAMED = 16;
    private static final long RECENT_MILLIS = 15 * 60_000L;

    private WorkerView() {}

    /**
     * Returns all workers, ordered by id. {@code nowMillis} is the leader's monotonic time; {@code logMillis} is
     * the log time.
     */
    public static List<WorkerInfo> all(ClusterState state, SoftState soft, long nowMillis, long logMillis) {
        Map<String, Integer> losses = recentLosses(state, logMillis);
        List<WorkerInfo> workers = new ArrayList<>();
        Exclusion exclusion = Exclusion.of(state, logMillis, soft.availability(), soft.protections());
        for (Worker worker : state.workers()) {
            workers.add(one(worker, soft, nowMillis, exclusion)
                    .setRecentLosses(losses.getOrDefault("worker/" + worker.id(), 0))
                    .build());
        }
        return workers;
    }

    private static WorkerInfo.Builder one(Worker worker, SoftState soft, long nowMillis, Exclusion exclusion) {
        WorkerInfo.Builder info = WorkerInfo.newBuilder()
                .setId(worker.id().value())
                .setEpoch(worker.ref().epoch())
                .setState(worker.state().name())
                .setDetails(Codecs.WORKER.encode(worker.profile()))
                .setLiveAttempts(worker.live().size())
                .setOutputs(worker.neededOutputs())
                .setReason(worker.loss()
                        .map(CauseText::of)
                        .orElseGet(() -> exclusion.reasons(worker).stream()
                                .map(CauseText.DETAILED::of)
                                .collect(Collectors.joining("; "))));
        worker.loss().map(Codecs.WORKER_LOSS::encode).ifPresent(info::setLoss);
        soft.contact(worker.id())
                .ifPresent(contact -> info.setAttached(contact.isAttached())
                        .setLastHeardMillisAgo(Math.max(0, nowMillis - contact.heardMillis())));
        soft.metrics(worker.id()).ifPresent(info::setMetrics);
        worker.live().stream()
                .limit(Math.min(worker.profile().slots(), RUNNING_NAMED))
                .forEach(attempt -> info.addRunning(attempt.toString()));
        return info.setSinceMillis(worker.sinceMillis()).setResumable(isResumable(worker, soft));
    }

    /** Returns whether the worker is draining or drained and its process can still accept tasks. */
    public static boolean isResumable(Worker worker, SoftState soft) {
        return (worker.state() == WorkerState.DRAINING || worker.isDrained())
                && soft.isAttached(worker.id())
                && !soft.metrics(worker.id())
                        .map(WorkerMetrics::getShuttingDown)
                        .orElse(false);
    }

    /** Returns how often each worker was lost in the last 15 minutes, keyed by event subject. */
    public static Map<String, Integer> recentLosses(ClusterState state, long nowMillis) {
        Map<String, Integer> losses = new HashMap<>();
        state.journal().entries(EventKind.WORKER_LOST).descendingMap().values().stream()
                .takeWhile(entry -> nowMillis - entry.timeMillis() <= RECENT_MILLIS)
                .forEach(entry -> losses.merge(entry.event().subject(), 1, Integer::sum));
        return losses;
    }
}
