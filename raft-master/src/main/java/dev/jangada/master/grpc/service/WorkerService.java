package dev.jangada.master.grpc.service;

import com.google.protobuf.ByteString;
import dev.jangada.core.Generations;
import dev.jangada.master.grpc.Authorization;
import dev.jangada.master.grpc.RequestGuard;
import dev.jangada.master.grpc.Responses;
import dev.jangada.master.grpc.peer.PeerCalls;
import dev.jangada.master.grpc.transfer.ArtifactTransfers;
import dev.jangada.master.leader.LeaderSession;
import dev.jangada.master.leader.WorkerChannel;
import dev.jangada.master.replication.AppliedCore;
import dev.jangada.master.replication.Leadership;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.Transport;
import dev.jangada.protocol.v1.ArtifactChunk;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.ErrorDetail;
import dev.jangada.protocol.v1.FetchArtifactRequest;
import dev.jangada.protocol.v1.Hello;
import dev.jangada.protocol.v1.LeaderMessage;
import dev.jangada.protocol.v1.LinkSample;
import dev.jangada.protocol.v1.MasterAddress;
import dev.jangada.protocol.v1.WorkerGrpc;
import dev.jangada.protocol.v1.WorkerMessage;
import dev.jangada.security.Identity;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The gRPC service for workers: sessions and artifact downloads. Thread-safe. */
public final class WorkerService extends WorkerGrpc.WorkerImplBase implements AutoCloseable {
    private final RequestGuard guard;
    private final ArtifactTransfers artifacts;
    private final PeerCalls peers;
    private final Set<WorkerStream> streams = ConcurrentHashMap.newKeySet();
    private final PendingRegistrations waiting;
    private final WorkerQueries logs = new WorkerQueries();
    private final Set<SessionRelay> relays = ConcurrentHashMap.newKeySet();

    public WorkerService(RequestGuard guard, ArtifactTransfers artifacts, PeerCalls peers) {
        this.guard = guard;
        this.peers = peers;
        this.artifacts = artifacts;
        this.waiting = new PendingRegistrations(guard, PendingRegistrations.TIMEOUT);
    }

    /** Answers the workers that are waiting for a leader, and closes all relays. */
    @Override
    public void close() {
        waiting.close();
        relays.forEach(SessionRelay::close);
    }

    /** Returns the object for querying attached workers. */
    public WorkerQueries logs() {
        return logs;
    }

    @Override
    public StreamObserver<WorkerMessage> session(StreamObserver<LeaderMessage> responses) {
        ServerCallStreamObserver<LeaderMessage> call = (ServerCallStreamObserver<LeaderMessage>) responses;
        WorkerStream stream = new WorkerStream(call);
        call.disableAutoRequest();
        call.setOnReadyHandler(stream::ready);
        call.setOnCancelHandler(stream::closed);
        call.request(WorkerChannel.MESSAGES_AHEAD);
        streams.add(stream);
        return stream;
    }

    /**
     * Sends the current list of masters to all attached workers, so that they can find a future leader that has just
     * joined.
     */
    public void broadcastMasters() {
        List<MasterAddress> masters = guard.core().leadership().masters().stream()
                .map(master -> MasterAddress.newBuilder()
                        .setId(master.id())
                        .setApiAddress(master.apiAddress())
                        .build())
                .toList();
        streams.forEach(stream -> stream.sendMasters(masters));
    }

    @Override
    public void fetchArtifact(FetchArtifactRequest request, StreamObserver<ArtifactChunk> call) {
        try {
            guard.checkCluster(request.getClusterId());
        } catch (RuntimeException e) {
            call.onError(Responses.status(guard, e));
            return;
        }
        artifacts.send(request.getDigest(), (ServerCallStreamObserver<ArtifactChunk>) call);
    }

