package dev.jangada.worker;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.util.Optional;

/** Looks up the names, addresses and routes of this host. Methods may block on DNS. */
interface HostNetwork {
    /** The network of the machine that this process runs on. Thread-safe. */
    HostNetwork SYSTEM = new SystemNetwork();

    /** Returns the address of a host name or address literal, or empty if the name does not resolve. */
    Optional<InetAddress> resolve(String host);

    /** Returns the source address of packets to {@code remote}, or empty if there is no route. */
    Optional<InetAddress> sourceFor(InetAddress remote);

    /** Returns whether {@code address} belongs to this host. */
    boolean isLocal(InetAddress address);

    /** The implementation that queries the operating system. */
    final class SystemNetwork implements HostNetwork {
        private static final int DISCARD_PORT = 9;

        private SystemNetwork() {}

        @Override
        public Optional<InetAddress> resolve(String host) {
            try {
                return Optional.of(InetAddress.getByName(host));
            } catch (UnknownHostException e) {
                return Optional.empty();
            }
        }

        @Override
        public Optional<InetAddress> sourceFor(InetAddress remote) {
            // Connecting a datagram socket selects a route and sends nothing, so the remote host may be down.
            try (DatagramSocket socket = new DatagramSocket()) {
                socket.connect(new InetSocketAddress(remote, DISCARD_PORT));
                return Optional.of(socket.getLocalAddress()).filter(source -> !source.isAnyLocalAddress());
            } catch (IOException e) {
                return Optional.empty();
            }
        }

        @Override
        public boolean isLocal(InetAddress address) {
            try {
                return address.isLoopbackAddress()
                        || address.isAnyLocalAddress()
                        || NetworkInterface.getByInetAddress(address) != null;
            } catch (IOException e) {
                return true; // Without the list of interfaces, assume that the address is local.
            }
        }
    }
}
