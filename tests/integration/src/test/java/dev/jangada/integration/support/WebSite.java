package dev.jangada.integration.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Serves numbered pages on the loopback address. Page n links to pages 2n+1 and 2n+2, and back. The first request for
 * one chosen page gets no answer. Thread-safe.
 */
public final class WebSite implements AutoCloseable {
    private final int pages;
    private final int held;
    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CountDownLatch end = new CountDownLatch(1);
    /** The requests so far. The unanswered request is marked. */
    private final List<String> requests = new ArrayList<>();

    public WebSite(int pages, int held) throws IOException {
        this.pages = pages;
        this.held = held;
        this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.setExecutor(threads);
        server.start();
    }

    public String url(int page) {
        return "http://localhost:" + server.getAddress().getPort() + "/" + page;
    }

    public Stream<String> urls() {
        return IntStream.range(0, pages).mapToObj(this::url);
    }

    /** Returns all requests, including the one for robots.txt. The unanswered request is marked. */
    public synchronized List<String> requests() {
        return List.copyOf(requests);
    }

    private String heldRequest() {
        return "/" + held + " without answer";
    }

    /** Returns whether the page that gets no answer was requested. */
    public boolean isHolding() {
        return requests().contains(heldRequest());
    }

    private synchronized boolean isAnswered(String path) {
        boolean isAnswered = !path.equals("/" + held) || requests.contains(heldRequest());
        requests.add(isAnswered ? path : heldRequest());
        return isAnswered;
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().toString();
            if (!isAnswered(path)) {
                end.await();
                return;
            }
            boolean isPage = path.matches("/[0-9]+");
            byte[] html = (isPage ? links(Integer.parseInt(path.substring(1))) : "").getBytes(UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "text/html");
            exchange.sendResponseHeaders(isPage ? 200 : 404, isPage ? html.length : -1);
            exchange.getResponseBody().write(html);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private String links(int page) {
        StringBuilder html = new StringBuilder("<a href=/0>begin</a>");
        for (int to = 2 * page + 1; to <= 2 * page + 2 && to < pages; to++) {
            html.append(" <a href=").append(to).append(">on</a>");
        }
        return html.toString();
    }

    @Override
    public void close() {
        end.countDown();
        server.stop(0);
        threads.shutdownNow();
    }
}
