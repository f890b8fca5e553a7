package dev.jangada.master.grpc;

import dev.jangada.protocol.Errors;
import dev.jangada.protocol.v1.ErrorCode;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Bounds the answers that wait for their callers to read them: somebody who asks and never reads would fill the master's
 * memory. Each ends after a while, and nobody is answered while there are too many bytes of them. Streams are not counted,
 * for they send no more than is read. Thread-safe.
 */
final class UnreadResponseLimiter extends ServerStreamTracer.Factory implements ServerInterceptor {
    private static final long RESPONSE_TIMEOUT_SECONDS = 30;
    private static final long UNREAD_BYTES_MAX = 32 << 20;

    private final AtomicLong unread = new AtomicLong();
    private final Set<String> unaryMethods;
    private final ScheduledExecutorService timer;

    /** For calls of {@code unaryMethods}, by full name. */
    UnreadResponseLimiter(Set<String> unaryMethods, ScheduledExecutorService timer) {
        this.unaryMethods = Set.copyOf(unaryMethods);
        this.timer = timer;
    }

    @Override
    public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
        return unaryMethods.contains(method) ? new UnaryResponse() : new ServerStreamTracer() {};
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (call.getMethodDescriptor().getType() != MethodType.UNARY || unread.get() < UNREAD_BYTES_MAX) {
            return next.startCall(call, headers);
        }
        StatusRuntimeException refusal = Errors.exception(
                ErrorCode.OVERLOADED, "too many answers of this master wait to be read: try again in a moment");
        Metadata trailers = refusal.getTrailers();
        call.close(refusal.getStatus(), trailers == null ? new Metadata() : trailers);
        return new ServerCall.Listener<>() {};
    }

    /** Counts what one call was sent, until it has read that, or its time is over. */
    private final class UnaryResponse extends ServerStreamTracer {
        private final AtomicLong bytes = new AtomicLong();
        private volatile Context.CancellableContext limit = Context.ROOT.withCancellation();

        @Override
        public Context filterContext(Context context) {
            limit = context.withDeadlineAfter(RESPONSE_TIMEOUT_SECONDS, TimeUnit.SECONDS, timer);
            return limit;
        }

        @Override
        public void outboundWireSize(long more) {
            bytes.addAndGet(more);
            unread.addAndGet(more);
        }

        @Override
        public void streamClosed(Status status) {
            unread.addAndGet(-bytes.getAndSet(0));
            limit.cancel(null);
        }
    }
}
