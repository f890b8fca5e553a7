package dev.jangada.integration.support;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** Forwards TCP connections to a local server, and holds back one request or loses its reply. Thread-safe. */
public final class FaultProxy implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private volatile Fault fault = new Fault(-1, false);

    /** One fault. A request is what a client sends at once. */
    public static final class Fault {
        private final AtomicInteger before;
        private final boolean losesReply;
        private final CompletableFuture<Void> reached = new CompletableFuture<>();
        private final CompletableFuture<Void> released = new CompletableFuture<>();

        private Fault(int before, boolean losesReply) {
            this.before = new AtomicInteger(before);
            this.losesReply = losesReply;
        }

        public CompletableFuture<Void> reached() {
            return reached;
        }

        /** Lets a held request go on to the server. */
        public void release() {
            released.complete(null);
        }
    }

    public FaultProxy(int serverPort) throws IOException {
        Thread.startVirtualThread(() -> {
            while (!listener.isClosed()) {
                try {
                    Socket client = listener.accept();
                    Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
                    AtomicBoolean isDeaf = new AtomicBoolean();
                    Thread.startVirtualThread(() -> copy(client, server, () -> request(isDeaf)));
                    Thread.startVirtualThread(() -> copy(server, client, () -> !isDeaf.get()));
                } catch (IOException e) {
                    return; // The proxy or the server is closed.
                }
            }
        });
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** Plans a fault for the request that follows some others. */
    public Fault plan(int before, boolean losesReply) {
        fault = new Fault(before, losesReply);
        return fault;
    }

    private boolean request(AtomicBoolean isDeaf) {
        Fault planned = fault;
        if (planned.before.getAndDecrement() == 0) {
            isDeaf.set(planned.losesReply);
            planned.reached.complete(null);
            if (!planned.losesReply) {
                planned.released.join();
            }
        }
        return true;
    }

    private static void copy(Socket from, Socket to, BooleanSupplier passes) {
        byte[] buffer = new byte[64 << 10];
        try (from;
                to) {
            to.setTcpNoDelay(true);
            for (int count = from.getInputStream().read(buffer);
                    count >= 0 && passes.getAsBoolean();
                    count = from.getInputStream().read(buffer)) {
                to.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException e) {
            return; // The other direction has closed both.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
