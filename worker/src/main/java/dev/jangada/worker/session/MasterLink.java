package dev.jangada.worker.session;

import dev.jangada.protocol.Errors;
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
 * One stream to one master, over a connection of its own: a new try means a new connection, so that an old failure is
 * never repeated from memory. Used by the session's thread; the listener is called by gRPC's.
 */
final class MasterLink implements MasterStream {

    /**
     * Detects the silence of a leader that is too old to answer pings. gRPC raises any shorter interval to 10 s, so
     * {@link LeaderConnection} does not rely on it.
     */
    private static final int KEEPALIVE_MILLIS = 10_000;

    private static final int KEEPALIVE_ANSWER_MILLIS = 5_000;

    private final String address;
    private final ManagedChannel channel;
    private final Listener listener;
    private final ResponseObserver answers = new ResponseObserver();
    private @Nullable ClientCallStreamObserver<WorkerMessage> requests;

    /** Receives the messages of a link; with the link, since an old one may still speak. */
    interface Listener {

        void message(MasterLink link, LeaderMessage message);

        /** It can take more messages. */
        void ready(MasterLink link);

        /** It has ended, and will say nothing more. */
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

    /** A connection to a master. */
    static ManagedChannel channel(String address, Security security) {
        return Transport.open(
                NettyChannelBuilder.forTarget("dns:///" + address)
                        .directExecutor()
                        .disableRetry()
                        .keepAliveTime(KEEPALIVE_MILLIS, TimeUnit.MILLISECONDS)
                        .keepAliveTimeout(KEEPALIVE_ANSWER_MILLIS, TimeUnit.MILLISECONDS)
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

    /** Sends what may be dropped: only if the stream is open and has room. */
    void offer(WorkerMessage message) {
        if (isReady()) {
            send(message);
        }
    }

    @Override
    public void close() {
        answers.isClosed = true;
        if (requests != null) {
            requests.cancel("the worker turns elsewhere", null);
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
