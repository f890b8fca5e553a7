package dev.jangada.integration.support;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** Passes requests on to a loopback port with their headers. If nothing listens there, it answers as nginx does. */
public final class ReverseProxy implements AutoCloseable {
    private static final String BAD_GATEWAY =
            "HTTP/1.1 502 Bad Gateway\r\nConnection: close\r\nContent-Type: text/html\r\n\r\n<h1>502 Bad Gateway</h1>";

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

    private interface Transfer {
        void run() throws IOException;
    }

    public ReverseProxy(int target) throws IOException {
        start(() -> {
            while (!listener.isClosed()) {
                Socket client = listener.accept();
                start(() -> serve(client, target));
            }
        });
    }

    private static void start(Transfer transfer) {
        Thread.startVirtualThread(() -> {
            try {
                transfer.run();
            } catch (IOException e) {
                // One side has closed its socket, which ends the transfer.
            }
        });
    }

    private static void serve(Socket client, int target) throws IOException {
        try (client) {
            try (Socket server = new Socket(InetAddress.getLoopbackAddress(), target)) {
                start(() -> {
                    client.getInputStream().transferTo(server.getOutputStream());
                    server.shutdownOutput();
                });
                server.getInputStream().transferTo(client.getOutputStream());
            } catch (ConnectException e) {
                if (client.getInputStream().read(new byte[1 << 16]) > 0) {
                    client.getOutputStream().write(BAD_GATEWAY.getBytes(StandardCharsets.US_ASCII));
                }
            }
        }
    }

    public int port() {
        return listener.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
