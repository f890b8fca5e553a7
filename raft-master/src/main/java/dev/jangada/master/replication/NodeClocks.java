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
 *
 * <p>A late message looks like a clock that is behind. Only a round trip bounds the delay, so a reading counts only if
 * its round trip was short (Cristian, "Probabilistic clock synchronization", 1989).
 */
public final class NodeClocks {

    /** Clocks that differ by at most this much agree. */
    public static final long TOLERANCE_MILLIS = 5_000;

    /** The longest round trip of a reading that counts. Delays thus never make two right clocks disagree. */
    private static final long MAX_ROUND_TRIP_MILLIS = 2_000;

    private static final long EXPIRY_MILLIS = 30_000;

    private final String self;
    private final LongSupplier wallMillis;
    private final LongSupplier monotonicMillis;
    private final Map<String, Reading> readings = new HashMap<>();

    /** A node's wall clock minus this master's monotonic clock. It stays valid when this master's wall clock is set. */
    private record Reading(long baseMillis, long heardMillis) {}

    /** Creates the comparison for the master {@code self}, which has the given clocks. */
    public NodeClocks(String self, LongSupplier wallMillis, LongSupplier monotonicMillis) {
        this.self = "master/" + self;
        this.wallMillis = wallMillis;
        this.monotonicMillis = monotonicMillis;
    }

    /** Returns this master's monotonic time in milliseconds, which marks the start of a round trip. */
    public long stampMillis() {
        return monotonicMillis.getAsLong();
    }

    /**
     * Records the time that a node has sent, unless the round trip was too long.
     *
     * @param clockMillis the node's time in milliseconds since the Unix epoch; 0 is ignored
     * @param stampMillis a {@link #stampMillis} from before the node read its clock
     */
    public synchronized void heard(String node, long clockMillis, long stampMillis) {
        long now = monotonicMillis.getAsLong();
        // A stamp of an earlier leader can lie in the future.
        if (clockMillis > 0 && Math.abs(now - stampMillis) <= MAX_ROUND_TRIP_MILLIS) {
            readings.put(node, new Reading(clockMillis - now, now));
        }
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
