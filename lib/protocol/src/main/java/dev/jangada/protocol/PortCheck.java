package dev.jangada.protocol;

import dev.jangada.common.DaemonThreads;
import dev.jangada.protocol.v1.Reachability;
import io.grpc.Status;
import io.netty.channel.ConnectTimeoutException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Tests whether a port is reachable, and classifies connection failures. Thread-safe.
 *
 * <p>Only {@link Reachability#CONNECTION_REFUSED} is evidence that the process behind a port has ended, and a firewall
 * can give it too. The kernel closes the sockets of a process one after another, so its port may still accept just
 * after one of its connections broke.
 */
public final class PortCheck {
    /** Allows for one lost packet. */
    private static final int CONNECT_TIMEOUT_MILLIS = 2_000;

    /** Java has no timeout for name resolution. A resolver usually tries its second server after 5 s. */
    private static final long LOOKUP_TIMEOUT_MILLIS = 6_000;

    private PortCheck() {}

    /**
     * Opens a TCP connection to {@code address}, which is {@code host:port}, and closes it. Each call uses a daemon
     * thread.
     *
     * @return a future that completes within 8 s, and never fails
     */
    public static CompletableFuture<Reachability> connect(String address) {
        CompletableFuture<Reachability> result = new CompletableFuture<>();
        DaemonThreads.start("port-check", () -> result.complete(tryToConnect(address)));
        return result.completeOnTimeout(
                Reachability.UNKNOWN_NAME, LOOKUP_TIMEOUT_MILLIS + CONNECT_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    }

    private static Reachability tryToConnect(String address) {
        int colon = address.lastIndexOf(':');
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            InetAddress host = InetAddress.getByName(address.substring(0, Math.max(0, colon)));
            socket.connect(
                    new InetSocketAddress(host, Integer.parseInt(address.substring(colon + 1))),
                    CONNECT_TIMEOUT_MILLIS);
            return Reachability.REACHED;
        } catch (IOException | IllegalArgumentException e) {
            return classify(e);
        }
    }

    /** Classifies the failure of a connection or a gRPC call. */
    public static Reachability classify(Throwable failure) {
        Status status = Status.fromThrowable(failure);
        if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
            return Reachability.NO_ANSWER;
        } else if (status.getCode() == Status.Code.UNAUTHENTICATED
                || Transport.mismatch(status).isPresent()) {
            return Reachability.UNTRUSTED_PEER;
        }
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof UnknownHostException) {
                return Reachability.UNKNOWN_NAME;
            } else if (cause instanceof ConnectTimeoutException
                    || cause instanceof SocketTimeoutException
                    || cause instanceof NoRouteToHostException) {
                return Reachability.NO_ANSWER;
            } else if (cause instanceof ConnectException
                    && String.valueOf(cause.getMessage()).contains("refused")) {
                return Reachability.CONNECTION_REFUSED;
            }
        }
        return Reachability.CONNECTION_FAILED;
    }
}
