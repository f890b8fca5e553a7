package dev.jangada.worker.session;

import dev.jangada.protocol.Errors;
import dev.jangada.protocol.HostPort;
import dev.jangada.protocol.InProcessTransport;
import dev.jangada.protocol.Transport;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.ErrorDetail;
import dev.jangada.protocol.v1.LeaderMessage;
import dev.jangada.protocol.v1.WorkerGrpc;
import dev.jangada.protocol.v1.WorkerMessage;
import dev.jangada.security.Security;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC session stream to one master. Each link has its own channel, so a retry never inherits gRPC's cached failure
 * and backoff. Used by the session's thread. The listener is called on gRPC's threads.
 */
final class MasterLink implements MasterStream {

    private final String address;
    private final ManagedChannel channel;
    private final Listener listener;
    private final ResponseObserver answers = new ResponseObserver();
    private @Nullable ClientCallStreamObserver<WorkerMessage> requests;

    /** Receives the events of links. Each call names its link, because an old link may still deliver events. */
    interface Listener {

        void message(MasterLink link, LeaderMessage message);

        /** Called when the link can accept more messages. */
        void ready(MasterLink link);

        /** Called last, when the link has closed. */
        void closed(MasterLink link, ErrorDetail reason);
    }

    private MasterLink(String address, Security security, Listener listener) {
        this.address = address;
        this.listener = listener;
        this.channel = channel(address, security);
    }

    /** Starts to connect. The stream is ready once the master has accepted the connection. */
    static MasterLink open(String address, Security security, Listener listener) {
        MasterLink link = new MasterLink(address, security, listener);
        WorkerGrpc.newStub(link.channel).session(link.answers);
        return link;
    }

    /**
     * Creates a channel to a master. Its keep-alive only frees a dead connection. {@link LeaderConnection} notices one
     * sooner.
     */
    static ManagedChannel channel(String address, Security security) {
        if (InProcessTransport.serves(address)) {
            return InProcessTransport.open(address, security);
        }
        return Transport.open(
                NettyChannelBuilder.forTarget(HostPort.target(address))
                        .directExecutor()
                        .disableRetry()
                        .keepAliveTime(Transport.KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                        .keepAliveTimeout(
                                Transport.MAX_SILENCE_SECONDS - Transport.KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                        .maxInboundMessageSize(Transport.MAX_LEADER_MESSAGE_BYTES),
                security);
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public boolean isReady() {
        return requests != null && !answers.isClosed && requests.isReady();
    }

    @Override
    public void send(WorkerMessage message) {
        if (requests != null) {
            requests.onNext(message);
        }
    }

    /** Sends a message if the stream is open and has buffer space, and otherwise drops it. */
    void offer(WorkerMessage message) {
        if (isReady()) {
            send(message);
        }
    }

    @Override
    public void close() {
        answers.isClosed = true;
        if (requests != null) {
            requests.cancel("the worker closed the stream", null);
        }
        channel.shutdownNow();
    }

    private final class ResponseObserver implements ClientResponseObserver<WorkerMessage, LeaderMessage> {

        private volatile boolean isClosed;

        @Override
        public void beforeStart(ClientCallStreamObserver<WorkerMessage> stream) {
            requests = stream;
            stream.setOnReadyHandler(() -> listener.ready(MasterLink.this));
        }

        @Override
        public void onNext(LeaderMessage message) {
            listener.message(MasterLink.this, message);
        }

        @Override
        public void onError(Throwable error) {
            if (!isClosed) {
                listener.closed(
                        MasterLink.this, Errors.detailOf(error).orElseGet(() -> detail(Status.fromThrowable(error))));
            }
        }

        @Override
        public void onCompleted() {
            if (!isClosed) {
                listener.closed(MasterLink.this, Errors.detail(ErrorCode.NOT_READY, "it ended the session"));
            }
        }

        private ErrorDetail detail(Status status) {
            Throwable cause = status.getCause();
            String message = status.getDescription() == null ? status.getCode().name() : status.getDescription();
            return Errors.detail(
                    ErrorCode.NOT_READY,
                    Transport.mismatch(status)
                            .orElse(cause == null ? message : message + " (" + cause.getMessage() + ")"));
        }
    }
}
