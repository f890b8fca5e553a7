package dev.jangada.master.http;

import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Supplier;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/** The HTTP server of the console. Its threads serve operators only; nothing of the engine waits for them. */
public final class ConsoleServer implements AutoCloseable {
    private static final int MAX_CONNECTIONS = 2_000;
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
     * Starts serving at {@code address}; port 0 takes any free one.
     *
     * @param api is closed with the server
     * @param consoles gives the HTTP addresses of all masters, to which pages may turn
     * @throws BindException when the port is in use
     */
    public static ConsoleServer start(
            InetSocketAddress address, ApiClient api, Supplier<List<String>> consoles, Instruments instruments)
            throws Exception {
        QueuedThreadPool threads = new QueuedThreadPool(MAX_THREADS, 2);
        threads.setName("console");
        threads.setDaemon(true);
        Server server = new Server(threads);
        HttpConfiguration http = new HttpConfiguration();
        http.setSendServerVersion(false);
        http.setRequestHeaderSize(MAX_HEADER_BYTES);
        ServerConnector connector = new ServerConnector(server, 1, 1, new HttpConnectionFactory(http));
        connector.setHost(address.getHostString());
        connector.setPort(address.getPort());
        connector.setAcceptQueueSize(MAX_WAITING_CONNECTIONS);
        connector.setIdleTimeout(IDLE_TIMEOUT_MILLIS);
        server.addConnector(connector);
        EventStream stream = new EventStream(api);
        server.setHandler(new ConsoleHandler(api, stream, new BrowserPolicy(consoles), instruments));
        server.setErrorHandler((request, response, callback) -> {
            int status = response.getStatus();
            Answer.error(
                            status,
                            status < 500 ? "INVALID" : "INTERNAL",
                            String.valueOf(request.getAttribute(ErrorHandler.ERROR_MESSAGE)),
                            "See /v1/openapi.json.")
                    .send(request, response, callback);
            return true;
        });
        server.addBean(new NetworkConnectionLimit(MAX_CONNECTIONS, server));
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

    /** The port that it listens on. */
    public int port() {
        return connector.getLocalPort();
    }

    @Override
    public void close() throws Exception {
        closing.run();
        server.stop();
    }
}
