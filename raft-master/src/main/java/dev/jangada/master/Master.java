package dev.jangada.master;

import dev.jangada.core.journal.Observation;
import dev.jangada.core.state.ClusterState;
import dev.jangada.master.artifact.ArtifactCollector;
import dev.jangada.master.artifact.ArtifactLimits;
import dev.jangada.master.artifact.ArtifactStore;
import dev.jangada.master.artifact.UploadSpace;
import dev.jangada.master.codec.IdCodec;
import dev.jangada.master.codec.MalformedMessageException;
import dev.jangada.master.grpc.ApiServer;
import dev.jangada.master.grpc.Authorization;
import dev.jangada.master.grpc.InProcessServer;
import dev.jangada.master.grpc.RequestGuard;
import dev.jangada.master.grpc.peer.GrpcHandshakeClient;
import dev.jangada.master.grpc.peer.PeerCalls;
import dev.jangada.master.grpc.service.ClientService;
import dev.jangada.master.grpc.service.JobWatches;
import dev.jangada.master.grpc.service.MembershipChanges;
import dev.jangada.master.grpc.service.PeerService;
import dev.jangada.master.grpc.service.WorkerService;
import dev.jangada.master.grpc.transfer.ArtifactTransfers;
import dev.jangada.master.leader.CurrentLeadership;
import dev.jangada.master.leader.JobObserver;
import dev.jangada.master.leader.LeaderContext;
import dev.jangada.master.ratis.RatisNode;
import dev.jangada.master.ratis.config.RatisConfiguration;
import dev.jangada.master.replication.DirectReplica;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.master.replication.LogClock;
import dev.jangada.master.replication.MasterStartException;
import dev.jangada.master.replication.MasterStartException.Reason;
import dev.jangada.master.replication.Replica;
import dev.jangada.protocol.InProcessTransport;
import dev.jangada.protocol.RefusalCounter;
import dev.jangada.protocol.ResourceUse;
import dev.jangada.security.FileErrors;
import io.grpc.BindableService;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running master. It assembles and owns the Raft replica, the leader loop, and the API server and an extension.
 * Thread-safe.
 */
