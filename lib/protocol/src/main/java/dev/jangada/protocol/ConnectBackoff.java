package dev.jangada.protocol;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Gives each address a factor for the timeouts of the next connection to it. Thread-safe.
 *
 * <p>A timeout cannot tell a slow host from a dead one. Doubling it would suit the first, but the return of the second
 * would be noticed only after as long as it was away. The factor therefore follows the sequence 1, 1, 2, 1, 1, 2, 4, 1,
 * which grows without giving up short tries (Luby, Sinclair and Zuckerman, "Optimal speedup of Las Vegas algorithms",
 * 1993).
 */
public final class ConnectBackoff {
    /** The time for a TCP handshake at factor 1. It allows for one lost packet. */
    public static final Duration FIRST = Duration.ofSeconds(2);

    /** The sequence starts again after this step, whose factor is 64. */
    private static final int STEPS = 127;

    private static final int MAX_ADDRESSES = 4_096;

    /** The step of each address that has had a timeout, the least recently used first. */
    private final Map<String, Integer> steps = new LinkedHashMap<>(16, 0.75f, true);

    /** One try at a connection. Connections that begin together share its step. */
    public record Turn(String address, int step) {
        /** Returns the factor for its timeouts, from 1 to 64. */
        public int factor() {
            int rest = step;
            while (Integer.bitCount(rest + 1) != 1) {
                rest -= Integer.highestOneBit(rest) - 1;
            }
            return (rest + 1) / 2;
        }
    }

    /** Returns the turn of the next connection to an address. */
    public synchronized Turn next(String address) {
        return new Turn(address, steps.getOrDefault(address, 1));
    }

    /** Records that a connection was abandoned. Connections that expire together advance the sequence once. */
    public synchronized void expired(Turn turn) {
        if (turn.equals(next(turn.address()))) {
            steps.put(turn.address(), turn.step() % STEPS + 1);
        }
        if (steps.size() > MAX_ADDRESSES) {
            steps.remove(steps.keySet().iterator().next());
        }
    }

    /** Records that a connection has done its work. An address that was slow keeps the factor that has worked. */
    public synchronized void succeeded(Turn turn, Duration took) {
        if (took.compareTo(FIRST) < 0) {
            steps.remove(turn.address());
        }
    }
}
