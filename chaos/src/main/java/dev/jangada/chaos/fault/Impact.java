package dev.jangada.chaos.fault;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The nodes that a fault affects. It determines which losses the fault explains, and whether jobs must make progress
 * during it. A fault of a master, or of all of its links, touches no worker.
 *
 * @param touched the nodes that may be suspected or lose finished work
 * @param unusable the nodes that are out of service
 * @param isSlowdown whether the nodes keep working, but too slowly for any deadline on progress
 * @param damage the finished work that the touched nodes may lose
 */
public record Impact(Set<String> touched, Set<String> unusable, boolean isSlowdown, Damage damage) {
    /** The impact of an event that no node should notice for long, such as a transfer of leadership. */
    public static final Impact NONE = on(List.of());

    /** The finished work that a fault may cost. */
    public enum Damage {
        /** Any output of the touched nodes. */
        ANY,
        /** Outputs of the current step, but no results of finished steps. */
        NO_ROLLBACK,
        /** The outputs that jobs have stopped waiting for. They do not wait long for a process that has ended. */
        GIVEN_UP,
        /** None if the fault is over within 10 s. Otherwise the outputs that jobs have stopped waiting for. */
        ONLY_IF_LONG
    }

    /** Copies the sets. */
    public Impact {
        touched = Set.copyOf(touched);
        unusable = Set.copyOf(unusable);
    }

    /** Returns the impact of a fault that takes one node out of service. */
    public static Impact on(String node) {
        return on(List.of(node));
    }

    /** Returns the impact of a fault that takes these nodes out of service. */
    public static Impact on(Collection<String> nodes) {
        return new Impact(Set.copyOf(nodes), Set.copyOf(nodes), false, Damage.ANY);
    }

    /** Returns the impact of a pause of these nodes. */
    public static Impact interrupting(Collection<String> nodes) {
        return new Impact(Set.copyOf(nodes), Set.copyOf(nodes), false, Damage.ONLY_IF_LONG);
    }

    /** Returns the impact of killing these nodes, which then restart with their disks. */
    public static Impact restarting(Collection<String> nodes) {
        return new Impact(Set.copyOf(nodes), Set.copyOf(nodes), false, Damage.GIVEN_UP);
    }

    /** Returns the impact of a fault that slows down these nodes or their links. */
    public static Impact slowing(Collection<String> nodes) {
        return new Impact(Set.copyOf(nodes), Set.of(), true, Damage.ANY);
    }

    /** Returns a copy that also touches nodes that stay usable, such as the other end of a link between workers. */
    public Impact alsoTouching(Collection<String> nodes) {
        Set<String> all = new HashSet<>(touched);
        all.addAll(nodes);
        return new Impact(all, unusable, isSlowdown, damage);
    }

    /** Returns whether a majority of the masters and at least one worker remain, at full speed. */
    public boolean allowsProgress(List<String> masters, List<String> workers) {
        long usableMasters =
                masters.stream().filter(master -> !unusable.contains(master)).count();
        return !isSlowdown && 2 * usableMasters > masters.size() && !unusable.containsAll(workers);
    }
}
