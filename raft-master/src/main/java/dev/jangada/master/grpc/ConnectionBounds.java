package dev.jangada.master.grpc;

import dev.jangada.protocol.RefusalCounter;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.ServerTransportFilter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Ends connections beyond a number, of one address or in all: each takes memory and a file descriptor. Thread-safe. */
final class ConnectionBounds extends ServerTransportFilter {

    private static final Attributes.Key<InetAddress> COUNTED = Attributes.Key.create("counted");

    private final int mostOfAddress;
    private final int most;
    private final RefusalCounter refusals;
    private final Map<InetAddress, Integer> open = new HashMap<>();
    private int all;

    ConnectionBounds(int mostOfAddress, int most, RefusalCounter refusals) {
        this.refusals = refusals;
        this.mostOfAddress = mostOfAddress;
        this.most = most;
    }

    /** What is thrown here ends the connection. */
    @Override
    public synchronized Attributes transportReady(Attributes attributes) {
        SocketAddress remote = attributes.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        if (!(remote instanceof InetSocketAddress caller)) {
            return attributes;
        }
        int others = open.getOrDefault(caller.getAddress(), 0);
        if (others >= mostOfAddress || all >= most) {
            refusals.refused(
                    "connections", caller.getHostString() + " has " + others + " connections, and all have " + all);
            throw new IllegalStateException("too many connections");
        }
        open.put(caller.getAddress(), others + 1);
        all++;
        return attributes.toBuilder().set(COUNTED, caller.getAddress()).build();
    }

    /** Without attributes if it was refused. */
    @Override
    public synchronized void transportTerminated(@Nullable Attributes attributes) {
        InetAddress caller = attributes == null ? null : attributes.get(COUNTED);
        if (caller != null) {
            all--;
            open.computeIfPresent(caller, (address, count) -> count == 1 ? null : count - 1);
        }
    }
}
