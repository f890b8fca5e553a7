package dev.jangada.master.grpc.service;

import dev.jangada.master.grpc.Authorization;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.ErrorDetail;
import dev.jangada.protocol.v1.LeaderMessage;
import dev.jangada.protocol.v1.WorkerGrpc;
import dev.jangada.protocol.v1.WorkerMessage;
import dev.jangada.security.Identity;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.MetadataUtils;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Relays the session of a worker that can reach this follower but not the leader.
 *
 * <p>Raft does not replace a leader that only the workers have lost. Without a relay:
 *
 * <ol>
 *   <li>The leader loses its links to the workers, but still reaches the other masters.
 *   <li>No election takes place, and the followers keep sending the workers to that leader.
 *   <li>The leader fences the workers. No job makes progress, although all processes are healthy.
 * </ol>
 *
 * <p>Transferring leadership instead would fail if different workers reach different masters. It would also need a rule
 * that keeps leadership from moving back and forth.
 *
 * <p>The relay makes no decisions and buffers at most two messages in each direction. The leader authorizes the stream
 * as the worker's own. Pings pass through, so the worker detects a silent relay just as it detects a silent leader.
 * Thread-safe.
 */
final class SessionRelay implements ClientResponseObserver<WorkerMessage, LeaderMessage> {
    /** Each relay has its own connection, and a master accepts 1,024 connections from one address. */
    static final int MAX_RELAYS = 1_000;

    private final String self;
    private final ManagedChannel channel;
    private final Worker worker;
    private final AtomicBoolean waitsForWorker = new AtomicBoolean();
    private final AtomicInteger owedToWorker = new AtomicInteger();
    private volatile @Nullable ClientCallStreamObserver<WorkerMessage> leader;

    /** The worker's end of the relay. */
    interface Worker {
        boolean isReady();

        /** Sends a message of the leader unchanged. */
        void forward(LeaderMessage message);

        /** Lets the worker send one more message. */
        void receiveNext();

        /** Sends a refusal and ends the stream. */
        void relayEnded(ErrorDetail why);
    }

    /** Creates a relay at master {@code self}. The relay owns {@code channel}, which leads to the leader. */
    SessionRelay(String self, ManagedChannel channel, Worker worker) {
        this.self = self;
        this.channel = channel;
        this.worker = worker;
    }

    /** Opens the stream to the leader on behalf of {@code caller}, which is empty in a cluster without certificates. */
    void open(Optional<Identity> caller) {
        Metadata headers = new Metadata();
        caller.ifPresent(known -> headers.put(Authorization.ON_BEHALF, known.issuedMillis() + " " + known.uri()));
        Context.ROOT.run(() -> WorkerGrpc.newStub(channel)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                .session(this));
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<WorkerMessage> stream) {
        leader = stream;
        stream.disableAutoRequestWithInitial(1);
        stream.setOnReadyHandler(this::readWorkerIfRoom);
    }

    private ClientCallStreamObserver<WorkerMessage> leader() {
        return Objects.requireNonNull(leader, "the relay is open");
    }

    /** Passes a message of the worker on to the leader. Calls must not overlap. */
    void fromWorker(WorkerMessage message) {
        leader().onNext(message);
        owedToWorker.incrementAndGet();
        readWorkerIfRoom();
    }

    private void readWorkerIfRoom() {
        if (leader().isReady()) {
            for (int owed = owedToWorker.getAndSet(0); owed > 0; owed--) {
                worker.receiveNext();
            }
        }
    }

    @Override
    public void onNext(LeaderMessage message) {
        worker.forward(
                message.hasWelcome()
                        ? message.toBuilder()
                                .setWelcome(message.getWelcome().toBuilder().setRelayedBy(self))
                                .build()
                        : message);
        waitsForWorker.set(true);
        readLeaderIfRoom();
    }

    /** Asks for the leader's next message once the worker's stream has room for it. */
    void readLeaderIfRoom() {
        if (worker.isReady() && waitsForWorker.compareAndSet(true, false)) {
            leader().request(1);
        }
    }

    @Override
    public void onError(Throwable cause) {
        close();
        worker.relayEnded(Errors.detailOf(cause)
                .orElseGet(() -> Errors.detail(
                        ErrorCode.NOT_READY,
                        "master " + self + " lost its connection to the leader: " + cause.getMessage())));
    }

    @Override
    public void onCompleted() {
        close();
        worker.relayEnded(Errors.detail(ErrorCode.NOT_READY, "the leader ended the session"));
    }

    /** Closes the connection to the leader, which sees this as a disconnect of the worker. */
    void close() {
        channel.shutdownNow();
    }
}
