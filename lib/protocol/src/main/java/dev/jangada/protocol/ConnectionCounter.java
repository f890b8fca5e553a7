package dev.jangada.protocol;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Limits the connections of a port, per address and in total. The check happens before the TLS handshake. Thread-safe.
 */
public final class ConnectionCounter {
    private static final int MAX_PER_ADDRESS = 1_024;
    private static final int MAX_TOTAL = 4_096;

    /**
     * An address with fewer connections than this may use up to twice the total limit. Otherwise four attackers could
     * lock out masters and workers.
     */
    private static final int FEW = 16;

    private final String port;
    private final RefusalCounter refusals;
    private final Map<InetAddress, Integer> open = new HashMap<>();
    private int all;

    /** Creates a counter. {@code port} is the port's name in messages, such as API. */
    public ConnectionCounter(String port, RefusalCounter refusals) {
        this.port = port;
        this.refusals = refusals;
    }

    /**
     * Counts a new connection until it is {@link #closed}. If a limit is reached, returns the reason for refusing it
     * instead.
     */
    public synchronized Optional<String> opened(InetAddress from) {
        int others = open.getOrDefault(from, 0);
        if (others >= MAX_PER_ADDRESS || all >= (others < FEW ? 2 * MAX_TOTAL : MAX_TOTAL)) {
            String why = "too many connections to the " + port + " port, " + others + " from " + from.getHostAddress()
                    + " and " + all + " in total: close some";
            refusals.refused("connections", why);
            return Optional.of(why);
        }
        open.put(from, others + 1);
        all++;
        return Optional.empty();
    }

    /** Releases a connection that was accepted. */
    public synchronized void closed(InetAddress from) {
        all--;
        open.computeIfPresent(from, (address, count) -> count == 1 ? null : count - 1);
    }
}
