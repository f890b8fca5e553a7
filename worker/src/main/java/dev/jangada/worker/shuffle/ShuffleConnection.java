package dev.jangada.worker.shuffle;

import dev.jangada.protocol.v1.FetchRequest;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.SocketChannel;

/**
 * A connection to the data port of a worker. The thread that wants the bytes takes them from the socket itself: no other
 * thread and no queue lies between, and what is not taken yet makes the sender wait. Used by one thread; an interrupt closes
 * it.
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
     * Connects.
     *
     * @param address host and port
     */
    static ShuffleConnection open(String address, int timeoutMillis) throws IOException {
        return open(address, timeoutMillis, ShuffleClientTls.NONE, "");
    }

    /** The same to the worker {@code holder}, encrypted if the job has a pass. */
    static ShuffleConnection open(String address, int timeoutMillis, ShuffleClientTls tls, String holder)
            throws IOException {
        return open(address, timeoutMillis, tls, holder, FetchTimeout.TIMEOUT_ONLY);
    }

    /** The same, and {@code silence} bounds each wait for the holder. */
    static ShuffleConnection open(
            String address, int timeoutMillis, ShuffleClientTls tls, String holder, FetchTimeout fetchTimeout)
            throws IOException {
        Socket socket = SocketChannel.open().socket(); // not a Socket of its own: no interrupt would wake who reads it
        try {
            int colon = address.lastIndexOf(':');
            int port = Integer.parseInt(address.substring(colon + 1));
            String host = address.substring(0, Math.max(0, colon)).replaceAll("^\\[|]$", "");
            socket.connect(new InetSocketAddress(host, port), timeoutMillis);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(FetchTimeout.POLL_MILLIS);
            return new ShuffleConnection(socket, tls.secure(socket, holder, fetchTimeout), fetchTimeout);
        } catch (IllegalArgumentException e) {
            socket.close();
            throw new IOException("it is no address of a worker", e);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Asks for a segment, once {@link #flush} is called. */
    void request(FetchRequest request) throws IOException {
        requests.write(FrameHeader.frame(request));
    }

    /** Sends what was asked. */
    void flush() throws IOException {
        requests.flush();
    }

    /** What has been answered. */
    ResponseStream responses() {
        return responses;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
