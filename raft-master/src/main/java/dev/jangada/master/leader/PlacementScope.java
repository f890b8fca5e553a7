package dev.jangada.master.leader;

import dev.jangada.core.WorkerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Selects the workers that the next round of placement looks at. Owned by the leader loop.
 *
 * <p>A round ends when no waiting task fits any of its workers. If only attempts have finished since then, only their
 * workers can take a task. Any other change, and each tick, brings all workers back, so an omission here delays a task
 * by at most one tick.
 */
final class PlacementScope {
    /**
     * The number of other workers that a round takes in turn. A task may become ready before the loop hears of it, and
     * should then have a choice of workers. A cluster of this size is always seen whole.
     */
    static final int OTHERS_PER_ROUND = 8;

    private final Set<WorkerId> changed = new LinkedHashSet<>();
    private List<WorkerId> rotation = List.of();
    private int position;
    private boolean hasAll;

    /** Records that an attempt has ended on a worker. */
    void add(WorkerId worker) {
        changed.add(worker);
    }

    /** Records a change that may concern any worker, such as a new worker or a task that has become ready. */
    void addAll() {
        hasAll = true;
    }

    /** Returns whether no round is due. */
    boolean isEmpty() {
        return !hasAll && changed.isEmpty();
    }

    /** Returns the workers of the next round, and forgets the changes. Some of them may have left. */
    Collection<WorkerId> take(Collection<WorkerId> attached) {
        if (hasAll) {
            hasAll = false;
            changed.clear();
            rotation = new ArrayList<>(attached);
            return rotation;
        }
        Set<WorkerId> workers = new LinkedHashSet<>(changed);
        changed.clear();
        for (int i = 0; i < Math.min(OTHERS_PER_ROUND, rotation.size()); i++) {
            position = (position + 1) % rotation.size();
            workers.add(rotation.get(position));
        }
        return workers;
    }
}
