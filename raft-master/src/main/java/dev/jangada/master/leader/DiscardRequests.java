package dev.jangada.master.leader;

import dev.jangada.core.AttemptId;
import dev.jangada.core.policy.SpareFiles;
import dev.jangada.core.state.ClusterState;
import dev.jangada.master.codec.IdCodec;
import dev.jangada.master.leader.message.DirectiveBuilder;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Asks one worker to delete the files that {@link SpareFiles} selects, each once. Owned by the leader loop. */
final class DiscardRequests {
    private static final int MAX_PER_ROUND = 5_000;

    private final Set<AttemptId> sent = new HashSet<>();
    private List<AttemptId> unsent = List.of();

    /** Replaces the files that are waiting to be requested, and returns whether there are any. */
    boolean replace(ClusterState state, List<AttemptId> spare) {
        sent.removeIf(output -> !state.isNeededOnWorkers(output.task().step()));
        unsent = spare.stream()
                .filter(output -> !sent.contains(output))
                .limit(MAX_PER_ROUND)
                .toList();
        return !unsent.isEmpty();
    }

    /** Requests the waiting deletions. */
    void addTo(DirectiveBuilder out) {
        for (AttemptId output : unsent) {
            sent.add(output);
            out.discard(IdCodec.encode(output));
        }
        unsent = List.of();
    }
}
