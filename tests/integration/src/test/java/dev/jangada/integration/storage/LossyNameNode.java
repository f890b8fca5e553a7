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

/** Stands before a name node, and closes the connection in place of one answer. Thread-safe. */
public final class LossyNameNode implements AutoCloseable {

    private final ServerSocket socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger left = new AtomicInteger();

    /** Listens at a free port. */
    public LossyNameNode(HdfsServer server) throws IOException {
        threads.execute(() -> accept(server.port()));
    }

    /** Begins the path of each file. */
    public String root() {
        return "hdfs://localhost:" + socket.getLocalPort();
    }

    /** Loses the n-th answer from now on, or none for 0; returns whether the one chosen before was lost. */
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
            // The client connects anew.
        }
    }

    /** Each answer begins with its length. */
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
            // The client connects anew.
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
