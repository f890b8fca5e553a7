package dev.jangada.master.ratis.faults;

import dev.jangada.master.ratis.Relays;
import dev.jangada.master.ratis.TestGroup;
import dev.jangada.master.ratis.config.EarlyElection.Testimony;
import dev.jangada.master.ratis.workaround.TestimonyCodec;
import dev.jangada.master.replication.MemberIds;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc.RaftServerProtocolServiceImplBase;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc.RaftServerProtocolServiceStub;
import org.apache.ratis.thirdparty.io.grpc.Context;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;

/** gRPC proxies in front of masters, which pass each request and each reply through a {@link Network}. Thread-safe. */
final class MessageProxies implements TestGroup.Proxy, AutoCloseable {
    private static final int MAX_MESSAGE_BYTES = 8 << 20;

    final Network network = new Network();
    final Witnesses witnesses;
    private final List<Server> servers = new CopyOnWriteArrayList<>();
    private final List<ManagedChannel> channels = new CopyOnWriteArrayList<>();

    /** The streams of appends to each master. Some have ended. */
    private final Map<String, Queue<StreamObserver<?>>> appends = new ConcurrentHashMap<>();

    MessageProxies(int masters) {
        this.witnesses = new Witnesses(masters);
    }

    /** Cancels the streams of appends to a master at once, as the reset of a connection does. */
    void breakStreamsTo(String master) {
        Queue<StreamObserver<?>> streams = appendsTo(master);
        for (int left = streams.size(); left > 0; left--) {
            StreamObserver<?> stream = streams.remove();
            Runnable cancel = () -> stream.onError(Status.CANCELLED.asException());
            network.send(new Message("", master, Message.Kind.END, false, new Object(), cancel));
        }
    }

    private Queue<StreamObserver<?>> appendsTo(String master) {
        return appends.computeIfAbsent(master, id -> new ConcurrentLinkedQueue<>());
    }

    @Override
    public void open(String master, int port) throws IOException {
        ManagedChannel channel =
                NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
        channels.add(channel);
        servers.add(NettyServerBuilder.forAddress(new InetSocketAddress(Relays.HOST, port))
                .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                .addService(new Forwarder(master, channel))
                .build()
                .start());
    }

    private final class Forwarder extends RaftServerProtocolServiceImplBase {
        private final String master;
        private final ManagedChannel channel;

        Forwarder(String master, ManagedChannel channel) {
            this.master = master;
            this.channel = channel;
        }

        private RaftServerProtocolServiceStub real() {
            channel.resetConnectBackoff(); // The master may have restarted.
            return RaftServerProtocolServiceGrpc.newStub(channel);
        }

        @Override
        public void requestVote(RequestVoteRequestProto request, StreamObserver<RequestVoteReplyProto> replies) {
            Optional<Testimony> testimony = TestimonyCodec.of(request);
            Message.Kind kind;
            if (testimony.isPresent()) {
                kind = Message.Kind.TESTIMONY;
                witnesses.testified(testimony.get());
            } else {
                kind = request.getPreVote() ? Message.Kind.PRE_VOTE : Message.Kind.VOTE;
                witnesses.asked(sender(request.getServerRequest()), request);
            }
            unary(request.getServerRequest(), kind, replies, back -> real().requestVote(request, back));
        }

        @Override
        public void startLeaderElection(
                StartLeaderElectionRequestProto request, StreamObserver<StartLeaderElectionReplyProto> replies) {
            witnesses.handedOver(master, request.getLeaderLastEntry().getTerm());
            unary(
                    request.getServerRequest(),
                    Message.Kind.START_ELECTION,
                    replies,
                    back -> real().startLeaderElection(request, back));
        }

        @Override
        public StreamObserver<AppendEntriesRequestProto> appendEntries(
                StreamObserver<AppendEntriesReplyProto> replies) {
            AtomicReference<String> leader = new AtomicReference<>("");
            StreamObserver<AppendEntriesReplyProto> back =
                    new Line<>(replies, () -> master, leader::get, true, reply -> appendKind(reply.getIsHearbeat()));
            StreamObserver<AppendEntriesRequestProto> forward = inRoot(() -> real().appendEntries(back));
            appendsTo(master).add(forward);
            return new Line<>(forward, leader::get, () -> master, false, request -> {
                leader.set(sender(request.getServerRequest()));
                return appendKind(request.getEntriesCount() == 0);
            });
        }

        @Override
        public StreamObserver<InstallSnapshotRequestProto> installSnapshot(
                StreamObserver<InstallSnapshotReplyProto> replies) {
            AtomicReference<String> leader = new AtomicReference<>("");
            StreamObserver<InstallSnapshotReplyProto> back =
                    new Line<>(replies, () -> master, leader::get, true, reply -> Message.Kind.SNAPSHOT);
            return new Line<>(inRoot(() -> real().installSnapshot(back)), leader::get, () -> master, false, request -> {
                leader.set(sender(request.getServerRequest()));
                return Message.Kind.SNAPSHOT;
            });
        }

        private <R> void unary(
                RaftRpcRequestProto header,
                Message.Kind kind,
                StreamObserver<R> replies,
                Consumer<StreamObserver<R>> call) {
            String caller = sender(header);
            StreamObserver<R> back = new Line<>(replies, () -> master, () -> caller, true, reply -> {
                if (kind == Message.Kind.TESTIMONY && reply instanceof RequestVoteReplyProto answer) {
                    TestimonyCodec.of(answer).ifPresent(witnesses::agreed);
                }
                return kind;
            });
            network.send(new Message(caller, master, kind, false, new Object(), () -> call.accept(back)));
        }
    }

    private static String sender(RaftRpcRequestProto header) {
        return MemberIds.master(header.getRequestorId().toStringUtf8());
    }

    private static Message.Kind appendKind(boolean isHeartbeat) {
        return isHeartbeat ? Message.Kind.HEARTBEAT : Message.Kind.ENTRIES;
    }

    /** Starts a call that outlasts the one that it forwards. */
    private static <T> T inRoot(Supplier<T> start) {
        Context before = Context.ROOT.attach();
        try {
            return start.get();
        } finally {
            Context.ROOT.detach(before);
        }
    }

    /** One direction of a call. */
    private final class Line<T> implements StreamObserver<T> {
        private final StreamObserver<T> target;
        private final Supplier<String> from;
        private final Supplier<String> to;
        private final boolean isReply;
        private final Function<T, Message.Kind> kinds;

        Line(
                StreamObserver<T> target,
                Supplier<String> from,
                Supplier<String> to,
                boolean isReply,
                Function<T, Message.Kind> kinds) {
            this.target = target;
            this.from = from;
            this.to = to;
            this.isReply = isReply;
            this.kinds = kinds;
        }

        private void send(Message.Kind kind, Runnable deliver) {
            network.send(new Message(from.get(), to.get(), kind, isReply, this, deliver));
        }

        @Override
        public void onNext(T message) {
            send(kinds.apply(message), () -> target.onNext(message));
        }

        /**
         * A request stream ends normally, because a cancellation would discard the requests that are still on their
         * way.
         */
        @Override
        public void onError(Throwable cause) {
            send(Message.Kind.END, isReply ? () -> target.onError(cause) : target::onCompleted);
        }

        @Override
        public void onCompleted() {
            send(Message.Kind.END, target::onCompleted);
        }
    }

    @Override
    public void close() {
        network.close();
        servers.forEach(Server::shutdownNow);
        channels.forEach(ManagedChannel::shutdownNow);
    }
}
