package dev.jangada.cli.server;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.jangada.protocol.HealthProbe;
import dev.jangada.worker.session.Telemetry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Serves a worker's {@code /livez} and {@code /readyz} endpoints. The responses reveal nothing about jobs. */
final class ProbeServer implements AutoCloseable {
    private final HttpServer server;
    private final ExecutorService threads =
            new ThreadPoolExecutor(0, 16, 1, TimeUnit.MINUTES, new SynchronousQueue<>());

    /** Binds the port. Port 0 selects any free port. */
    ProbeServer(String host, int port) throws IOException {
        System.setProperty(
                "sun.net.httpserver.maxReqTime", "5"); // In seconds. Prevents an idle client from holding a thread.
        System.setProperty("jdk.httpserver.maxConnections", "256");
        try {
            server = HttpServer.create(new InetSocketAddress(host, port), 0);
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException(
                    "can't listen on " + host + ":" + port + " (" + e.getMessage() + "): choose another --probe-port",
                    e);
        }
    }

    void serve(Telemetry worker, String reachableHost) {
        server.createContext("/livez", exchange -> send(exchange, worker.liveness()));
        server.createContext("/readyz", exchange -> send(exchange, worker.readiness()));
        server.setExecutor(threads);
        server.start();
        InetSocketAddress bound = server.getAddress();
        worker.probedAt((bound.getAddress().isAnyLocalAddress() ? reachableHost : bound.getHostString()) + ":"
                + bound.getPort());
    }

    private static void send(HttpExchange exchange, HealthProbe probe) throws IOException {
        try (exchange) {
            byte[] body = exchange.getRequestMethod().equals("HEAD")
                    ? new byte[0]
                    : probe.text().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
            exchange.sendResponseHeaders(probe.status(), body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdown();
    }
}
