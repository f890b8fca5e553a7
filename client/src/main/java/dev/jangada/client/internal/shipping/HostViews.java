package dev.jangada.client.internal.shipping;

import dev.jangada.storage.HostName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * Holds what the client and the workers see at one path.
 *
 * @param here the client's view
 * @param workers the views of the workers that answered, by a name such as {@code worker w1 on host alpha}
 * @param isSame whether two views are of the same thing
 * @param isStable whether a second look gave the same views. If not, a difference may only mean that the path changed between looks.
 */
record HostViews<V>(V here, Map<String, V> workers, BiPredicate<V, V> isSame, boolean isStable) {
    private static final int MAX_NAMED_HOSTS = 4;
    private static final int MAX_NAMED_GROUPS = 5;

    /** Returns whether all workers see what the client sees; true if none answered. */
    boolean allAgree() {
        return workers.values().stream().allMatch(view -> isSame.test(here, view));
    }

    /** Returns whether the workers see the same among themselves. */
    boolean workersAgree() {
        return workers.values().stream().allMatch(view -> isSame.test(anyWorker(), view));
    }

    /** Returns the view of one worker. At least one must have answered. */
    V anyWorker() {
        return workers.values().iterator().next();
    }

    /**
     * Says who sees what, with the hosts that agree named together.
     *
     * @param words describes a view
     * @param other describes a view that has the same words as an earlier one, but is not the same
     */
    String describe(boolean withClient, Function<V, String> words, Function<V, String> other) {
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
            String seen = used.contains(words.apply(view)) ? other.apply(view) : words.apply(view);
            used.add(words.apply(view));
            clauses.add(first(hosts, MAX_NAMED_HOSTS, ", ") + (hosts.size() == 1 ? " sees " : " see ") + seen);
        });
        return first(clauses, MAX_NAMED_GROUPS, "; ");
    }

    /** Names the workers that answered. */
    String workerNames() {
        return first(List.copyOf(workers.keySet()), MAX_NAMED_HOSTS, ", ");
    }

    private static String first(List<String> texts, int count, String separator) {
        return String.join(separator, texts.subList(0, Math.min(count, texts.size())))
                + (texts.size() > count ? " and " + (texts.size() - count) + " more" : "");
    }
}
