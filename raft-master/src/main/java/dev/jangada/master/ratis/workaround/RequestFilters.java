package dev.jangada.master.ratis.workaround;

import dev.jangada.master.replication.FatalErrorHandler;
import dev.jangada.protocol.v1.Reachability;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;

/** The filters that every request of another master passes before Ratis handles it. Thread-safe. */
public final class RequestFilters implements AutoCloseable {
    private final RaftPeerId self;
    private final DurableVotes votes;
    private final FatalErrorHandler fatal;
    private final LocalReplica replica = new LocalReplica();
    private final SerialRequests requests = new SerialRequests();
    private final LeaderWatch watch;

    /**
     * Creates the filters.
     *
     * @param syncVote makes this master's vote durable, or throws
     * @param fatal ends the process
     * @param ports tries to connect to the leader's {@code host:port}, and never fails
     */
    public RequestFilters(
            RaftPeerId self,
            Runnable syncVote,
            FatalErrorHandler fatal,
            Function<String, CompletableFuture<Reachability>> ports) {
        this.self = self;
        this.votes = new DurableVotes(syncVote);
        this.fatal = fatal;
        this.watch = new LeaderWatch(self, replica, requests, ports);
    }

    /** Starts guarding the replica, which does not exist yet when its port is created. */
    public void guard(RaftServer.Division division) {
        replica.set(division);
    }

    /** Adds the filters to a server. The one that is added last runs first. */
    public NettyServerBuilder addTo(NettyServerBuilder server) {
        return server.intercept(votes)
                .intercept(new DurableAppends(replica))
                .intercept(new SnapshotVoteFilter(replica))
                .intercept(new OverlappingSnapshots(replica))
                .intercept(new LateRequestFilter(replica))
                .intercept(new ContradictionCheck(replica, fatal))
                .intercept(new EvidenceFilter(replica, watch))
                .intercept(requests) // the filters above run under its lock
                .intercept(new CommitIndexLimiter())
                .intercept(new MisroutedMessageFilter(self));
    }

    /** Stops watching the leader. */
    @Override
    public void close() {
        watch.close();
    }
}
