package dev.jangada.master.ratis.transport;

import dev.jangada.protocol.RefusalCounter;
import dev.jangada.security.Access;
import dev.jangada.security.Credentials;
import dev.jangada.security.Security;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Allows only other masters, and only the replication service, on the Raft port.
 *
 * <p>Ratis also offers client and admin services on this port. With one call to them, a caller could delete a master's
 * log or change the group. Masters do not need these services, because they call their own replica in-process. Ratis
 * has no setting that disables them: it can only move them to other ports.
 */
final class RaftServiceFilter implements ServerInterceptor {
    private final RaftPeerId self;
    private final Security security;
    private final RefusalCounter refusals;

    RaftServiceFilter(RaftPeerId self, Security security, RefusalCounter refusals) {
        this.self = self;
        this.security = security;
        this.refusals = refusals;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        Optional<String> stranger = security.credentials().flatMap(own -> refusal(own, call));
        // An embedded master has no peers, so it refuses every call.
        if (stranger.isEmpty()
                && security.secret().isEmpty()
                && RaftServerProtocolServiceGrpc.SERVICE_NAME.equals(
                        call.getMethodDescriptor().getServiceName())) {
            ServerCall.Listener<Q> service = next.startCall(call, headers);
            return security.credentials()
                    .map(own -> whileValid(own, call, service))
                    .orElse(service);
        }
        String message = "this is the raft port of master " + self
                + ", which only other masters may use: connect to its API port "
                + "instead, for example with 'jangada masters'";
        refusals.refused(
                "raft",
                call.getMethodDescriptor().getBareMethodName() + " from "
                        + call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) + ": " + stranger.orElse(message));
        call.close(Status.PERMISSION_DENIED.withDescription(stranger.orElse(message)), new Metadata());
        return new ServerCall.Listener<>() {};
    }

    /** Ends a stream of log entries whose sender's certificate has expired or lost its CA. It checks once a second. */
    private static <Q> ServerCall.Listener<Q> whileValid(
            Credentials own, ServerCall<Q, ?> call, ServerCall.Listener<Q> service) {
        return new ForwardingServerCallListener.SimpleForwardingServerCallListener<>(service) {
            private long checkedAt = System.nanoTime();

            @Override
            public void onMessage(Q message) {
                if (System.nanoTime() - checkedAt > TimeUnit.SECONDS.toNanos(1)) {
                    Optional<String> refusal = refusal(own, call);
                    if (refusal.isPresent()) {
                        // The transport then resets the stream, and the service sees a cancellation.
                        throw Status.PERMISSION_DENIED
                                .withDescription(refusal.get())
                                .asRuntimeException();
                    }
                    checkedAt = System.nanoTime();
                }
                super.onMessage(message);
            }
        };
    }

    private static Optional<String> refusal(Credentials own, ServerCall<?, ?> call) {
        try {
            return Access.refusal(
                    own.verify(Objects.requireNonNull(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION))),
                    Access.RAFT);
        } catch (CertificateException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
