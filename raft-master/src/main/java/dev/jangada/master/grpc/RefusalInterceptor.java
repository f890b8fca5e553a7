package dev.jangada.master.grpc;

import dev.jangada.protocol.Errors;
import dev.jangada.protocol.RefusalCounter;
import io.grpc.ForwardingServerCall;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.net.InetSocketAddress;

/** Counts the calls that end with a refusal from any part of the master. */
final class RefusalInterceptor implements ServerInterceptor {
    private final RefusalCounter refusals;

    RefusalInterceptor(RefusalCounter refusals) {
        this.refusals = refusals;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return next.startCall(
                new ForwardingServerCall.SimpleForwardingServerCall<>(call) {
                    @Override
                    public void close(Status status, Metadata trailers) {
                        if (!status.isOk()) {
                            String what = call.getMethodDescriptor().getBareMethodName() + " from " + host(call);
                            Errors.detailOf(status.asException(trailers)).ifPresent(why -> refusals.refused(what, why));
                        }
                        super.close(status, trailers);
                    }
                },
                headers);
    }

    static String host(ServerCall<?, ?> call) {
        return call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress address
                ? address.getHostString()
                : "nowhere";
    }
}
