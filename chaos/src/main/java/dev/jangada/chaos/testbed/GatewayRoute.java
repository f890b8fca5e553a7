package dev.jangada.chaos.testbed;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Lets gRPC and HTTPS clients in this JVM reach the hosts of a test bed by their domain names. Both ask the JVM's
 * {@link ProxySelector}, which names a loopback port that leads to the test bed's {@link Gateway}. Thread-safe.
 */
final class GatewayRoute implements AutoCloseable {
    /** The proxies of the open test beds, by domain. */
    private static final Map<String, Proxy> PROXIES = new ConcurrentHashMap<>();

    static {
        ProxySelector.setDefault(new Selector(ProxySelector.getDefault()));
    }

    private final String domain;
    private final ServerSocketChannel server;

    GatewayRoute(String domain, ProcessHandle gateway) throws IOException {
        this.domain = domain;
        // The path of a Unix socket is limited to about 100 bytes. This one is short wherever the test bed is.
        SocketAddress socket = UnixDomainSocketAddress.of("/proc/" + gateway.pid() + "/cwd/" + Gateway.SOCKET);
        this.server = ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        Relay.start(server, accepted -> SocketChannel.open(socket));
        PROXIES.put(domain, new Proxy(Proxy.Type.HTTP, server.getLocalAddress()));
    }

    @Override
    public void close() throws IOException {
        PROXIES.remove(domain);
        server.close();
    }

    /** Leaves all other hosts to the selector that was installed before. */
    private static final class Selector extends ProxySelector {
        private final @Nullable ProxySelector previous;

        Selector(@Nullable ProxySelector previous) {
            this.previous = previous;
        }

        @Override
        public List<Proxy> select(URI uri) {
            String host = String.valueOf(uri.getHost());
            Proxy proxy = PROXIES.get(host.substring(host.indexOf('.') + 1));
            if (proxy != null) {
                return List.of(proxy);
            }
            return previous == null ? List.of(Proxy.NO_PROXY) : previous.select(uri);
        }

        @Override
        public void connectFailed(URI uri, SocketAddress address, IOException failure) {
            if (previous != null) {
                previous.connectFailed(uri, address, failure);
            }
        }
    }
}
