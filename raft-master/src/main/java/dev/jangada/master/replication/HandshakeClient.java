package dev.jangada.master.replication;

import java.util.Collection;
import java.util.List;

/** Exchanges a {@link PeerHandshake} with other masters. */
@FunctionalInterface
public interface HandshakeClient {
    /**
     * Sends {@code self} to the masters at these API addresses, and returns the handshakes of the masters that respond
     * in time.
     */
    List<PeerHandshake> handshake(PeerHandshake self, Collection<String> addresses);
}
