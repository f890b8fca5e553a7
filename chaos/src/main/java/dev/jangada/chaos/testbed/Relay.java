package dev.jangada.chaos.testbed;

import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.Semaphore;

/** Connects each accepted connection to another one and copies bytes both ways. Each direction has a daemon thread. */
final class Relay {
    private static final int MAX_CONNECTIONS = 512;
    private static final int BUFFER_BYTES = 32 << 10;

    private Relay() {}

    /** Opens the second connection. */
    @FunctionalInterface
    interface Connector {
        SocketChannel connect(SocketChannel accepted) throws IOException;
    }

    /** Serves in the background until the server is closed. */
    static void start(ServerSocketChannel server, Connector connector) {
        Semaphore places = new Semaphore(MAX_CONNECTIONS);
        inBackground(() -> {
            while (server.isOpen()) {
                places.acquireUninterruptibly();
                try {
                    SocketChannel accepted = server.accept();
                    inBackground(() -> {
                        relay(accepted, connector);
                        places.release();
                    });
                } catch (IOException e) {
                    places.release(); // The server was closed, or the caller has given up.
                }
            }
        });
    }

    private static void relay(SocketChannel accepted, Connector connector) {
        try (accepted;
                SocketChannel other = connector.connect(accepted)) {
            inBackground(() -> copy(other, accepted));
            copy(accepted, other);
        } catch (IOException e) {
            // The caller learns of the failure when its connection is closed.
        }
    }

    private static void copy(SocketChannel from, SocketChannel to) {
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        try (from;
                to) {
            if (to.supportedOptions().contains(StandardSocketOptions.TCP_NODELAY)) {
                to.setOption(StandardSocketOptions.TCP_NODELAY, true);
            }
            while (from.read(buffer.clear()) >= 0) {
                buffer.flip();
                while (buffer.hasRemaining()) {
                    to.write(buffer);
                }
            }
        } catch (IOException e) {
            // One side has gone away, and the other one has been closed.
        }
    }

    private static void inBackground(Runnable work) {
        Thread thread = new Thread(work, "test-bed-relay");
        thread.setDaemon(true);
        thread.start();
    }
}
