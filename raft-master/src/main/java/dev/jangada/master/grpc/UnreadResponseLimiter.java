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
 * Limits the memory held by responses that clients have not read yet. Each unary call gets a deadline, and new unary
 * calls are refused while too many bytes are unread. Streams are not counted, because they use flow control.
 * Thread-safe.
 *
 * <p>Without the limit, a client that keeps asking for lists of jobs and never reads them would fill the master's heap.
 * It could then do the same to each new leader.
 */
final class UnreadResponseLimiter extends ServerStreamTracer.Factory implements ServerInterceptor {
    /** Enough for a slow disk, or for a megabyte of logs on a link of 100 kbit/s. */
    private static final long RESPONSE_TIMEOUT_SECONDS = 120;

    private static final long UNREAD_BYTES_MAX = 32 << 20;

    private final AtomicLong unread = new AtomicLong();
    private final Set<String> unaryMethods;
    private final ScheduledExecutorService timer;

    /** Creates a limiter for {@code unaryMethods}, which are full gRPC method names. */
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
                ErrorCode.OVERLOADED,
                "this master has too many responses that clients have not read: try again in a moment");
        Metadata trailers = refusal.getTrailers();
        call.close(refusal.getStatus(), trailers == null ? new Metadata() : trailers);
        return new ServerCall.Listener<>() {};
    }

    /** Counts the response bytes of one call until the client has read them or the deadline passes. */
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
