package dev.jangada.console.view.diagnosis;

import dev.jangada.core.policy.DiskHolder;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Worker;
import dev.jangada.master.text.Phrases;
import java.util.Collection;
import java.util.List;

/** Names the jobs that hold space on the disks of workers. */
final class DiskUse {
    private static final int HOLDERS_NAMED = 3;

    private DiskUse() {}

    /** Returns a sentence with a leading space, or an empty string if no job holds space on {@code workers}. */
    static String on(ClusterState state, Collection<Worker> workers) {
        List<DiskHolder> holders = DiskHolder.on(state, workers);
        List<String> named = holders.stream()
                .limit(HOLDERS_NAMED)
                .map(holder ->
                        Phrases.job(state.job(holder.job()).orElseThrow()) + " has " + Phrases.bytes(holder.bytes()))
                .toList();
        return holders.isEmpty() ? "" : " Disk space in use: " + Phrases.list(named, holders.size()) + ".";
    }
}
