package dev.jangada.master.ratis;

import com.codahale.metrics.Timer;
import dev.jangada.common.DaemonThreads;
import dev.jangada.core.policy.FormatUpgrade;
import dev.jangada.core.state.ClusterState;
import dev.jangada.master.codec.LogEntryCodec;
import dev.jangada.master.ratis.config.RaftPeers;
import dev.jangada.master.ratis.config.RaftSettings;
import dev.jangada.master.ratis.config.RatisConfiguration;
import dev.jangada.master.ratis.storage.DataDirectory;
import dev.jangada.master.ratis.storage.Snapshots;
import dev.jangada.master.ratis.transport.RaftPort;
import dev.jangada.master.ratis.workaround.ElectionTimeout;
import dev.jangada.master.ratis.workaround.ProcessHooks;
import dev.jangada.master.ratis.workaround.RequestFilters;
import dev.jangada.master.ratis.workaround.ServerSettings;
import dev.jangada.master.ratis.workaround.ServerShutdown;
import dev.jangada.master.ratis.workaround.SlowHandshakes;
import dev.jangada.master.replication.AppliedBatch;
import dev.jangada.master.replication.AppliedCore;
import dev.jangada.master.replication.HandshakeClient;
import dev.jangada.master.replication.LeaderlessTime;
import dev.jangada.master.replication.Leadership;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.master.replication.LeadershipListener;
import dev.jangada.master.replication.LogClock;
import dev.jangada.master.replication.MasterStartException;
import dev.jangada.master.replication.MemberIds;
import dev.jangada.master.replication.NodeClocks;
import dev.jangada.master.replication.NotLeadingException;
import dev.jangada.master.replication.PeerHandshake;
import dev.jangada.master.replication.Replica;
import dev.jangada.master.replication.ReplicaHealth;
import dev.jangada.master.replication.StateDigest;
import dev.jangada.protocol.AdaptiveTimeout;
import dev.jangada.protocol.PortCheck;
import dev.jangada.protocol.v1.LoggedCommand;
import dev.jangada.protocol.v1.Reachability;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This master's replica of the core, implemented with Apache Ratis. Thread-safe.
 *
 * <p>Proposals are serialized by a dedicated lock, so they reach the log in call order. Their futures complete on one
 * reply thread. The leadership listener is called on another thread.
 */
public final class RatisNode implements Replica {
    /** The maximum size of a batch for {@link #propose}, in encoded bytes. */
    public static final int BATCH_BYTES_MAX = RaftSettings.ENTRY_BYTES_MAX;

    /** A safety limit on pending batches. A correct leader has only a few. */
    public static final int BATCHES_IN_FLIGHT_MAX = 1024;

