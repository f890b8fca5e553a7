package dev.jangada.s3server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A fault-injecting HTTP proxy for an S3 server on the loopback address. It also counts requests. Each connection
 * carries one request. Thread-safe.
 *
 * <p>Tests reach every server through its one {@linkplain #strict strict} gateway, and put others in front of that.
 */
public final class S3Gateway implements Closeable {

    static final String CLOSE = "Connection: close\r\n\r\n";

    private static final String CONTINUE = "HTTP/1.1 100 Continue\r\n\r\n";

    /** Decides the response to each request. */
    @FunctionalInterface
    public interface Rule {
        /** Returns the server's response unchanged. */
        Rule PASS = (request, server) -> server.call();

        /**
         * Returns the bytes to send to the client before the connection is closed.
         *
         * @param request the request line, such as {@code GET /bucket/key HTTP/1.1}
         * @param server forwards the request and returns the server's response
         */
        byte[] answer(String request, Callable<byte[]> server) throws Exception;
    }

    private final ServerSocket socket = new ServerSocket(0, 1_024, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool(work -> {
        Thread thread = new Thread(work, "s3-gateway");
        thread.setDaemon(true);
        return thread;
    });
    private final AtomicInteger requests = new AtomicInteger();
    private final int serverPort;
    private final Optional<S3Rules> rules;
    private volatile Rule rule = Rule.PASS;

    /** Starts listening on a free port. */
    public S3Gateway(int serverPort) throws IOException {
        this(serverPort, Optional.empty());
    }

    private S3Gateway(int serverPort, Optional<S3Rules> rules) throws IOException {
        this.serverPort = serverPort;
        this.rules = rules;
        threads.execute(this::accept);
    }

    /** Starts a gateway that enforces the rules of Amazon S3. All requests to the server must pass through it. */
    public static S3Gateway strict(int serverPort) throws IOException {
        return new S3Gateway(serverPort, Optional.of(new S3Rules()));
    }

    /** Returns an S3 error response. Each header in {@code headers} must end with CR LF. */
    public static byte[] error(String request, int status, String code, String headers) {
        String body = request.startsWith("HEAD") ? "" : "<Error><Code>" + code + "</Code></Error>";
        return ("HTTP/1.1 " + status + " Error\r\n" + headers + "Content-Length: " + body.length() + "\r\n" + CLOSE
                        + body)
                .getBytes(UTF_8);
    }

    /** Returns the port that the proxy listens on. */
    public int port() {
        return socket.getLocalPort();
    }

    /** Returns the number of requests received so far. */
    public int requests() {
        return requests.get();
    }

    /** Applies a rule to all later requests. */
    public void follow(Rule next) {
        rule = next;
    }

    private void accept() {
        try {
            while (true) {
                Socket client = socket.accept();
                threads.execute(() -> serve(client));
            }
        } catch (IOException closed) {
            threads.shutdownNow();
        }
    }

    private void serve(Socket client) {
        try (client) {
            client.setTcpNoDelay(true);
            S3Request request =
                    S3Request.read(new BufferedInputStream(client.getInputStream()), client.getOutputStream());
            requests.incrementAndGet();
            Callable<byte[]> server = () -> pass(request);
            client.getOutputStream()
                    .write(rule.answer(
                            request.line(),
                            rules.isEmpty() ? server : () -> rules.get().answer(request, server)));
        } catch (Exception broken) {
            // The client sees a broken connection.
        }
    }

    private byte[] pass(S3Request request) throws IOException {
        try (Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort)) {
            server.setTcpNoDelay(true);
            request.write(server.getOutputStream());
            ByteArrayOutputStream received = new ByteArrayOutputStream();
            try {
                server.getInputStream().transferTo(received);
            } catch (SocketException reset) {
                // A server that refuses a request without reading its body resets the connection after its response.
                if (received.size() == 0) {
                    throw reset;
                }
            }
            byte[] response = received.toByteArray();
            boolean isInterim =
                    new String(response, 0, Math.min(response.length, CONTINUE.length()), UTF_8).equals(CONTINUE);
            return isInterim ? Arrays.copyOfRange(response, CONTINUE.length(), response.length) : response;
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
