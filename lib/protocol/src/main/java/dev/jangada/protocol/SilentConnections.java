package dev.jangada.protocol;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Detects a connection on which calls time out and no data arrives, so that it can be replaced.
 *
 * <p>gRPC keeps using such a connection until TCP gives up, which takes about 15 minutes. The host may be back much
 * earlier, or its name may resolve to another address. One instance serves one channel. Thread-safe.
 */
final class SilentConnections implements ClientInterceptor {
    /**
     * Longer than a TLS handshake on a busy machine, so that calls with short deadlines do not keep restarting it. A
     * connection that takes longer to open gets more time with each replacement.
     */
    private final AdaptiveTimeout maxSilence = new AdaptiveTimeout(Duration.ofSeconds(3));

    private final LongSupplier clock;
    private volatile Runnable reconnect = () -> {};
    private boolean isWaiting;
    private long waitingSince;

    SilentConnections(LongSupplier nanoClock) {
        this.clock = nanoClock;
    }

    /** Sets the action that makes the next call use a new connection. */
    void onSilence(Runnable action) {
        reconnect = action;
    }

    private synchronized void called() {
        if (!isWaiting) {
            isWaiting = true;
            waitingSince = clock.getAsLong();
        }
    }

    private synchronized void answered() {
        if (isWaiting) {
            maxSilence.completed(Duration.ofNanos(clock.getAsLong() - waitingSince));
        }
        isWaiting = false;
    }

    private synchronized boolean takeSilence() {
        boolean isSilent = isWaiting
                && clock.getAsLong() - waitingSince >= maxSilence.current().toNanos();
        if (isSilent) {
            isWaiting = false;
            maxSilence.expired(maxSilence.current());
        }
        return isSilent;
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<A> listener, Metadata headers) {
                called();
                super.start(new ResponseListener<>(listener), headers);
            }
        };
    }

    private final class ResponseListener<A> extends SimpleForwardingClientCallListener<A> {
        ResponseListener(ClientCall.Listener<A> listener) {
            super(listener);
        }

        @Override
        public void onMessage(A message) {
            answered();
            super.onMessage(message);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            // Callers that keep their own timer cancel the call.
            if (status.getCode() != Status.Code.DEADLINE_EXCEEDED && status.getCode() != Status.Code.CANCELLED) {
                answered();
            } else if (takeSilence()) {
                reconnect.run();
            }
            super.onClose(status, trailers);
        }
    }
}
