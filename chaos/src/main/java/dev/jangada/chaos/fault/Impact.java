package dev.jangada.chaos.fault;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The nodes that a fault hits. It decides what the fault may cost, and whether jobs must make progress while it lasts.
 * A fault of a master, or of all links of a master, touches no worker.
 *
 * @param touched the nodes that may be fenced or lose finished work
 * @param unusable the nodes that the cluster has to do without; a subset of {@code touched}
 * @param isSlowdown whether the nodes go on working, but so slowly that no deadline for progress would be fair
 */
public record Impact(Set<String> touched, Set<String> unusable, boolean isSlowdown) {
    /** The impact of an event that no node should notice for long, such as a transfer of leadership. */
    public static final Impact NONE = on(List.of());

    /** Copies the sets. */
    public Impact {
        touched = Set.copyOf(touched);
        unusable = Set.copyOf(unusable);
    }

    /** A fault that takes one node out of the cluster. */
    public static Impact on(String node) {
        return on(List.of(node));
    }

    /** A fault that takes these nodes out of the cluster. */
    public static Impact on(Collection<String> nodes) {
        return new Impact(Set.copyOf(nodes), Set.copyOf(nodes), false);
    }

    /** A fault that makes these nodes or their links slow. */
    public static Impact slowing(Collection<String> nodes) {
        return new Impact(Set.copyOf(nodes), Set.of(), true);
    }

    /** The same, and it also touches nodes that stay usable, such as the other end of a link between workers. */
    public Impact alsoTouching(Collection<String> nodes) {
        Set<String> all = new HashSet<>(touched);
        all.addAll(nodes);
        return new Impact(all, unusable, isSlowdown);
    }

    /** Whether a majority of the masters and at least one worker are left, at full speed. */
    public boolean allowsProgress(List<String> masters, List<String> workers) {
        long usableMasters =
                masters.stream().filter(master -> !unusable.contains(master)).count();
        return !isSlowdown && 2 * usableMasters > masters.size() && !unusable.containsAll(workers);
    }
}
