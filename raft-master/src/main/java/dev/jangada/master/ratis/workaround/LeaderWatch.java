package dev.jangada.master.ratis.workaround;

import dev.jangada.common.DaemonThreads;
import dev.jangada.master.ratis.config.EarlyElection;
import dev.jangada.master.ratis.config.EarlyElection.Testimony;
import dev.jangada.protocol.v1.Reachability;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gathers the evidence for an {@link EarlyElection}, and starts it. Ratis notices the end of a leader's process only by
 * its silence. Whatever fails here leaves the election to the timeout.
 *
 * <p>The state is guarded by this object's lock, which is never held during a call to Ratis. One thread probes and
 * stands, and each call to another master has its own.
 */
final class LeaderWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderWatch.class);

    /** The port of a process that is ending can outlast its stream, so the probe is repeated after growing pauses. */
    private static final long FIRST_PAUSE_MILLIS = 5;

    private static final long LAST_PAUSE_MILLIS = 160;

    private final LocalReplica replica;
    private final SerialRequests requests;
    private final Function<String, CompletableFuture<Reachability>> ports;
    private final ScheduledExecutorService thread;
    private final ExecutorService callers;
    private final EarlyElection election = new EarlyElection();

    /** The latest call to each master. It has no deadline, and is cancelled by the next. */
    private final Map<RaftPeerId, Future<?>> calls = new HashMap<>();

    private @Nullable LeaderStream latest;
    private boolean isProbing;

    /** A stream of appends, which is identified by its {@code call}. */
    record LeaderStream(Object call, RaftPeerId leader, long term) {}

    LeaderWatch(
            RaftPeerId self,
            LocalReplica replica,
            SerialRequests requests,
            Function<String, CompletableFuture<Reachability>> ports) {
        this.replica = replica;
        this.requests = requests;
        this.ports = ports;
        this.thread = DaemonThreads.scheduler(self + "-leader-watch");
        this.callers = Executors.newCachedThreadPool(DaemonThreads.named(self + "-testimony"));
    }

    /** Records a request of the current leader. */
    synchronized void heard(LeaderStream stream) {
        latest = stream;
        election.heard(stream.term());
    }

    /** Records the end of any call. */
    synchronized void ended(Object call) {
        LeaderStream stream = latest;
        if (stream != null && stream.call().equals(call) && !election.isWitness(stream.term())) {
            election.streamEnded();
            if (!isProbing) {
                isProbing = true;
                later(0, division -> probe(division, FIRST_PAUSE_MILLIS));
            }
        }
    }

    /** Records the testimony of another master, and returns whether this one agrees. */
    synchronized boolean told(Testimony testimony) {
        election.told(testimony, System.nanoTime());
        boolean agrees = election.isWitness(testimony.term());
        if (agrees) {
            later(0, this::decide);
            later(EarlyElection.WITNESS_TIMEOUT.toMillis(), this::decide);
        }
        return agrees;
    }

    private synchronized void later(long millis, Consumer<RaftServer.Division> step) {
        if (!thread.isShutdown()) {
            var unused = thread.schedule(() -> replica.running().ifPresent(step), millis, TimeUnit.MILLISECONDS);
        }
    }

    private synchronized Optional<LeaderStream> latest() {
        return Optional.ofNullable(latest);
    }

    /** Returns the stream whose leader is in doubt. If there is none, the next end of a stream starts a new probe. */
    private synchronized Optional<LeaderStream> nextToProbe(long pauseMillis) {
        Optional<LeaderStream> stream =
                latest().filter(last -> election.needsProbe(last.term()) && pauseMillis <= LAST_PAUSE_MILLIS);
        isProbing = stream.isPresent();
        return stream;
    }

    private void probe(RaftServer.Division division, long pauseMillis) {
        nextToProbe(pauseMillis).ifPresent(stream -> {
            RaftPeer leader = division.getRaftConf().getPeer(stream.leader());
            CompletableFuture<Reachability> result = leader == null
                    ? CompletableFuture.completedFuture(Reachability.UNKNOWN_NAME)
                    : ports.apply(leader.getAddress());
            var unused = result.thenAccept(port -> {
                later(pauseMillis, running -> probe(running, 2 * pauseMillis));
                if (probed(stream, port)) {
                    testify(division, stream);
                }
            });
        });
    }

    private synchronized boolean probed(LeaderStream stream, Reachability port) {
        return election.probed(stream.term(), port, System.nanoTime());
    }

    private void testify(RaftServer.Division division, LeaderStream lost) {
        Testimony own = own(division, lost.term());
        for (RaftPeer peer : division.getRaftConf().getCurrentPeers()) {
            if (!peer.getId().equals(division.getId()) && !peer.getId().equals(lost.leader())) {
                call(peer.getId(), () -> tell(division, peer.getId(), own));
            }
        }
        LOG.info(
                "the port of the leader refuses connections master={} term={} leader={}",
                division.getId(),
                lost.term(),
                lost.leader());
    }

    private synchronized void call(RaftPeerId peer, Runnable call) {
        calls.values().removeIf(Future::isDone);
        if (!callers.isShutdown()) {
            Optional.ofNullable(calls.put(peer, callers.submit(call))).ifPresent(earlier -> earlier.cancel(true));
        }
    }

    /** A connection that has failed before refuses calls during the backoff of gRPC, so it is replaced once. */
    private void tell(RaftServer.Division division, RaftPeerId peer, Testimony own) {
        RaftServerRpc rpc = division.getRaftServer().getServerRpc();
        for (int tries = 2; tries > 0; tries--) {
            try {
                TestimonyCodec.of(rpc.requestVote(TestimonyCodec.request(
                                own, division.getMemberId().getGroupId(), peer)))
                        .ifPresent(this::told);
                return;
            } catch (IOException | RuntimeException e) {
                LOG.debug("testimony was not delivered master={} to={}", division.getId(), peer, e);
                if (Thread.currentThread().isInterrupted() || division.getInfo().getCurrentTerm() != own.term()) {
                    return;
                }
                rpc.handleException(peer, e, true);
            }
        }
    }

    private static Testimony own(RaftServer.Division division, long term) {
        TermIndex last = Optional.ofNullable(division.getRaftLog().getLastEntryTermIndex())
                .or(() -> Optional.ofNullable(division.getStateMachine().getLatestSnapshot())
                        .map(snapshot -> snapshot.getTermIndex()))
                .orElse(TermIndex.INITIAL_VALUE);
        return new Testimony(division.getId().toString(), term, last.getTerm(), last.getIndex());
    }

    /** Under the lock of the requests, no append is half done, and none can refute the evidence before the election. */
    private void decide(RaftServer.Division division) {
        requests.runAlone(() -> latest().ifPresent(lost -> {
            RaftConfiguration group = division.getRaftConf();
            Set<String> members = group.getCurrentPeers().stream()
                    .map(peer -> peer.getId().toString())
                    .collect(Collectors.toSet());
            // During a change of members, a majority of the new ones is not enough.
            if (group.getPreviousPeers().isEmpty()
                    && division.getInfo().getCurrentTerm() == lost.term()
                    && shouldStand(own(division, lost.term()), members)) {
                stand(division, lost);
            }
        }));
    }

    private synchronized boolean shouldStand(Testimony own, Set<String> members) {
        return election.shouldStand(own, members, System.nanoTime());
    }

    /**
     * Makes the request with which a leader hands over, in the name of that leader. Ratis refuses it unless the replica
     * is still a follower in that term, and has an entry of it.
     */
    private static void stand(RaftServer.Division division, LeaderStream lost) {
        StartLeaderElectionRequestProto request = StartLeaderElectionRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(lost.leader().toByteString())
                        .setReplyId(division.getId().toByteString())
                        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(
                                division.getMemberId().getGroupId())))
                .setLeaderLastEntry(TermIndexProto.newBuilder().setTerm(lost.term()))
                .build();
        try {
            if (division.getRaftServer()
                    .startLeaderElection(request)
                    .getServerReply()
                    .getSuccess()) {
                LOG.info(
                        "standing for election, because a majority finds the leader gone master={} term={}",
                        division.getId(),
                        lost.term() + 1);
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn("could not stand for election master={} term={}", division.getId(), lost.term(), e);
        }
    }

    /** Does not interrupt the thread that stands, because it may be writing its vote. */
    @Override
    public synchronized void close() {
        thread.shutdown();
        callers.shutdownNow();
    }
}
