package dev.jangada.client.internal.rpc;

import dev.jangada.client.Jangada;
import dev.jangada.common.Durations;
import java.time.Duration;
import java.util.Map;

/**
 * How long a call waits for the leader, by what the masters show. All times are {@linkplain RunningClock running time}.
 *
 * @param down the limit while no majority accepts connections, counted from when the last master came up
 * @param leaderless the limit while no master names a leader that accepts connections
 * @param total the limit for a leader that is slow or overloaded, counted from the last progress of the call
 */
public record ClientTimeouts(Duration down, Duration leaderless, Duration total) {
    /** Reports a wrong address soon, and outlasts a pause of all masters for two minutes. */
    public static final ClientTimeouts DEFAULT =
            new ClientTimeouts(Duration.ofSeconds(15), Duration.ofMinutes(3), Duration.ofMinutes(10));

    /**
     * Returns one limit for all cases.
     *
     * @throws IllegalArgumentException if it is not positive
     */
    public static ClientTimeouts of(Duration timeout) {
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("the client's timeout must be more than 0");
        }
        return new ClientTimeouts(timeout, timeout, timeout);
    }

    /**
     * Returns the limit that the environment sets, or else these limits.
     *
     * @throws IllegalArgumentException if the variable is malformed
     */
    public ClientTimeouts overriddenBy(Map<String, String> environment) {
        String text = environment.getOrDefault(Jangada.TIMEOUT_VARIABLE, "").strip();
        try {
            return text.isEmpty() ? this : of(Durations.parse(text));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(Jangada.TIMEOUT_VARIABLE + ": " + e.getMessage(), e);
        }
    }

    /** Returns the limits for a cluster that has served this client before, and is probably only restarting. */
    ClientTimeouts forKnownCluster() {
        return new ClientTimeouts(leaderless, leaderless, total);
    }
}
