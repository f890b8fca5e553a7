package dev.jangada.protocol;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Gives each address a factor for the timeouts of the next connection to it. Thread-safe.
 *
 * <p>A timeout cannot tell a slow host from a dead one. Doubling it would suit the first, but the return of the second would
 * be noticed only after as long as it was away. The factor therefore follows the sequence 1, 1, 2, 1, 1, 2, 4, 1, which grows
 * without giving up short tries (Luby, Sinclair and Zuckerman, "Optimal speedup of Las Vegas algorithms", 1993).
 */
public final class ConnectBackoff {
    /** The time for a TCP handshake at factor 1. It allows for one lost packet. */
    public static final Duration FIRST = Duration.ofSeconds(2);

    /** The sequence starts again after this step, whose factor is 64. */
    private static final int STEPS = 127;

    private static final int MAX_ADDRESSES = 4_096;

    /** The step of each address that has had a timeout, the least recently used first. */
    private final Map<String, Integer> steps = new LinkedHashMap<>(16, 0.75f, true);

    /** Returns the factor for the next connection, from 1 to 64. */
    public synchronized int factor(String address) {
        int step = steps.getOrDefault(address, 1);
        while (Integer.bitCount(step + 1) != 1) {
            step -= Integer.highestOneBit(step) - 1;
        }
        return (step + 1) / 2;
    }

    /** Records that a connection was abandoned. */
    public synchronized void expired(String address) {
        steps.put(address, steps.getOrDefault(address, 1) % STEPS + 1);
        if (steps.size() > MAX_ADDRESSES) {
            steps.remove(steps.keySet().iterator().next());
        }
    }

    /** Records that a connection has opened. An address that was slow keeps the factor that has worked. */
    public synchronized void opened(String address, Duration took) {
        if (took.compareTo(FIRST) < 0) {
            steps.remove(address);
        }
    }
}
