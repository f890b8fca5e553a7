package dev.jangada.master.replication;

import dev.jangada.master.replication.Leadership.MasterAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Compares the wall clocks of the nodes from which this master has recently heard. Nodes are named like the subjects of
 * events, such as {@code master/m1} and {@code worker/w1}. Thread-safe.
 */
public final class NodeClocks {

    /** Clocks that differ by at most this much agree. */
    public static final long TOLERANCE_MILLIS = 5_000;

    /**
     * A delayed message makes a clock seem behind. Lower readings thus count only once they have lasted this long, and
     * then the highest of them counts.
     */
    private static final long SETTLE_MILLIS = 5_000;

    private static final long EXPIRY_MILLIS = 30_000;

    private final String self;
    private final LongSupplier wallMillis;
    private final LongSupplier monotonicMillis;
    private final Map<String, Reading> readings = new HashMap<>();

    /**
     * A node's wall clock minus this master's monotonic clock. It stays valid when this master's wall clock is set.
     *
     * @param lowerSinceMillis since when the node has sent only lower readings; {@code Long.MAX_VALUE} if it has not
     * @param highestLowerMillis the highest of these readings; {@code Long.MIN_VALUE} if there is none
     */
    private record Reading(long baseMillis, long heardMillis, long lowerSinceMillis, long highestLowerMillis) {
        static Reading of(long baseMillis, long heardMillis) {
            return new Reading(baseMillis, heardMillis, Long.MAX_VALUE, Long.MIN_VALUE);
        }

        Reading followedBy(Reading fresh) {
            if (fresh.baseMillis >= baseMillis) {
                return fresh;
            }
            long lowerSince = Math.min(lowerSinceMillis, fresh.heardMillis);
            long highestLower = Math.max(highestLowerMillis, fresh.baseMillis);
            if (fresh.heardMillis - lowerSince < SETTLE_MILLIS) {
                return new Reading(baseMillis, fresh.heardMillis, lowerSince, highestLower);
            }
            return of(highestLower, fresh.heardMillis).followedBy(fresh);
        }
    }

    /** Creates the comparison for the master {@code self}, which has the given clocks. */
    public NodeClocks(String self, LongSupplier wallMillis, LongSupplier monotonicMillis) {
        this.self = "master/" + self;
        this.wallMillis = wallMillis;
        this.monotonicMillis = monotonicMillis;
    }

    /** Records the time that a node has just sent, in milliseconds since the Unix epoch. The time 0 is ignored. */
    public synchronized void heard(String node, long clockMillis) {
        if (clockMillis <= 0) {
            return;
        }
        long now = monotonicMillis.getAsLong();
        readings.merge(node, Reading.of(clockMillis - now, now), Reading::followedBy);
    }

    /** Returns by how much each clock is ahead of this master's, including its own. */
    private synchronized Map<String, Long> offsets(Collection<String> nodes) {
        long now = monotonicMillis.getAsLong();
        long own = wallMillis.getAsLong() - now;
        Map<String, Long> offsets = new TreeMap<>(Map.of(self, 0L));
        for (String node : nodes) {
            Reading reading = readings.get(node);
            if (reading != null && now - reading.heardMillis <= EXPIRY_MILLIS) {
                offsets.putIfAbsent(node, reading.baseMillis - own);
            }
        }
        return offsets;
    }

    /** Drops the readings of the nodes that have been silent. Call it regularly. */
    public synchronized void dropExpired() {
        long now = monotonicMillis.getAsLong();
        readings.values().removeIf(reading -> now - reading.heardMillis > EXPIRY_MILLIS);
    }

    /** Returns the date on which a majority of {@code masters} agree, or empty if there is none. */
    public OptionalLong agreedDateMillis(List<MasterAddress> masters) {
        Collection<Long> offsets = offsets(
                        masters.stream().map(master -> "master/" + master.id()).toList())
                .values();
        for (long candidate : List.of(0L, median(offsets))) {
            if (2
                            * offsets.stream()
                                    .filter(other -> Math.abs(other - candidate) <= TOLERANCE_MILLIS)
                                    .count()
                    > masters.size()) {
                return OptionalLong.of(wallMillis.getAsLong() + candidate);
            }
        }
        return OptionalLong.empty();
    }

    /** Returns the date on which a majority of {@code masters} agree, or else that of this master's clock. */
    public long dateMillis(List<MasterAddress> masters) {
        return agreedDateMillis(masters).orElseGet(wallMillis);
    }

    /**
     * Returns by how many milliseconds the clock of each of {@code nodes} is ahead of their median. If a majority of
     * the clocks agree, the median is among them. This master is always included, and silent nodes are omitted.
     */
    public Map<String, Long> errors(Collection<String> nodes) {
        Map<String, Long> offsets = offsets(nodes);
        long median = median(offsets.values());
        offsets.replaceAll((node, offset) -> offset - median);
        return offsets;
    }

    /** Of two middle values, returns the one that is nearer to this master's clock. */
    private static long median(Collection<Long> offsets) {
        List<Long> sorted = new ArrayList<>(offsets);
        sorted.sort(Comparator.naturalOrder());
        long lower = sorted.get((sorted.size() - 1) / 2);
        long upper = sorted.get(sorted.size() / 2);
        return Math.abs(lower) < Math.abs(upper) ? lower : upper;
    }
}
