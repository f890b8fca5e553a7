package dev.jangada.chaos.check;

import dev.jangada.client.MastersStatus;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Check E: masters have the same state hash at the same log index. Hashes are compared across all samples. Used by one
 * thread.
 */
public final class ReplicaHashCheck {
    private static final int MAX_SAMPLES = 20_000;

    private final CheckResults findings;

    /** The first hash seen at each log index, and its master. The oldest entries are dropped. */
    private final Map<Long, Seen> seen = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, Seen> eldest) {
            return size() > MAX_SAMPLES;
        }
    };

    private record Seen(String hash, String master) {}

    /** Creates a check without samples. */
    public ReplicaHashCheck(CheckResults findings) {
        this.findings = findings;
    }

    /** Adds a sample. Returns whether all masters are at the same index, so that all were compared with each other. */
    public boolean sample(MastersStatus masters) {
        Map<Long, Integer> indices = new HashMap<>();
        for (MastersStatus.Master master : masters.masters()) {
            if (master.stateHash().isEmpty() || master.appliedIndex() <= 0) {
                continue; // The master is currently unreachable.
            }
            indices.merge(master.appliedIndex(), 1, Integer::sum);
            Seen first = seen.putIfAbsent(master.appliedIndex(), new Seen(master.stateHash(), master.id()));
            if (first == null || first.equals(new Seen(master.stateHash(), master.id()))) {
                continue;
            }
            findings.performed(Check.REPLICAS_AGREE);
            if (!first.hash().equals(master.stateHash())) {
                findings.violated(
                        Check.REPLICAS_AGREE,
                        "at index " + master.appliedIndex() + " the state of " + first.master() + " is " + first.hash()
                                + " and that of " + master.id() + " is " + master.stateHash());
            }
        }
        return indices.size() == 1 && indices.containsValue(masters.masters().size());
    }

    /** Returns each master's applied index, for messages. */
    public static String indices(MastersStatus masters) {
        return masters.masters().stream()
                .map(master -> master.id() + " at " + master.appliedIndex())
                .collect(Collectors.joining(", "));
    }
}