    @Override
    public void measureLink(LinkSample request, StreamObserver<LinkSample> call) {
        byte[] padding = new byte[request.getWantsPadding() ? Transport.LINK_SAMPLE_BYTES : 0];
        call.onNext(
                LinkSample.newBuilder().setPadding(ByteString.copyFrom(padding)).build());
        call.onCompleted();
    }

    /**
     * One worker's stream. Incoming messages go to the leader loop, and outgoing messages come from it. The lock guards
     * the closing of the stream, which either side may start.
     */
    private final class WorkerStream implements StreamObserver<WorkerMessage>, WorkerChannel, SessionRelay.Worker {
        private final ServerCallStreamObserver<LeaderMessage> call;
        private volatile @Nullable LeaderSession leader;
        private volatile @Nullable SessionRelay relay;
        private boolean isOver;
        private String name = "";
        private final Optional<Identity> caller = Authorization.caller();

        private WorkerStream(ServerCallStreamObserver<LeaderMessage> call) {
            this.call = call;
        }

        @Override
        public void onNext(WorkerMessage message) {
            SessionRelay relayed = relay;
            if (relayed != null) {
                relayed.fromWorker(message);
                return;
            }
            LeaderSession session = leader;
            if (session != null && !guard.currentLeadership().session().equals(Optional.of(session))) {
                end(); // The loop closes its streams when the term ends, but it may be stuck.
                return;
            }
            if (message.getPing() && session != null) {
                // Answered here, because a leader whose loop is busy has not failed.
                forward(LeaderMessage.newBuilder()
                        .setTerm(session.term())
                        .setPong(true)
                        .setStampMillis(session.soft().stampMillis())
                        .build());
            }
            switch (message.getMessageCase()) {
                case HELLO -> handleHello(message.getHello(), session);
                case REPORT -> {
                    if (session == null) {
                        refuse(Errors.detail(ErrorCode.INVALID, "a worker must send Hello before it reports"));
                    } else if (message.getReport().hasStorageAnswer()
                            || message.getReport().hasInspectionAnswer()) {
                        logs.answered(this, message.getReport());
                        receiveNext(); // The leader's loop never sees this message, so it would not ask for the next.
                    } else if (message.getReport().hasLogAnswer()) {
                        logs.answered(this, message.getReport());
                        session.reportReceived(
                                this, WorkerQueries.asTails(message.getReport().getLogAnswer()));
                    } else {
                        session.reportReceived(this, message.getReport());
                    }
                }
                case MESSAGE_NOT_SET -> refuse(Errors.detail(ErrorCode.INVALID, "a worker sent an empty message"));
            }
        }

        private void handleHello(Hello hello, @Nullable LeaderSession session) {
            if (caller.isPresent() && !caller.get().isWorker(hello.getWorker())) {
                refuse(Errors.detail(
                        ErrorCode.FORBIDDEN,
                        "the certificate of " + caller.get() + " does not belong to worker " + hello.getWorker()));
                return;
            }
            if (session != null) {
                session.helloReceived(this, hello);
                return;
            }
            String cluster = hello.getClusterId();
            if (!cluster.isEmpty() && !cluster.equals(guard.clusterId())) {
                refuse(guard.wrongCluster(cluster));
            } else {
                long since = System.nanoTime();
                waiting.answer(hello.getLastTerm(), () -> answer(hello, since));
            }
        }

        /**
         * Answers a Hello after waiting for a leader. The lock ensures that the leader never sees the stream close
         * before the Hello.
         */
        private synchronized void answer(Hello hello, long sinceNanos) {
            if (isOver) {
                return;
            }
            Optional<LeaderSession> current = guard.currentLeadership().session();
            if (current.isEmpty()) {
                relayOrRedirect(hello, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sinceNanos));
            } else if (Long.compareUnsigned(hello.getLastTerm(), current.get().term()) > 0) {
                refuse(Errors.detail(
                        ErrorCode.NOT_READY,
                        "the worker has seen term " + hello.getLastTerm() + ", but this master is only at term "
                                + current.get().term() + ": try again in a moment"));
            } else if (sameGeneration(hello, current.get()) && loss(hello).isPresent()) {
                // Entries from an earlier generation are not checked, because a recovery gives them up deliberately.
                refuse(loss(hello).get());
            } else {
                leader = current.get();
                name = hello.getWorker();
                current.get().helloReceived(this, hello);
            }
        }

