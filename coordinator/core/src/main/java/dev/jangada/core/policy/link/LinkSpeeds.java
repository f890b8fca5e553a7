package dev.jangada.core.policy.link;

import dev.jangada.core.WorkerId;
import dev.jangada.core.state.Worker;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Decides which worker measures its network link next, and which links are slow. Speeds are in kbit/s. It is not
 * replicated. Not thread-safe.
 *
 * <p>A link is slow if its last two measurements are at most a quarter of the median of all workers. If all links
 * are slow, avoiding one would gain nothing.
 */
public final class LinkSpeeds {
    /** Higher speeds count as this one. A short sample cannot tell them apart, and a busy host would seem slow. */
    public static final int FAST = 48_000;

    private static final int SLOW_FACTOR = 4;
    private static final long BUSY_INTERVAL_MILLIS = 8_000;
    private static final long IDLE_INTERVAL_MILLIS = 30_000;

    private final Map<WorkerId, Link> links = new TreeMap<>();

    private static final class Link {
        private long askedMillis;
        private boolean isToBeConfirmed;
        private int previous = FAST;

        /** 0 until the first measurement. */
        private int last;

        int speed() {
            return Math.max(previous, last);
        }
    }

    /**
     * Returns the worker whose measurement is most overdue, if any, and forgets the workers that are not listed. The
     * rate of calls bounds the traffic of the masters.
     */
    public Optional<WorkerId> next(List<Worker> workers, long nowMillis) {
        Map<WorkerId, Long> due = new TreeMap<>();
        for (Worker worker : workers) {
            Link link = links.get(worker.id());
            boolean isWatched = !worker.live().isEmpty()
                    || worker.neededOutputs() > 0
                    || (link != null && link.last < FAST / SLOW_FACTOR);
            long interval = isWatched ? BUSY_INTERVAL_MILLIS : IDLE_INTERVAL_MILLIS;
            due.put(worker.id(), link == null || link.isToBeConfirmed ? Long.MIN_VALUE : link.askedMillis + interval);
        }
        links.keySet().retainAll(due.keySet());
        Optional<WorkerId> next = due.entrySet().stream()
                .filter(each -> each.getValue() <= nowMillis)
                .min(Comparator.comparingLong(Map.Entry::getValue))
                .map(Map.Entry::getKey);
        next.map(worker -> links.computeIfAbsent(worker, first -> new Link())).ifPresent(link -> {
            link.askedMillis = nowMillis;
            link.isToBeConfirmed = false;
        });
        return next;
    }

    /** Records a measurement. */
    public void measured(WorkerId worker, int speed) {
        Link link = links.get(worker);
        if (link != null && speed > 0) {
            link.previous = link.last == 0 ? FAST : link.last;
            link.last = Math.min(FAST, speed);
            link.isToBeConfirmed = link.last <= FAST / SLOW_FACTOR && link.previous > FAST / SLOW_FACTOR;
        }
    }

    /** Returns the speeds of the slow links, ordered by worker. */
    public Map<WorkerId, Integer> slow() {
        int[] speeds = links.values().stream()
                .mapToInt(link -> link.last)
                .filter(last -> last > 0)
                .sorted()
                .toArray();
        Map<WorkerId, Integer> slow = new TreeMap<>();
        links.forEach((worker, link) -> {
            if (link.last > 0 && link.speed() * SLOW_FACTOR <= speeds[speeds.length / 2]) {
                slow.put(worker, link.speed());
            }
        });
        return slow;
    }
}
