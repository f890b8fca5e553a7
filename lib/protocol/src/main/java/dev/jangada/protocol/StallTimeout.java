package dev.jangada.protocol;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Context;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Ends a streaming call with {@code DEADLINE_EXCEEDED} when no message is sent or received for a given time.
 *
 * <p>Use it for transfers. A deadline for the whole call is too short for a slow link, or too long for a silent host.
 * Thread-safe.
 */
public final class StallTimeout implements ClientInterceptor {

    /** The time that each call has between two messages. */
    private final Duration timeout;

    public StallTimeout(Duration timeout) {
        this.timeout = timeout;
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        // Unlike ClientCall.cancel, a context may be cancelled from any thread.
        Context.CancellableContext context = Context.current().withCancellation();
        Context previous = context.attach();
        try {
            return new WatchedCall<>(next.newCall(method, options), context);
        } finally {
            context.detach(previous);
        }
    }

    private final class WatchedCall<Q, A> extends SimpleForwardingClientCall<Q, A> {
        private final Context.CancellableContext context;
        private volatile long progressAt;
        private volatile boolean hasStalled;

        WatchedCall(ClientCall<Q, A> call, Context.CancellableContext context) {
            super(call);
            this.context = context;
        }

        @Override
        public void start(Listener<A> listener, Metadata headers) {
            progressAt = System.nanoTime();
            super.start(
                    new SimpleForwardingClientCallListener<>(listener) {
                        @Override
                        public void onMessage(A message) {
                            progressAt = System.nanoTime();
                            super.onMessage(message);
                        }

                        @Override
                        public void onClose(Status status, Metadata trailers) {
                            String stalled = "no progress for " + timeout.toMillis() + " ms";
                            super.onClose(
                                    hasStalled && !status.isOk()
                                            ? Status.DEADLINE_EXCEEDED.withDescription(stalled)
                                            : status,
                                    trailers);
                            context.close();
                        }
                    },
                    headers);
            watch();
        }

        @Override
        public void sendMessage(Q message) {
            progressAt = System.nanoTime();
            super.sendMessage(message);
        }

        private void watch() {
            if (context.isCancelled()) {
                return;
            }
            long left = progressAt + timeout.toNanos() - System.nanoTime();
            if (left > 0) {
                CompletableFuture.delayedExecutor(left, TimeUnit.NANOSECONDS, Runnable::run)
                        .execute(this::watch);
            } else {
                hasStalled = true;
                context.close();
            }
        }
    }
}
