package dev.jangada.protocol;

import dev.jangada.protocol.v1.Reachability;
import io.grpc.Status;
import io.netty.channel.ConnectTimeoutException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;

/** Tells apart the ways in which a port cannot be reached. Thread-safe. */
public final class PortCheck {
    private PortCheck() {}

    /** Returns what the failure of a connection or of a gRPC call shows about the other end. */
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