        private void relayOrRedirect(Hello hello, long waitedMillis) {
            ErrorDetail redirect = guard.notLeader();
            Leadership here = guard.core().leadership();
            if (!hello.getUnreachableMastersList().contains(redirect.getLeaderAddress())
                    || !PendingRegistrations.namesLeader(here, hello.getLastTerm(), waitedMillis)
                    || relays.size() >= SessionRelay.MAX_RELAYS) {
                refuse(redirect);
                return;
            }
            SessionRelay opened = new SessionRelay(here.self(), peers.newChannel(redirect.getLeaderAddress()), this);
            relays.add(opened);
            opened.open(caller);
            // Without the list, a master that no longer leads does not relay the session a second time.
            opened.fromWorker(WorkerMessage.newBuilder()
                    .setHello(hello.toBuilder().clearUnreachableMasters())
                    .build());
            relay = opened;
        }

        @Override
        public synchronized void forward(LeaderMessage message) {
            if (!isOver) {
                call.onNext(message);
            }
        }

        @Override
        public synchronized void relayEnded(ErrorDetail why) {
            forward(LeaderMessage.newBuilder().setRefused(why).build());
            end();
        }

        private void closeRelay() {
            SessionRelay relayed = relay;
            if (relayed != null) {
                relays.remove(relayed);
                relayed.close();
            }
        }

        private boolean sameGeneration(Hello hello, LeaderSession session) {
            return Generations.of(hello.getLastTerm()) == Generations.of(session.term());
        }

        private Optional<ErrorDetail> loss(Hello hello) {
            return guard.dataLoss("worker " + hello.getWorker(), hello.getSeenTerm(), hello.getSeenIndex());
        }

        private void sendMasters(List<MasterAddress> masters) {
            LeaderSession session = leader;
            if (session != null) {
                send(LeaderMessage.newBuilder()
                        .setTerm(session.term())
                        .addAllMasters(masters)
                        .build());
            }
        }

        private void ready() {
            LeaderSession session = leader;
            if (session != null) {
                session.writable(this);
            }
            SessionRelay relayed = relay;
            if (relayed != null) {
                relayed.readLeaderIfRoom();
            }
        }

        private void closed() {
            synchronized (this) {
                isOver = true;
            }
            streams.remove(this);
            logs.detached(this);
            closeRelay();
            LeaderSession session = leader;
            if (session != null) {
                session.streamClosed(this);
            }
        }

        @Override
        public void onError(Throwable cause) {
            closed();
        }

        @Override
        public void onCompleted() {
            end();
            closed();
        }

        @Override
        public boolean isReady() {
            return call.isReady();
        }

        @Override
        public synchronized void send(LeaderMessage message) {
            if (!isOver) {
                // Anything that this message acknowledges was applied before it was built.
                if (message.hasWelcome()) {
                    logs.attached(name, this);
                }
                AppliedCore.LogPosition place = guard.core().applied();
                call.onNext(message.toBuilder()
                        .setIndex(Math.max(0, place.index()))
                        .setIndexTerm(place.term())
                        .build());
            }
        }

        @Override
        public void receiveNext() {
            call.request(1);
        }

        @Override
        public synchronized void refuse(ErrorDetail why) {
            guard.refusals().refused("a worker's session", why);
            LeaderSession session = leader;
            send(LeaderMessage.newBuilder()
                    .setTerm(session == null ? 0 : session.term())
                    .setRefused(why)
                    .build());
            end();
        }

        @Override
        public synchronized void end() {
            if (!isOver) {
                isOver = true;
                streams.remove(this);
                logs.detached(this);
                closeRelay();
                call.onCompleted();
            }
        }
    }
}
