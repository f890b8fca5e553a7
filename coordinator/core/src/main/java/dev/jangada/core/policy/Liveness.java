package dev.jangada.core.policy;

import dev.jangada.core.WorkerId;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Worker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Suspects workers whose lease has expired, or whose process has ended. All times are milliseconds of the leader's
 * monotonic clock.
 *
 * @param leaseMillis how long a worker with an open session may be silent
 * @param reconnectMillis how long a worker may take to reconnect after its session broke
 */
public record Liveness(long leaseMillis, long reconnectMillis) {
    /** For how many leases a leader that hears from no worker assumes that its own network has failed. */
    private static final int MAX_CUT_OFF_LEASES = 12;

    /**
     * The last contact with a worker in this leader's term.
     *
     * @param lastHeardMillis the time of its last message
     * @param connected whether its session is open
     */
    public record LastContact(long lastHeardMillis, boolean connected) {}

    /**
     * Returns commands that suspect the overdue workers.
     *
     * <p>After a pause of the leader, all workers have a grace period.
     *
     * @param seen the workers that were heard in this term
     * @param notBeforeMillis the end of the grace period
     */
    public List<Command.SuspectWorker> overdue(
            ClusterState state, Map<WorkerId, LastContact> seen, long notBeforeMillis, long nowMillis) {
        List<Command.SuspectWorker> overdue = new ArrayList<>();
        for (Worker worker : state.workers()) {
            LastContact contact = seen.get(worker.id());
            if (worker.isTrusted()
                    && nowMillis >= notBeforeMillis
                    && (contact == null || isOverdue(contact, nowMillis))) {
                overdue.add(new Command.SuspectWorker(worker.ref(), reason(contact, nowMillis)));
            }
        }
        return overdue;
    }

    /**
     * Returns commands that suspect the workers whose process has ended. No grace period applies to them. The log
     * records the same reasons as after a timeout, so that masters of earlier releases can read it.
     */
    public static List<Command.SuspectWorker> ended(
            ClusterState state, Predicate<Worker> hasEnded, Map<WorkerId, LastContact> seen, long nowMillis) {
        return state.workers().stream()
                .filter(worker -> worker.isTrusted() && hasEnded.test(worker))
                .map(worker -> new Command.SuspectWorker(worker.ref(), reason(seen.get(worker.id()), nowMillis)))
                .toList();
    }

    /**
     * Returns whether the leader's own network is the likely cause of the silence: several workers are silent on open
     * connections, and no worker is heard.
     *
     * <p>Suspecting them would stop their attempts, and no other worker could take those over. The caller therefore
     * extends the grace period until it hears a worker, or until {@link #maxCutOffMillis} have passed.
     */
    public boolean isLeaderCutOff(ClusterState state, Map<WorkerId, LastContact> seen, long nowMillis) {
        int silent = 0;
        long shortestSilence = Long.MAX_VALUE;
        for (Worker worker : state.workers()) {
            LastContact contact = seen.get(worker.id());
            if (worker.isTrusted() && contact != null && contact.connected()) {
                silent++;
                shortestSilence = Math.min(shortestSilence, nowMillis - contact.lastHeardMillis());
            }
        }
        return silent > 1 && shortestSilence > leaseMillis / 2 && shortestSilence <= maxCutOffMillis();
    }

    /** Returns how long a leader that is cut off waits for its workers: 12 leases. */
    public long maxCutOffMillis() {
        return MAX_CUT_OFF_LEASES * leaseMillis;
    }

    private boolean isOverdue(LastContact contact, long nowMillis) {
        long allowed = contact.connected() ? leaseMillis : Math.min(leaseMillis, reconnectMillis);
        return nowMillis - contact.lastHeardMillis() > allowed;
    }

    private static WorkerLoss reason(@Nullable LastContact contact, long nowMillis) {
        if (contact == null) {
            return WorkerLoss.of(WorkerLoss.Kind.MISSED_NEW_LEADER);
        }
        long silent = Math.max(0, nowMillis - contact.lastHeardMillis());
        return new WorkerLoss(contact.connected() ? WorkerLoss.Kind.SILENT : WorkerLoss.Kind.DISCONNECTED, silent);
    }
}