public final class Master implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Master.class);
    private static final int PORT_TRIES = 5;
    private static final int HAND_OVER_SECONDS = 2;

    private final Replica replica;
    private final CurrentLeadership currentLeadership;
    private final MasterAddress self;
    private final Deque<AutoCloseable> parts;

    private Master(
            Replica replica, CurrentLeadership currentLeadership, MasterAddress self, Deque<AutoCloseable> parts) {
        this.replica = replica;
        this.currentLeadership = currentLeadership;
        this.self = self;
        this.parts = parts;
    }

    /**
     * Starts a master. Returns once its ports are open, which may be before a leader is elected.
     *
     * @param extend creates the extension; it is called again if the start is repeated on other ports
     * @throws MasterStartException if it cannot start; the message says why and what to do
     */
    public static Master start(MasterConfiguration configuration, Function<MasterParts, MasterExtension> extend)
            throws MasterStartException {
        configuration.check();
        boolean picksPorts = configuration.self().raftAddress().endsWith(":0")
                || configuration.self().apiAddress().endsWith(":0");
        for (int left = picksPorts ? PORT_TRIES : 1; ; left--) {
            try {
                return startAt(configuration.at(FreePorts.resolve(configuration)), extend);
            } catch (IOException e) {
                throw new MasterStartException(
                        Reason.ADDRESS_UNAVAILABLE, "no port is free on this machine: " + e.getMessage(), e);
            } catch (MasterStartException e) {
                if (left <= 1 || e.reason() != Reason.ADDRESS_UNAVAILABLE) {
                    throw e;
                }
            }
        }
    }

    /**
     * Starts a master that is alone, opens no port, and keeps its state in memory. It uses neither Ratis nor Netty, and
     * leads when this method returns.
     *
     * @param configuration has a cluster id, and an API address of the {@link InProcessTransport}
     * @throws MasterStartException if it cannot start; the message says why and what to do
     */
    public static Master startInProcess(
            MasterConfiguration configuration, Function<MasterParts, MasterExtension> extend)
            throws MasterStartException {
        Deque<AutoCloseable> parts = new ArrayDeque<>();
        try {
            Replica replica = new DirectReplica(
                    Objects.requireNonNull(configuration.clusterId()),
                    configuration.self(),
                    configuration.logFormat(),
                    configuration.fatal());
            parts.push(replica);
            CurrentLeadership currentLeadership =
                    serve(configuration, extend, replica, new RefusalCounter(), parts, System.currentTimeMillis());
            return new Master(replica, currentLeadership, configuration.self(), parts);
        } catch (MasterStartException | RuntimeException | Error e) {
            closeAll(parts);
            throw e;
        }
    }

    private static Master startAt(MasterConfiguration configuration, Function<MasterParts, MasterExtension> extend)
            throws MasterStartException {
        Deque<AutoCloseable> parts = new ArrayDeque<>();
        try {
            GrpcHandshakeClient handshakes = new GrpcHandshakeClient(configuration.security());
            RefusalCounter refusals = new RefusalCounter();
            parts.push(handshakes);
            long startedMillis = System.currentTimeMillis(); // The replica may vote before its start returns.
            RatisNode replica = RatisNode.start(raftOf(configuration, refusals), handshakes);
            parts.push(replica);
            CurrentLeadership currentLeadership = serve(configuration, extend, replica, refusals, parts, startedMillis);
            replica.identityCheck().begin(handshakes);
            LOG.info(
                    "master={} cluster={} api={}",
                    configuration.self().id(),
                    replica.clusterId(),
                    configuration.self().apiAddress());
            return new Master(replica, currentLeadership, configuration.self(), parts);
        } catch (MasterStartException | RuntimeException | Error e) {
            closeAll(parts);
            throw e;
        }
    }

    private static RatisConfiguration raftOf(MasterConfiguration configuration, RefusalCounter refusals) {
        MasterAddress self = configuration.self();
        List<MasterAddress> founders = new ArrayList<>();
        for (MasterAddress master : configuration.group()) {
            founders.add(master.id().equals(self.id()) ? self : master);
        }
        return new RatisConfiguration(
                configuration.clusterId(),
                self,
                founders,
                configuration.directory(),
                configuration.mode(),
                configuration.bindHost(),
                configuration.tuning(),
                configuration.fatal(),
                configuration.logFormat(),
                configuration.security(),
                refusals);
    }

    private static CurrentLeadership serve(
            MasterConfiguration configuration,
            Function<MasterParts, MasterExtension> extend,
            Replica replica,
            RefusalCounter refusals,
            Deque<AutoCloseable> parts,
            long startedMillis)
            throws MasterStartException {
        MasterAddress self = configuration.self();
        String cluster = replica.clusterId();
        JobWatches watches = new JobWatches(replica, cluster);
        parts.push(watches);
        // The extension needs the leadership, which reports to the extension. It is set before the first term begins.
        AtomicReference<MasterExtension> observer = new AtomicReference<>(MasterExtension.NONE);
        JobObserver jobs =
                watches.andThen(batch -> Objects.requireNonNull(observer.get()).applied(batch));
        CurrentLeadership currentLeadership = new CurrentLeadership(replica, context(configuration, replica, jobs));
        RequestGuard guard = new RequestGuard(cluster, replica, currentLeadership, refusals);
        Authorization callers = new Authorization(
                configuration.security(),
                who -> who.issuedMillis() < replica.read(state -> state.revokedBefore(who.toString())),
                job -> replica.read(state -> submitterOf(job, state)));
        ArtifactStore store = openArtifacts(configuration);
        UploadSpace space = uploadSpace(configuration, replica, store);
        MasterInfoSource describe = new MasterInfoSource(replica, configuration, refusals, space, startedMillis);
        PeerCalls peers = new PeerCalls(cluster, replica, describe, configuration.security());
        parts.push(peers);
        ArtifactTransfers artifacts = new ArtifactTransfers(guard, store, space, peers);
        parts.push(artifacts);
        WorkerService workers = new WorkerService(guard, artifacts, peers);
        MembershipChanges changes = new MembershipChanges(replica, replica, peers, workers::broadcastMasters);
        ClientService clients =
                new ClientService(guard, peers, artifacts, watches, changes, workers.logs(), configuration.warehouse());
        PeerService peer = new PeerService(guard, peers::describeSelf, artifacts, replica::answer);
        MasterExtension extension = extend.apply(new MasterParts(
                configuration, guard, callers, peers, workers.logs(), replica::lastIndex, replica.commitTimes()));
        observer.set(extension);
        List<BindableService> services = Stream.of(clients, workers, peer)
                .map(service -> withCalls(service, extension.calls()))
                .toList();
        parts.push(
                InProcessTransport.serves(self.apiAddress())
                        ? InProcessServer.start(self, callers, services)
                        : ApiServer.start(
                                self.id(), configuration.listenAt(self.apiAddress()), callers, refusals, services));
        parts.push(workers);
        parts.push(extension);
        extension.start();
        ArtifactCollector collector = new ArtifactCollector(replica, store, ArtifactCollector.GRACE);
        parts.push(collector);
        collector.start(space);
        replica.listen(currentLeadership);
        replica.watchLeaderLoop(currentLeadership::loopRounds);
        parts.push(() -> currentLeadership.end("this master is stopping"));
        return currentLeadership;
    }

    /**
     * Returns {@code service} with each of its calls replaced by the call of the same name in {@code calls}, if any.
     */
    private static BindableService withCalls(BindableService service, List<ServerMethodDefinition<?, ?>> calls) {
        ServerServiceDefinition own = service.bindService();
        ServerServiceDefinition.Builder merged = ServerServiceDefinition.builder(own.getServiceDescriptor());
        for (ServerMethodDefinition<?, ?> method : own.getMethods()) {
            String name = method.getMethodDescriptor().getFullMethodName();
            merged.addMethod(calls.stream()
                    .filter(call ->
                            call.getMethodDescriptor().getFullMethodName().equals(name))
                    .findFirst()
                    .orElse(method));
        }
        return merged::build;
    }

    private static LeaderContext context(MasterConfiguration configuration, Replica replica, JobObserver jobs) {
        return new LeaderContext(
                configuration.self().id(),
                replica.clusterId(),
                HexFormat.of().toHexDigits(new SecureRandom().nextLong()),
                configuration.leader(),
                LogClock::monotonicMillis,
                replica::logMillis,
                jobs,
                configuration.fatal(),
                configuration.warehouse());
    }

    private static Optional<String> submitterOf(String job, ClusterState state) {
        try {
            return state.job(IdCodec.step(job).job())
                    .map(found -> found.spec().origin().submitter());
        } catch (MalformedMessageException e) {
            return Optional.empty();
        }
    }

    private static UploadSpace uploadSpace(MasterConfiguration configuration, Replica replica, ArtifactStore store) {
        ArtifactLimits limits = ArtifactLimits.beside(configuration.tuning().freeSpaceMinBytes());
        return new UploadSpace(
                replica, store, limits, () -> ResourceUse.of(configuration.directory()), System::nanoTime);
    }

    private static ArtifactStore openArtifacts(MasterConfiguration configuration) throws MasterStartException {
        try {
            return ArtifactStore.open(configuration.directory().resolve("artifacts"));
        } catch (IOException e) {
            throw new MasterStartException(
                    Reason.DIRECTORY_UNUSABLE,
                    "artifacts cannot be stored in " + configuration.directory() + " (" + FileErrors.reason(e)
                            + "): check its permissions and its free space",
                    e);
        }
    }

    /** Returns this master's addresses, with the actual ports. */
    public MasterAddress address() {
        return self;
    }

    private boolean isLeading() {
        return replica.leadership().leaderReady();
    }

    /** Waits until this master is the leader and ready to serve. Returns false on timeout. */
    public boolean awaitLeading(Duration timeout) throws InterruptedException {
        return currentLeadership.await(timeout);
    }

    /** Transfers leadership if this master is the leader, closes all sessions, and stops. */
    @Override
    public void close() {
        if (isLeading() && replica.leadership().masters().size() > 1) {
            handOver();
        }
        closeAll(parts);
    }

    /**
     * Transfers leadership while the ports are still open, so that workers and clients are redirected to the new
     * leader.
     */
    private void handOver() {
        try {
            Observation stop = new Observation.LeaderStopping(self.id());
            String leader = currentLeadership
                    .session()
                    .map(session -> session.record(stop))
                    .orElse(CompletableFuture.completedFuture(false))
                    .thenComposeAsync(recorded -> replica.transferLeadership(""))
                    .get(HAND_OVER_SECONDS, TimeUnit.SECONDS);
            LOG.info("master={} handed leadership over to master={}", self.id(), leader);
        } catch (ExecutionException | TimeoutException e) {
            LOG.info("master={} stops without handing leadership over: {}", self.id(), e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Closes and removes the components of a master or of an extension, the last started first. Failures are logged.
     */
    public static void closeAll(Deque<AutoCloseable> parts) {
        while (!parts.isEmpty()) {
            try {
                parts.pop().close();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (Exception e) {
                LOG.warn("a component of the master did not stop cleanly", e);
            }
        }
    }
}
