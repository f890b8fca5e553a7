package dev.jangada.core.policy.link;

import dev.jangada.core.Limits;
import dev.jangada.core.WorkerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Decides which links workers probe, and which links are down. A link is down after {@link #FAILURES_TO_MARK_DOWN}
 * failures in a row, and up again after {@link #SUCCESSES_TO_MARK_UP} successes in a row. The table holds only links
 * that have failed. It is not replicated: a new leader starts with an empty one. Not thread-safe.
 */
public final class LinkTable {
    /** Failures in a row after which a link is down. */
    public static final int FAILURES_TO_MARK_DOWN = 3;

    /** Successes in a row after which a link between workers is up again. A link to a master needs one. */
    public static final int SUCCESSES_TO_MARK_UP = 3;

    /** The maximum number of endpoints that a worker probes in one round. */
    public static final int MAX_TARGETS = 16;

    /** The maximum number of links in the table. Failures of further links are ignored. */
    static final int MAX_LINKS = 50_000;

    private static final int MAX_RETESTS = 12;
    private static final int QUIET_SWEEP = 6;
    private static final int MAX_SCANNED = 64;
    private static final int ERROR_LENGTH = 150;
    private static final long QUIET_INTERVAL_MILLIS = 3_000;
    private static final long UNSETTLED_INTERVAL_MILLIS = 1_000;

    private final Map<WorkerId, Row> rows = new TreeMap<>();
    private int size;

    /** The links from one worker. */
    private static final class Row {
        /** Ordered by the time of the last result, oldest first. */
        private final Map<Endpoint, Link> links = new LinkedHashMap<>();

        /** The position of the sweep in the list of all endpoints. */
        private int cursor;

        Row(WorkerId from) {
            // Workers start at different positions, so that they do not all probe the same endpoint at once.
            this.cursor = from.value().hashCode();
        }

        boolean isSettled() {
            return links.values().stream().allMatch(Link::isSettled);
        }
    }

    private static final class Link {
        private int failures;
        private int successes;
        private String error = "";

        boolean isDown() {
            return failures >= FAILURES_TO_MARK_DOWN;
        }

        boolean isSettled() {
            return isDown() && successes == 0;
        }
    }

    /**
     * Returns the time between the starts of two rounds of {@code from}. It is shorter while a link may be changing.
     */
    public long intervalMillis(WorkerId from) {
        return row(from).isSettled() ? QUIET_INTERVAL_MILLIS : UNSETTLED_INTERVAL_MILLIS;
    }

    /**
     * Returns the endpoints that {@code from} probes in its next round: links that have failed, and the next part of a
     * sweep over all endpoints.
     *
     * @param all all endpoints, in an order that stays the same between calls
     * @param isSwept whether the sweep includes an endpoint
     */
    public List<Endpoint> nextRound(WorkerId from, List<Endpoint> all, Predicate<Endpoint> isSwept) {
        Row row = row(from);
        Set<Endpoint> targets = new LinkedHashSet<>();
        row.links.entrySet().stream()
                .sorted(Comparator.comparing(link -> link.getValue().isSettled()))
                .limit(MAX_RETESTS)
                .forEach(link -> targets.add(link.getKey()));
        int wanted = row.isSettled() ? Math.min(MAX_TARGETS, targets.size() + QUIET_SWEEP) : MAX_TARGETS;
        for (int i = 0; i < Math.min(all.size(), MAX_SCANNED) && targets.size() < wanted; i++) {
            row.cursor = Math.floorMod(row.cursor + 1, all.size());
            Endpoint next = all.get(row.cursor);
            if (isSwept.test(next) && !row.links.containsKey(next)) {
                targets.add(next);
            }
        }
        return List.copyOf(targets);
    }

    /** Records a probe that failed. Returns whether the link went down with it. */
    public boolean probeFailed(WorkerId from, Endpoint to, String error) {
        Row row = row(from);
        Link link = row.links.remove(to);
        if (link == null) {
            if (size == MAX_LINKS) {
                return false;
            }
            size++;
            link = new Link();
        }
        row.links.put(to, link);
        boolean wasDown = link.isDown();
        link.failures = Math.min(FAILURES_TO_MARK_DOWN, link.failures + 1);
        link.successes = 0;
        link.error = Limits.truncate(error, ERROR_LENGTH);
        return link.isDown() && !wasDown;
    }

    /**
     * Records that a task could not fetch from {@code to}. One failed probe then marks the link as down. Failed fetches
     * alone never do, because many of them occur together during a short outage.
     */
    public void fetchFailed(WorkerId from, Endpoint to) {
        Row row = row(from);
        if (!row.links.containsKey(to) && size < MAX_LINKS) {
            size++;
            row.links.put(to, new Link());
        }
        Link link = row.links.get(to);
        if (link != null) {
            link.failures = Math.max(link.failures, FAILURES_TO_MARK_DOWN - 1);
        }
    }

    /** Records a probe that succeeded. Returns whether the link came up again with it. */
    public boolean probeSucceeded(WorkerId from, Endpoint to) {
        Row row = row(from);
        Link link = row.links.remove(to);
        if (link == null) {
            return false;
        }
        // Only links between workers move tasks, so only those need protection against flapping.
        if (link.isDown() && to.kind() == Endpoint.Kind.WORKER && ++link.successes < SUCCESSES_TO_MARK_UP) {
            row.links.put(to, link);
            return false;
        }
        size--;
        return link.isDown();
    }

    /** Drops all links except those from {@code workers} to {@code endpoints}. */
    public void retain(Set<WorkerId> workers, Set<Endpoint> endpoints) {
        rows.keySet().retainAll(workers);
        size = 0;
        for (Row row : rows.values()) {
            row.links.keySet().retainAll(endpoints);
            size += row.links.size();
        }
    }

    /** Returns the links that are down, ordered by the ids of their ends. */
    public List<FailedLink> failedLinks() {
        List<FailedLink> cuts = new ArrayList<>();
        rows.forEach((from, row) -> row.links.forEach((to, link) -> {
            if (link.isDown()) {
                cuts.add(new FailedLink(from, to, link.error));
            }
        }));
        cuts.sort(Comparator.comparing(FailedLink::from)
                .thenComparing(cut -> cut.to().id()));
        return cuts;
    }

    private Row row(WorkerId from) {
        return rows.computeIfAbsent(from, Row::new);
    }
}
