package dev.jangada.core.policy;

import dev.jangada.core.TaskId;
import dev.jangada.core.command.Command;
import dev.jangada.core.state.ClusterState;
import java.util.List;
import java.util.Set;

/** Places tasks as a new leader would, which knows nothing of earlier rounds. */
public final class NewLeader {
    private NewLeader() {}

    public static List<Command.AssignAttempt> assign(
            ClusterState state,
            List<Placement.FreeCapacity> open,
            Set<TaskId> inFlight,
            int limit,
            long nowMillis,
            Exclusion exclusion) {
        ShareTracker tracker = new ShareTracker();
        tracker.update(state, inFlight, Set.of(), 0);
        return Placement.assign(state, open, inFlight, limit, nowMillis, exclusion, tracker);
    }
}
