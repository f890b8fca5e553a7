package dev.jangada.integration.storage;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** A proxy for a NameNode that drops one response and closes the connection instead. Thread-safe. */
public final class LossyNameNode implements AutoCloseable {

    private final ServerSocket socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger left = new AtomicInteger();

    /** Listens on a free port. */
    public LossyNameNode(HdfsServer server) throws IOException {
        threads.execute(() -> accept(server.port()));
    }

    /** Returns the URI prefix for access through this proxy. */
    public String root() {
        return "hdfs://localhost:" + socket.getLocalPort();
    }

    /**
     * Drops the n-th response from now on, or none for 0. Returns whether the previously chosen response was dropped.
     */
    public boolean lose(int n) {
        return left.getAndSet(n) <= 0;
    }

    private void accept(int port) {
        try {
            while (true) {
                Socket client = socket.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
                threads.execute(() -> passRequests(client, server));
                threads.execute(() -> passAnswers(server, client));
            }
        } catch (IOException closed) {
            threads.shutdown();
        }
    }

    private static void passRequests(Socket client, Socket server) {
        try (server) {
            client.getInputStream().transferTo(server.getOutputStream());
        } catch (IOException closed) {
            // The client reconnects.
        }
    }

    /** Each response begins with its length. */
    private void passAnswers(Socket server, Socket client) {
        try (client) {
            DataInputStream in = new DataInputStream(server.getInputStream());
            for (int length = in.readInt(); left.decrementAndGet() != 0; length = in.readInt()) {
                client.getOutputStream()
                        .write(ByteBuffer.allocate(Integer.BYTES + length)
                                .putInt(length)
                                .put(in.readNBytes(length))
                                .array());
            }
        } catch (IOException closed) {
            // The client reconnects.
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
