package dev.jangada.console.http;

import dev.jangada.protocol.ConnectionCounter;
import dev.jangada.security.Tls;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.DetectorConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.IO;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/** The HTTP server for the console, the JSON API and monitoring. It has its own threads, so it never delays jobs. */
public final class ConsoleServer implements AutoCloseable {

    private static final int MAX_THREADS = 16;
    private static final int MAX_HEADER_BYTES = 8 * 1024;
    private static final int MAX_WAITING_CONNECTIONS = 64;
    private static final int IDLE_TIMEOUT_MILLIS = 30_000;

    private final Server server;
    private final ServerConnector connector;
    private final Runnable closing;

    private ConsoleServer(Server server, ServerConnector connector, Runnable closing) {
        this.closing = closing;
        this.server = server;
        this.connector = connector;
    }

    /**
     * Starts a server at {@code address}. Port 0 selects any free port.
     *
     * @param api is closed when the server is closed
     * @param consoles supplies the HTTP addresses of all masters, which pages may fail over to
     * @throws BindException if the port is in use
     */
    public static ConsoleServer start(
            InetSocketAddress address,
            ApiClient api,
            HttpAuthenticator authenticator,
            Supplier<List<String>> consoles,
            MonitoringEndpoints monitoring)
            throws Exception {
        QueuedThreadPool threads = new QueuedThreadPool(MAX_THREADS, 2);
        threads.setName("console");
        threads.setDaemon(true);
        Server server = new Server(threads);
        ServerConnector connector = new ServerConnector(server, 1, 1, protocols(authenticator));
        connector.addBean(new ConnectionLimiter(new ConnectionCounter("HTTP", authenticator.refusals())));
        connector.setHost(address.getHostString());
        connector.setPort(address.getPort());
        connector.setAcceptQueueSize(MAX_WAITING_CONNECTIONS);
        connector.setIdleTimeout(IDLE_TIMEOUT_MILLIS);
        server.addConnector(connector);
        EventStream stream = new EventStream(api);
        server.setHandler(
                new ConsoleHandler(api, stream, new BrowserPolicy(consoles, authenticator), authenticator, monitoring));
        server.setErrorHandler((request, response, callback) -> {
            int status = response.getStatus();
            HttpReply.error(
                            status,
                            status < 500 ? "INVALID" : "INTERNAL",
                            String.valueOf(request.getAttribute(ErrorHandler.ERROR_MESSAGE)),
                            "See /v1/openapi.json.")
                    .send(request, response, callback);
            return true;
        });

        ConsoleServer console = new ConsoleServer(server, connector, () -> {
            stream.close();
            api.close();
        });
        try {
            server.start();
        } catch (Exception e) {
            console.close();
            if (e.getCause() instanceof BindException) {
                throw (BindException) e.getCause();
            }
            throw e;
        }
        return console;
    }

    /**
     * Returns the connection factories. With a certificate, the first byte selects TLS or plain HTTP, and
     * {@link HttpAuthenticator} restricts plain HTTP.
     */
    private static ConnectionFactory[] protocols(HttpAuthenticator authenticator) {
        HttpConfiguration http = new HttpConfiguration();
        http.setSendServerVersion(false);
        http.setRequestHeaderSize(MAX_HEADER_BYTES);
        HttpConnectionFactory plain = new HttpConnectionFactory(http);
        if (authenticator.certificate().isEmpty()) {
            return new ConnectionFactory[] {plain};
        }
        http.addCustomizer(new SecureRequestCustomizer(false)); // BrowserPolicy checks the host
        SslContextFactory.Server tls = new SslContextFactory.Server();
        tls.setSslContext(Tls.server(authenticator.certificate().get(), false));
        tls.setIncludeProtocols(Tls.VERSION);
        tls.setWantClientAuth(true);
        return new ConnectionFactory[] {
            new DetectorConnectionFactory(new SslConnectionFactory(tls, plain.getProtocol())), plain
        };
    }

    /** Closes connections that exceed the limits. */
    private static final class ConnectionLimiter implements SelectorManager.AcceptListener {
        private final ConnectionCounter connections;
        private final Map<SelectableChannel, InetAddress> counted = new ConcurrentHashMap<>();

        ConnectionLimiter(ConnectionCounter connections) {
            this.connections = connections;
        }

        @Override
        public void onAccepting(SelectableChannel channel) {
            InetAddress from = ((SocketChannel) channel).socket().getInetAddress();
            if (connections.opened(from).isPresent()) {
                IO.close(channel);
            } else {
                counted.put(channel, from);
            }
        }

        @Override
        public void onAcceptFailed(SelectableChannel channel, Throwable cause) {
            onClosed(channel);
        }

        @Override
        public void onClosed(SelectableChannel channel) {
            Optional.ofNullable(counted.remove(channel)).ifPresent(connections::closed);
        }
    }

    /** Returns the port that the server listens on. */
    public int port() {
        return connector.getLocalPort();
    }

    @Override
    public void close() throws Exception {
        closing.run();
        server.stop();
    }
}