    private static final Logger LOG = LoggerFactory.getLogger(RatisNode.class);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);
    private static final long STOP_TRANSFER_MILLIS = 2_000;

    private final DataDirectory directory;
    private final RaftGroupId groupId;
    private final RaftPeerId selfId;
    private final List<String> contacts;
    private final AtomicInteger contactsGiven = new AtomicInteger();
    private final ClientId localClient = ClientId.randomId();
    private final AtomicLong callIds = new AtomicLong();
    private final ExecutorService replies;
    private final ExecutorService callbacks;
    private final ExecutorService administration;
    private final AppliedCore core;
    private final LogClock clock = new LogClock(System.currentTimeMillis(), LogClock::monotonicMillis);
    private final NodeClocks clocks;
    private final PendingProposals proposals;
    private final LeadershipTracker tracker;
    private final LeaderContactTracker leaderContact = new LeaderContactTracker();
    private final LeadershipTransfer transfer;
    private final Membership membership;
    private final RaftPort port;
    private final RaftServer server;
    private final RaftServer.Division division;
    private final GroupView view;
    private final ReplicaWatchdog watchdog;
    private final PeerIdentityCheck identityCheck;
    private final AdaptiveTimeout readTimeout;
    private final Object proposalLock = new Object();
    private long abandonedTerm;
    private final AtomicBoolean closed = new AtomicBoolean();

    /**
     * Starts the replica after a handshake with the other masters, which can reveal that its disk is stale. Returns
     * once it participates in the group, which may be before a leader is elected.
     *
     * @throws MasterStartException if it cannot start; the message says why and what to do
     */
    public static RatisNode start(RatisConfiguration configuration, HandshakeClient handshakes)
            throws MasterStartException {
        return start(configuration, handshakes, PortCheck::connect);
    }

    /** Starts a replica that probes the port of its leader with {@code ports}. */
    static RatisNode start(
            RatisConfiguration configuration,
            HandshakeClient handshakes,
            Function<String, CompletableFuture<Reachability>> ports)
            throws MasterStartException {
        ProcessHooks.disableRatisExits();
        SlowHandshakes.allow();
        DataDirectory directory = DataDirectory.open(configuration, handshakes);
        try {
            return new RatisNode(configuration, directory, ports);
        } catch (IOException | RuntimeException e) {
            directory.closeQuietly();
            throw StartFailures.explain(configuration, e);
        } catch (Error e) {
            directory.closeQuietly();
            throw e;
        }
    }

    private RatisNode(
            RatisConfiguration configuration,
            DataDirectory directory,
            Function<String, CompletableFuture<Reachability>> ports)
            throws IOException {
        // Long because it sets the final fields, which depend on each other.
        this.directory = directory;
        MasterAddress self = configuration.self();
        String master = self.id();
        String cluster = directory.identity().clusterId();
        this.groupId = RaftPeers.groupId(cluster, directory.identity().generation());
        this.selfId = RaftPeers.id(directory.identity().memberId());
        this.contacts = configuration.contacts();
        this.replies = Executors.newSingleThreadExecutor(DaemonThreads.named(master + "-replies"));
        this.callbacks = Executors.newSingleThreadExecutor(DaemonThreads.named(master + "-leadership"));
        this.administration = Executors.newCachedThreadPool(DaemonThreads.named(master + "-administration"));
        this.clocks = new NodeClocks(master, System::currentTimeMillis, LogClock::monotonicMillis);
        this.core = new AppliedCore(cluster, configuration.knownFormat());
        this.proposals = new PendingProposals(replies, BATCHES_IN_FLIGHT_MAX);
        this.tracker = new LeadershipTracker(callbacks);
        this.readTimeout = new AdaptiveTimeout(
                READ_TIMEOUT.multipliedBy(configuration.tuning().scale()));
        CoordinatorStateMachine machine = new CoordinatorStateMachine(
                master,
                localClient,
                core,
                new Snapshots(cluster, configuration.knownFormat()),
                proposals,
                tracker,
                processContext(configuration));
        RequestFilters filters = new RequestFilters(selfId, machine::syncVote, configuration.fatal(), ports);
        this.port = new RaftPort(selfId, configuration.security(), configuration.refusals(), filters);
        RaftServer started = null;
        try {
            started = buildServer(configuration, machine);
            this.division = started.getDivision(groupId);
            filters.guard(division);
            started.start();
            directory.markFormed();
            this.server = started;
            ElectionTimeout timeout = new ElectionTimeout(division, configuration.tuning());
            UnaryOperator<Duration> scaled = usual ->
                    timeout.backedOff(usual.multipliedBy(configuration.tuning().scale()));
            this.transfer = new LeadershipTransfer(
                    server, division, localClient, callIds, administration, scaled, System::nanoTime);
            this.membership = new Membership(server, division, localClient, callIds, administration);
            this.watchdog = new ReplicaWatchdog(
                    division,
                    tracker,
                    leaderContact,
                    transfer,
                    timeout,
                    new ReplicaWatchdog.Removal(machine::isDismissed, directory),
                    configuration);
            MasterCapabilities capabilities =
                    new MasterCapabilities(configuration.knownFormat(), () -> core.read(ClusterState::format));
            this.view = new GroupView(self, division, tracker, leaderContact, core, capabilities);
            this.identityCheck = new PeerIdentityCheck(directory, division, self, capabilities, configuration.fatal());
            watchdog.start(this::advanceClock);
        } catch (IOException | RuntimeException | Error e) {
            stopHalfStarted(started);
            throw e;
        }
        LOG.info("replica started cluster={} master={} raft={}", cluster, master, self.raftAddress());
    }

    private RaftServer buildServer(RatisConfiguration configuration, CoordinatorStateMachine machine)
            throws IOException {

        RaftServer.Builder builder = RaftServer.newBuilder()
                .setServerId(selfId)
                .setGroup(RaftPeers.group(groupId, directory.identity().founders()))
                .setParameters(port.parameters())
                .setOption(RaftStorage.StartupOption.RECOVER);
        return ServerSettings.build(
                builder, RaftSettings.of(configuration, directory.raftDirectory()), machine, configuration.tuning());
    }

    private CoordinatorStateMachine.ProcessContext processContext(RatisConfiguration configuration) {
        return new CoordinatorStateMachine.ProcessContext(
                configuration.directory(), () -> leaderContact.silentMillis(System.nanoTime()), configuration.fatal());
    }

    private void stopHalfStarted(@Nullable RaftServer started) {
        replies.shutdownNow();
        callbacks.shutdownNow();
        administration.shutdownNow();
        if (started != null) {
            ServerShutdown.afterFailedStart(started);
        }
    }

    @Override
    public String clusterId() {
        return directory.identity().clusterId();
    }

    /**
     * {@inheritDoc}
     *
     * <p>If a batch is rejected before it reaches the log, this master gives up the term, because later batches must
     * not be applied without it.
     *
     * @throws IllegalArgumentException if the encoded batch is too large; nothing is changed
     */
    @Override
    public CompletableFuture<AppliedBatch> propose(long term, List<LoggedCommand> batch) {
        synchronized (proposalLock) {
            if (closed.get() || term != tracker.readyTerm() || term == abandonedTerm) {
                return CompletableFuture.failedFuture(
                        new NotLeadingException("master " + selfId + " is not the leader of term " + term));
            }
            long number = callIds.incrementAndGet();
            byte[] entry = LogEntryCodec.entry(
                            core.read(ClusterState::format),
                            new LogEntryCodec.Origin(clusterId(), term, logMillis(), RaftPeers.master(selfId), number),
                            batch)
                    .toByteArray();
            if (entry.length > BATCH_BYTES_MAX) {
                throw new IllegalArgumentException("a batch has at most " + BATCH_BYTES_MAX + " bytes, this one of "
                        + batch.size() + " commands has " + entry.length);
            }
            CompletableFuture<AppliedBatch> future = proposals.add(term, number);
            if (future == null) {
                abandonTerm(term, "more than " + BATCHES_IN_FLIGHT_MAX + " batches are in flight", false);
                return CompletableFuture.failedFuture(
                        new NotLeadingException("too many batches are in flight; this master gives up term " + term));
            }
            submit(term, number, entry);
            return future;
        }
    }

    @Override
    public long logMillis() {
        return clock.millis(core.timeMillis());
    }

    private void advanceClock() {
        if (tracker.readyTerm() == 0) {
            clock.follow(core.timeMillis());
        }
        clocks.dropExpired();
    }

    @Override
    public NodeClocks clocks() {
        return clocks;
    }

    private void submit(long term, long number, byte[] entry) {
        RaftClientRequest request = request(number)
                .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(entry)))
                .setType(RaftClientRequest.writeRequestType())
                .build();
        try {
            // This returns once the entry is queued for the local log, so consecutive calls keep their order.
            // It has no deadline: the ProgressMonitor ends a term in which nothing commits.
            var unused = server.submitClientRequestAsync(request)
                    .whenComplete((reply, failure) -> answered(term, number, reply, failure));
        } catch (IOException | RuntimeException e) {
            answered(term, number, null, e);
        }
    }

    private void answered(long term, long number, @Nullable RaftClientReply reply, @Nullable Throwable failure) {
        if (reply != null && reply.isSuccess()) {
            // The apply thread has already delivered the decisions.
            return;
        }
        Throwable cause = reply != null ? reply.getException() : failure;
        // The leader session stops at any failure, so this master must not remain the leader.
        boolean ledUntilNow = !(cause instanceof NotLeaderException);
        if (proposals.unknown(number, String.valueOf(cause)) && ledUntilNow) {
            abandonTerm(term, String.valueOf(cause), cause instanceof LeaderSteppingDownException);
        }
    }

    /**
     * Gives up a term after one of its batches was rejected, so that no later batch is applied.
     *
     * <p>The leader loop has several batches in flight, and later ones depend on earlier ones:
     *
     * <ol>
     *   <li>Batch 1 carries the splits of a plan. Ratis rejects it, because a leadership transfer has begun.
     *   <li>The transfer fails, and this master remains the leader in the same term.
     *   <li>Batch 2 commits the planning attempt. Ratis would accept it, and the core would see a plan without its
     *       splits.
     * </ol>
     *
     * <p>The master must also step down. Its leader loop ends at the first failed batch, and only a new term starts
     * another. Until then, Ratis would keep sending heartbeats for a leader that serves nobody.
     *
     * @param inTransfer whether a leadership transfer is in progress, which ends the term anyway if it succeeds
     */
    private void abandonTerm(long term, String why, boolean inTransfer) {
        synchronized (proposalLock) {
            if (abandonedTerm == term) {
                return;
            }
            abandonedTerm = term;
        }
        // Step down on another thread, because this may be a Ratis thread that holds the replica's lock.
        long delay = inTransfer ? transfer.timeoutMillis() : 0;
        Executor later = CompletableFuture.delayedExecutor(delay, TimeUnit.MILLISECONDS, administration);
        later.execute(() -> {
            if (!closed.get() && tracker.readyTerm() == term) {
                LOG.warn(
                        "giving up leadership, because a batch was rejected master={} term={} reason={}",
                        selfId,
                        term,
                        why);
                transfer.stepDown();
            }
        });
    }

    @Override
    public <T> T read(Function<ClusterState, T> reader) {
        return core.read(reader);
    }

    @Override
    public AppliedCore.LogPosition applied() {
        return core.applied();
    }

    @Override
    public OptionalLong termAt(long index) {
        TermIndex place = index < 0 ? null : division.getRaftLog().getTermIndex(index);
        return place == null ? OptionalLong.empty() : OptionalLong.of(place.getTerm());
    }

    @Override
    public CompletableFuture<Long> readPoint() {
        CompletableFuture<Long> point = new CompletableFuture<>();
        if (closed.get() || leadsButIsNotReady()) {
            point.completeExceptionally(new NotLeadingException("master " + selfId + " has not caught up yet"));
            return point;
        }
        RaftClientRequest request = request(callIds.incrementAndGet())
                .setMessage(Message.EMPTY)
                .setType(RaftClientRequest.readRequestType())
                .build();
        Duration timeout = readTimeout.current();
        long start = System.nanoTime();
        try {
            var unused = server.submitClientRequestAsync(request)
                    .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .whenComplete((reply, failure) -> {
                        if (failure instanceof TimeoutException) {
                            readTimeout.expired(timeout);
                        } else if (reply != null && reply.isSuccess()) {
                            readTimeout.completed(Duration.ofNanos(System.nanoTime() - start));
                        }
                        replies.execute(() -> confirmed(point, reply, failure));
                    });
        } catch (IOException | RuntimeException e) {
            confirmed(point, null, e);
        }
        return point;
    }

    /**
     * In a group of one, Ratis serves reads before the leader knows its commit index. Without this check:
     *
     * <ol>
     *   <li>The master accepts a job and restarts.
     *   <li>It elects itself, but has not applied its log yet.
     *   <li>A client asks for the job, and is told that it does not exist.
     * </ol>
     */
    private boolean leadsButIsNotReady() {
        return division.getInfo().isLeader() && tracker.readyTerm() == 0;
    }

    private void confirmed(
            CompletableFuture<Long> point, @Nullable RaftClientReply reply, @Nullable Throwable failure) {
        if (reply != null && reply.isSuccess()) {
            point.complete(core.appliedIndex());
        } else {
            Throwable cause = reply != null ? reply.getException() : failure;
            point.completeExceptionally(new NotLeadingException("no leader confirmed the read: " + cause));
        }
    }

    private RaftClientRequest.Builder request(long callId) {
        return RaftClientRequest.newBuilder()
                .setClientId(localClient)
                .setServerId(selfId)
                .setGroupId(groupId)
                .setCallId(callId);
    }

    @Override
    public Leadership leadership() {
        return view.leadership(!closed.get());
    }

    @Override
    public List<Long> knownHeaps() {
        return view.heaps();
    }

    @Override
    public FormatUpgrade.SupportedFormats knownFormats() {
        return view.formats();
    }

    @Override
    public void listen(LeadershipListener listener) {
        tracker.listen(listener);
    }

    @Override
    public CompletableFuture<String> transferLeadership(String to) {
        return transfer.transfer(to);
    }

    @Override
    public CompletableFuture<Void> addMaster(MasterAddress master, String memberId) {
        return membership.add(master, memberId);
    }

    @Override
    public boolean hasMember(String memberId) {
        return division.getRaftConf().getPeer(RaftPeers.id(memberId)) != null;
    }

    @Override
    public boolean hasMet(String id, String apiAddress) {
        return directory.knownPeers().all().stream()
                .anyMatch(known -> MemberIds.master(known.master()).equals(id)
                        && known.api().equals(apiAddress));
    }

    /** {@inheritDoc} The masters take turns, because some may be down. */
    @Override
    public Optional<String> contact() {
        return contacts.isEmpty()
                ? Optional.empty()
                : Optional.of(contacts.get(Math.floorMod(contactsGiven.getAndIncrement(), contacts.size())));
    }

    @Override
    public String memberId() {
        return selfId.toString();
    }

    @Override
    public CompletableFuture<Void> removeMaster(String id) {
        return membership.remove(id);
    }

    @Override
    public List<String> responding() {
        return membership.responding();
    }

    @Override
    public StateDigest stateDigest() {
        return core.digest();
    }

    @Override
    public long lastIndex() {
        return division.getRaftLog().getNextIndex() - 1;
    }

    /** Returns the handler for handshakes with other masters. */
    public PeerIdentityCheck identityCheck() {
        return identityCheck;
    }

    @Override
    public Optional<LeaderlessTime> leaderless() {
        return leaderContact.leaderless();
    }

    @Override
    public ReplicaHealth health() {
        return watchdog.progress().health();
    }

    @Override
    public void watchLeaderLoop(Supplier<OptionalLong> rounds) {
        watchdog.progress().watchLoop(rounds);
    }

    @Override
    public PeerHandshake answer(PeerHandshake caller) {
        return identityCheck.accept(caller);
    }

    /** Returns the Ratis metrics of this replica. */
    public RaftMetrics metrics() {
        return new RaftMetrics(selfId.toString());
    }

    @Override
    public LogStatistics statistics() {
        RaftMetrics raft = metrics();
        return new LogStatistics(raft.syncSeconds(0.5), raft.syncSeconds(0.99), raft.elections(), snapshotIndex());
    }

    @Override
    public Timer commitTimes() {
        return proposals.commits();
    }

    /**
     * Stops the replica, after transferring leadership if possible. Returns when the Raft port and the directory are
     * released, which takes about a second.
     */
    @Override
    public void close() {
        stop(true);
    }

    /** Returns the Ratis object for this replica. */
    public RaftServer.Division division() {
        return division;
    }

    /** Stops without transferring leadership, as in a crash. */
    void abandon() {
        stop(false);
    }

    private void stop(boolean handOver) {
        // Not under the lock for proposals: a proposal can wait forever for a leader that Ratis has removed and closed.
        if (closed.getAndSet(true)) {
            return;
        }
        watchdog.stop();
        identityCheck.stop();
        if (handOver
                && tracker.readyTerm() != 0
                && division.getRaftConf().getCurrentPeers().size() > 1) {
            transfer.handOver(STOP_TRANSFER_MILLIS);
        }
        tracker.lost();
        port.close();
        ServerShutdown.complete(server, division);
        proposals.allUnknown("this master is stopping");
        replies.shutdown();
        callbacks.shutdown();
        administration.shutdown();
        directory.closeQuietly();
        LOG.info("replica stopped cluster={} master={}", clusterId(), selfId);
    }

    /** Returns the log index of the latest snapshot, or 0 if there is none. */
    public long snapshotIndex() {
        var latest = division.getStateMachine().getLatestSnapshot();
        return latest == null ? 0 : latest.getIndex();
    }
}
