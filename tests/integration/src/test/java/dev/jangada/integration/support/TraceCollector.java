package dev.jangada.integration.support;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpServer;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Receives spans by OTLP over HTTP, and decodes them with OpenTelemetry's own messages. */
public final class TraceCollector implements AutoCloseable {
    private final Queue<Span> spans = new ConcurrentLinkedQueue<>();
    private final HttpServer server;

    public TraceCollector() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/v1/traces", exchange -> {
            try (exchange) {
                TracesData.parseFrom(exchange.getRequestBody())
                        .getResourceSpansList()
                        .forEach(resource -> resource.getScopeSpansList()
                                .forEach(scope -> scope.getSpansList()
                                        .forEach(span -> spans.add(span.toBuilder()
                                                .clearAttributes()
                                                .build()))));
                exchange.sendResponseHeaders(200, -1);
            }
        });
        server.start();
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Returns the names of the spans that descend from the root span of a trace and fall within its time. */
    public List<String> beneath(String trace, String rootName) {
        ByteString id = ByteString.fromHex(trace);
        List<Span> all =
                spans.stream().filter(span -> span.getTraceId().equals(id)).toList();
        return all.stream()
                .filter(root ->
                        root.getParentSpanId().isEmpty() && root.getName().equals(rootName))
                .flatMap(root -> all.stream()
                        .filter(span -> span.getParentSpanId().equals(root.getSpanId())
                                && span.getStartTimeUnixNano() >= root.getStartTimeUnixNano()
                                && span.getEndTimeUnixNano() <= root.getEndTimeUnixNano()))
                .map(Span::getName)
                .toList();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
