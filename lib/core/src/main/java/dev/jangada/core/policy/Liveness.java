package dev.jangada.core.policy;

import dev.jangada.core.WorkerId;
import dev.jangada.core.command.Command;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Worker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Detects workers that have missed their lease. All times are of one monotonic clock of the leader, in ms.
 *
 * @param leaseMillis how long a worker may be silent while its session is open
 * @param reconnectMillis how long a worker may take to come back when its session broke
 */
public record Liveness(long leaseMillis, long reconnectMillis) {
    /** For how many leases a leader that hears no worker at all assumes that its own network has failed. */
    private static final int MAX_CUT_OFF_LEASES = 12;

    /**
     * Holds the last contact with a worker in this leader's term.
     *
     * @param lastHeardMillis when it was heard last
     * @param connected whether its session is open
     */
    public record LastContact(long lastHeardMillis, boolean connected) {}

    /**
     * The workers to fence.
     *
     * @param seen those that were heard in this term
     * @param notBeforeMillis the end of the grace, one lease long, after an election or a pause of the leader, in which
     *     workers find it (again); who was not heard since the grace began is not fenced before, and who was never heard
     *     is fenced then
     */
    public List<Command.FenceWorker> overdue(
            ClusterState state, Map<WorkerId, LastContact> seen, long notBeforeMillis, long nowMillis) {
        List<Command.FenceWorker> overdue = new ArrayList<>();
        long graceBeganMillis = notBeforeMillis - leaseMillis;
        for (Worker worker : state.workers()) {
            if (worker.isTrusted()) {
                LastContact contact = seen.get(worker.id());
                boolean hasGrace = contact == null || contact.lastHeardMillis() < graceBeganMillis;
                boolean isMissed = contact == null || isOverdue(contact, nowMillis);
                if (isMissed && !(hasGrace && nowMillis < notBeforeMillis)) {
                    overdue.add(new Command.FenceWorker(worker.ref(), reason(contact, nowMillis)));
                }
            }
        }
        return overdue;
    }

    /**
     * Returns whether the leader's own network has more likely failed than its workers: several workers are silent on open
     * connections, and no worker is heard. A fence would then discard their work, and no other worker could take it over.
     * The caller then extends the grace until it hears a worker, or until {@link #maxCutOffMillis} have passed.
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

    private static String reason(@Nullable LastContact contact, long nowMillis) {
        if (contact == null) {
            return "it did not come to the new leader";
        }
        long silent = nowMillis - contact.lastHeardMillis();
        return contact.connected()
                ? "silent for " + silent + " ms"
                : "its connection broke, and it was silent for " + silent + " ms";
    }
}
