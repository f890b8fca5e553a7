package dev.jangada.protocol;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Bounds the connections of a port, for each address and in all, before any of them has cost a handshake. Thread-safe. */
public final class ConnectionCounter {
    private static final int MAX_PER_ADDRESS = 1_024;
    private static final int MAX_TOTAL = 4_096;

    /** As many again are kept for addresses that have fewer than so many: else four strangers could keep masters and workers out. */
    private static final int FEW = 16;

    private final String port;
    private final RefusalCounter refusals;
    private final Map<InetAddress, Integer> open = new HashMap<>();
    private int all;

    /** For the port of this name, such as API. */
    public ConnectionCounter(String port, RefusalCounter refusals) {
        this.port = port;
        this.refusals = refusals;
    }

    /** Counts a connection until it is {@link #closed}; or counts a refusal, and returns its sentence. */
    public synchronized Optional<String> opened(InetAddress from) {
        int others = open.getOrDefault(from, 0);
        if (others >= MAX_PER_ADDRESS || all >= (others < FEW ? 2 * MAX_TOTAL : MAX_TOTAL)) {
            String why = "too many connections to the " + port + " port, " + others + " from " + from.getHostAddress()
                    + " and " + all + " in all: close some";
            refusals.refused("connections", why);
            return Optional.of(why);
        }
        open.put(from, others + 1);
        all++;
        return Optional.empty();
    }

    /** Of a connection that was not refused. */
    public synchronized void closed(InetAddress from) {
        all--;
        open.computeIfPresent(from, (address, count) -> count == 1 ? null : count - 1);
    }
}
