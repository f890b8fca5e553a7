package dev.jangada.worker.shuffle;

import dev.jangada.protocol.v1.FetchRequest;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;

/**
 * A client connection to a worker's data port. The consuming thread reads the socket directly, with no queue in
 * between, so TCP flow control provides backpressure. Used by one thread. An interrupt closes the connection.
 */
final class ShuffleConnection implements Closeable {

    private final Socket socket;
    private final OutputStream requests;
    private final ResponseStream responses;

    private ShuffleConnection(Socket socket, Socket secured, FetchTimeout fetchTimeout) throws IOException {
        this.socket = socket;
        this.requests = new BufferedOutputStream(secured.getOutputStream());
        this.responses = new ResponseStream(fetchTimeout.around(secured.getInputStream()));
    }

    /**
     * Opens an unencrypted connection.
     *
     * @param address the data port, as host:port
     */
    static ShuffleConnection open(String address, int timeoutMillis) throws IOException {
        return open(address, timeoutMillis, ShuffleClientTls.NONE, "");
    }

    /** Opens a connection to the worker {@code holder}. It uses TLS if the job has a certificate. */
    static ShuffleConnection open(String address, int timeoutMillis, ShuffleClientTls tls, String holder)
            throws IOException {
        return open(address, timeoutMillis, tls, holder, FetchTimeout.TIMEOUT_ONLY);
    }

    /** Opens a connection to the worker {@code holder}, with the given timeout policy for reads. */
    static ShuffleConnection open(
            String address, int timeoutMillis, ShuffleClientTls tls, String holder, FetchTimeout fetchTimeout)
            throws IOException {
        // A channel's socket, because a plain Socket's reads are not interruptible.
        SocketChannel channel = SocketChannel.open();
        Socket socket = channel.socket();
        try {
            int colon = address.lastIndexOf(':');
            int port = Integer.parseInt(address.substring(colon + 1));
            String host = address.substring(0, Math.max(0, colon)).replaceAll("^\\[|]$", "");
            InetSocketAddress target = new InetSocketAddress(host, port);
            if (fetchTimeout.factor() == 1 || target.isUnresolved()) {
                socket.connect(target, timeoutMillis);
            } else {
                connectUnlessLost(channel, target, timeoutMillis, fetchTimeout);
            }
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(FetchTimeout.POLL_MILLIS);
            return new ShuffleConnection(socket, tls.secure(socket, holder, fetchTimeout), fetchTimeout);
        } catch (IllegalArgumentException e) {
            socket.close();
            throw new IOException("it is not a valid worker address", e);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Waits long for a slow worker, but not for one whose output has been declared lost. */
    private static void connectUnlessLost(
            SocketChannel channel, InetSocketAddress target, int timeoutMillis, FetchTimeout fetchTimeout)
            throws IOException {
        try (Selector selector = Selector.open()) {
            channel.configureBlocking(false).register(selector, SelectionKey.OP_CONNECT);
            channel.connect(target);
            for (int waited = 0; !channel.finishConnect(); waited += FetchTimeout.POLL_MILLIS) {
                if (waited >= timeoutMillis || fetchTimeout.isLost().getAsBoolean()) {
                    throw new SocketTimeoutException("Connect timed out");
                }
                selector.select(FetchTimeout.POLL_MILLIS);
            }
        }
        channel.configureBlocking(true);
    }

    /** Buffers a request until {@link #flush} is called. */
    void request(FetchRequest request) throws IOException {
        requests.write(FrameHeader.frame(request));
    }

    /** Sends the buffered requests. */
    void flush() throws IOException {
        requests.flush();
    }

    /** Returns the stream of responses. */
    ResponseStream responses() {
        return responses;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
