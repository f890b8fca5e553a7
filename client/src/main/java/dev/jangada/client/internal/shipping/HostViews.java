package dev.jangada.client.internal.shipping;

import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.storage.HostName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * The views of one path from the client and from the workers.
 *
 * @param here the client's view
 * @param workers the views of the workers that responded, keyed by a name such as {@code worker w1 on host alpha}
 * @param isSame tests whether two views show the same files
 * @param isStable whether a second sample gave the same views; if not, a difference may only mean that the path changed
 *     in between
 */
record HostViews<V>(V here, Map<String, V> workers, BiPredicate<V, V> isSame, boolean isStable) {
    private static final int MAX_NAMED_HOSTS = 4;
    private static final int MAX_NAMED_GROUPS = 5;

    /** Returns whether all workers see what the client sees; true if none answered. */
    boolean allAgree() {
        return workers.values().stream().allMatch(view -> isSame.test(here, view));
    }

    /** Returns whether all workers have the same view. */
    boolean workersAgree() {
        return workers.values().stream().allMatch(view -> isSame.test(anyWorker(), view));
    }

    /** Returns whether a view is that of the client. */
    boolean isHere(V view) {
        return isSame.test(here, view);
    }

    /** Returns a copy without the views of some workers. */
    HostViews<V> without(Set<String> names) {
        Map<String, V> rest = new LinkedHashMap<>(workers);
        rest.keySet().removeAll(names);
        return new HostViews<>(here, rest, isSame, isStable);
    }

    /**
     * Keeps the workers with the greatest view, and among equals the commonest. Keeps all of them if there is a tie.
     */
    HostViews<V> best(Comparator<V> preference) {
        Comparator<V> order = preference.thenComparingLong(view -> workers.values().stream()
                .filter(other -> isSame.test(view, other))
                .count());
        Optional<V> best = workers.values().stream().max(order);
        Set<String> others = new HashSet<>(workers.keySet());
        others.removeIf(name -> isSame.test(best.orElseThrow(), workers.get(name)));
        boolean isTied = others.stream().anyMatch(name -> order.compare(best.orElseThrow(), workers.get(name)) == 0);
        return isTied ? this : without(others);
    }

    /** Returns the view of one worker. At least one must have answered. */
    V anyWorker() {
        return workers.values().iterator().next();
    }

    /**
     * Describes the view of each host, grouping hosts that agree.
     *
     * @param describe describes a view
     * @param describeOther describes a different view whose description would be identical to an earlier one
     */
    String describe(boolean withClient, Function<V, String> describe, Function<V, String> describeOther) {
        Map<String, V> all = new LinkedHashMap<>();
        if (withClient) {
            all.put("this client on host " + HostName.local(), here);
        }
        all.putAll(workers);
        Map<V, List<String>> groups = new LinkedHashMap<>();
        all.forEach((host, view) -> {
            V group = groups.keySet().stream()
                    .filter(known -> isSame.test(known, view))
                    .findFirst()
                    .orElse(view);
            groups.computeIfAbsent(group, first -> new ArrayList<>()).add(host);
        });
        List<String> used = new ArrayList<>();
        List<String> clauses = new ArrayList<>();
        groups.forEach((view, hosts) -> {
            String seen = used.contains(describe.apply(view)) ? describeOther.apply(view) : describe.apply(view);
            used.add(describe.apply(view));
            clauses.add(
                    PrintableText.list(hosts, MAX_NAMED_HOSTS, ", ") + (hosts.size() == 1 ? " sees " : " see ") + seen);
        });
        return PrintableText.list(clauses, MAX_NAMED_GROUPS, "; ");
    }

    /** Names the workers that answered. */
    String workerNames() {
        return PrintableText.list(workers.keySet(), MAX_NAMED_HOSTS, ", ");
    }
}
