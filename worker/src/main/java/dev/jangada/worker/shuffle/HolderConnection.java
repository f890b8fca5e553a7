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
final class HolderConnection implements Closeable {

    private final Socket socket;
    private final OutputStream requests;
    private final AnswerStream answers;

    private HolderConnection(Socket socket, Socket secured, HolderSilence silence) throws IOException {
        this.socket = socket;
        this.requests = new BufferedOutputStream(secured.getOutputStream());
        this.answers = new AnswerStream(silence.around(secured.getInputStream()));
    }

    /**
     * Connects.
     *
     * @param address host and port
     */
    static HolderConnection open(String address, int patienceMillis) throws IOException {
        return open(address, patienceMillis, ReaderTls.NONE, "");
    }

    /** The same to the worker {@code holder}, encrypted if the job has a pass. */
    static HolderConnection open(String address, int patienceMillis, ReaderTls tls, String holder) throws IOException {
        return open(address, patienceMillis, tls, holder, HolderSilence.TIMEOUT_ONLY);
    }

    /** The same, and {@code silence} bounds each wait for the holder. */
    static HolderConnection open(
            String address, int patienceMillis, ReaderTls tls, String holder, HolderSilence silence)
            throws IOException {
        Socket socket = SocketChannel.open().socket(); // not a Socket of its own: no interrupt would wake who reads it
        try {
            int colon = address.lastIndexOf(':');
            int port = Integer.parseInt(address.substring(colon + 1));
            String host = address.substring(0, Math.max(0, colon)).replaceAll("^\\[|]$", "");
            socket.connect(new InetSocketAddress(host, port), patienceMillis);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(HolderSilence.POLL_MILLIS);
            return new HolderConnection(socket, tls.secure(socket, holder, silence), silence);
        } catch (IllegalArgumentException e) {
            socket.close();
            throw new IOException("it is no address of a worker", e);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Asks for a segment, once {@link #flush} is called. */
    void ask(FetchRequest request) throws IOException {
        requests.write(FrameHeader.frame(request));
    }

    /** Sends what was asked. */
    void flush() throws IOException {
        requests.flush();
    }

    /** What has been answered. */
    AnswerStream answers() {
        return answers;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
