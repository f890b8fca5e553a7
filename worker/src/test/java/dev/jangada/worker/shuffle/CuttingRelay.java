package dev.jangada.worker.shuffle;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** A TCP proxy that breaks each connection after a given number of response bytes. */
final class CuttingRelay implements AutoCloseable {

    private final ServerSocket listening = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger connections = new AtomicInteger();
    private final int target;
    private final long bytesBack;

    CuttingRelay(int target, long bytesBack) throws IOException {
        this.target = target;
        this.bytesBack = bytesBack;
        threads.execute(this::accept);
    }

    String address() {
        return "127.0.0.1:" + listening.getLocalPort();
    }

    int connections() {
        return connections.get();
    }

    private void accept() {
        try {
            while (true) {
                Socket reader = listening.accept();
                connections.incrementAndGet();
                Socket holder = new Socket(InetAddress.getLoopbackAddress(), target);
                threads.execute(() -> pass(reader, holder, Long.MAX_VALUE));
                threads.execute(() -> pass(holder, reader, bytesBack));
            }
        } catch (IOException e) {
            // The proxy was closed.
        }
    }

    private static void pass(Socket from, Socket to, long bytes) {
        try (from;
                to) {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            byte[] chunk = new byte[1 << 10];
            long left = bytes;
            while (left > 0) {
                int count = in.read(chunk, 0, (int) Math.min(chunk.length, left));
                if (count < 0) {
                    return;
                }
                out.write(chunk, 0, count);
                left -= count;
            }
        } catch (IOException e) {
            // The other direction was cut.
        }
    }

    @Override
    public void close() throws IOException {
        listening.close();
        threads.shutdownNow();
    }
}
