package dev.jangada.s3server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A fault-injecting HTTP proxy for an S3 server on the loopback address. It also counts requests. Each connection
 * carries one request. Thread-safe.
 */
public final class S3Gateway implements Closeable {

    private static final Pattern LENGTH = Pattern.compile("(?im)^content-length: *([0-9]+)");
    private static final String CLOSE = "Connection: close\r\n\r\n";
    private static final int LONGEST_HEAD = 64 << 10;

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

    private final ServerSocket socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger requests = new AtomicInteger();
    private final int serverPort;
    private volatile Rule rule = Rule.PASS;

    /** Starts listening on a free port. */
    public S3Gateway(int serverPort) throws IOException {
        this.serverPort = serverPort;
        threads.execute(this::accept);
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
            InputStream in = new BufferedInputStream(client.getInputStream());
            String head = head(in);
            Matcher length = LENGTH.matcher(head);
            byte[] body = in.readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0);
            requests.incrementAndGet();
            client.getOutputStream().write(rule.answer(head.substring(0, head.indexOf('\r')), () -> pass(head, body)));
        } catch (Exception broken) {
            // The client sees a broken connection.
        }
    }

    /** Reads the request line and the headers, and returns them without the blank line. */
    private static String head(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
            int next = in.read();
            if (next < 0 || head.length() == LONGEST_HEAD) {
                throw new IOException("not an HTTP request");
            }
            head.append((char) next);
        }
        return head.substring(0, head.length() - 2);
    }

    private byte[] pass(String head, byte[] body) throws IOException {
        try (Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort)) {
            server.setTcpNoDelay(true);
            server.getOutputStream().write((head.replaceAll("(?im)^connection:.*\r\n", "") + CLOSE).getBytes(UTF_8));
            server.getOutputStream().write(body);
            return server.getInputStream().readAllBytes();
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
