package dev.jangada.master.grpc.peer;

import dev.jangada.master.replication.Leadership;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.master.replication.ReplicatedCore;
import dev.jangada.protocol.AdaptiveTimeout;
import dev.jangada.protocol.HostPort;
import dev.jangada.protocol.PortCheck;
import dev.jangada.protocol.SingleResponse;
import dev.jangada.protocol.StallTimeout;
import dev.jangada.protocol.Transport;
import dev.jangada.protocol.v1.DescribeRequest;
import dev.jangada.protocol.v1.FindMissingArtifactsRequest;
import dev.jangada.protocol.v1.FindMissingArtifactsResponse;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.PeerGrpc;
import dev.jangada.protocol.v1.PeerLink;
import dev.jangada.protocol.v1.Reachability;
import dev.jangada.protocol.v1.RemoveUploadsRequest;
import dev.jangada.protocol.v1.RequestHeader;
import dev.jangada.protocol.v1.SamplesRequest;
import dev.jangada.protocol.v1.SamplesResponse;
import dev.jangada.protocol.v1.UploadsResponse;
import dev.jangada.protocol.v1.WorkerGrpc;
import dev.jangada.security.Security;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The gRPC client for calls to the other masters. It opens one connection per master on first use. Thread-safe. */
public final class PeerCalls implements AutoCloseable {
    /** A master that does not answer in this time is unreachable. */
    private static final Duration SURVEY_TIMEOUT = Duration.ofMillis(1_500);

    /** A list waits only this long for a master that is already unreachable. */
    private static final Duration SILENT_TIMEOUT = Duration.ofMillis(300);

    private static final Duration SURVEY_CACHE_TIME = Duration.ofMillis(900);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

    private static final Duration SAMPLES_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration TRANSFER_STALL = Duration.ofSeconds(20);

    private final String clusterId;
    private final Security security;
    private final ReplicatedCore core;
    private final Function<DescribeRequest, MasterInfo> self;
    private final Map<String, ManagedChannel> channels = new ConcurrentHashMap<>();
    /** A submission fails if this time passes without an answer. */
    private final AdaptiveTimeout artifactsTimeout = new AdaptiveTimeout(Duration.ofSeconds(8));

    private final PeerLinks links = new PeerLinks();
    private CompletableFuture<List<MasterInfo>> cachedSurvey = new CompletableFuture<>();
    private CompletableFuture<List<PeerLink>> raftPorts = CompletableFuture.completedFuture(List.of());
    private String cachedGroup = "";
    private long cachedAt;

    public PeerCalls(
            String clusterId, ReplicatedCore core, Function<DescribeRequest, MasterInfo> self, Security security) {
        this.security = security;
        this.clusterId = clusterId;
        this.core = core;
        this.self = self;
    }

    /** Returns the other members of the group. */
    public List<MasterAddress> others() {
        Leadership here = core.leadership();
        return here.masters().stream()
                .filter(master -> !master.id().equals(here.self()))
                .toList();
    }

    /**
     * Returns each master's description of itself. A master that does not respond is reported as UNREACHABLE.
     * Masters that did not respond to the last survey get a short timeout.
     *
     * @param withHashes whether to add the state hashes. Hashing a large state is slow, so it is a second request. A
     *     master that is late with it is listed without a hash
     */
    public CompletableFuture<List<MasterInfo>> describeAll(boolean withHashes) {
        return describeAll(request().setHash(withHashes).build(), this::listTimeout);
    }

    private Duration listTimeout(MasterAddress master) {
        return links.isSilent(master.id()) ? SILENT_TIMEOUT : SURVEY_TIMEOUT;
    }

    /**
     * Like {@link #describeAll(boolean)}, but without hashes, and cached for up to a second so that many viewers add no
     * load.
     */
    public synchronized CompletableFuture<List<MasterInfo>> cachedSurvey() {
        Leadership here = core.leadership();
        String group = here.term() + " " + here.leader() + here.masters();
        if (!group.equals(cachedGroup)
                || (cachedSurvey.isDone() && System.nanoTime() - cachedAt > SURVEY_CACHE_TIME.toNanos())) {
            cachedAt = System.nanoTime();
            cachedGroup = group;
            cachedSurvey = describeAll(false);
        }
        return cachedSurvey;
    }

    /**
     * Like {@link #describeAll(boolean)}, but without hashes, and with the full timeout for every master.
     */
    public CompletableFuture<List<MasterInfo>> survey(boolean takesRefusals) {
        return describeAll(request().setTakesRefusals(takesRefusals).build(), master -> SURVEY_TIMEOUT);
    }

    /** Checks the Raft port of each other master. Concurrent callers share one check. The future never fails. */
    public synchronized CompletableFuture<List<PeerLink>> checkRaftPorts() {
        if (raftPorts.isDone()) {
            List<CompletableFuture<PeerLink>> checks = others().stream()
                    .map(master -> PortCheck.connect(master.raftAddress())
                            .thenApply(result -> PeerLink.newBuilder()
                                    .setMaster(master.id())
                                    .setReachability(result)
                                    .build()))
                    .toList();
            raftPorts = CompletableFuture.allOf(checks.toArray(CompletableFuture[]::new))
                    .thenApply(
                            done -> checks.stream().map(CompletableFuture::join).toList());
        }
        return raftPorts;
    }

    private DescribeRequest.Builder request() {
        return DescribeRequest.newBuilder().setHeader(header());
    }

    /** Describes this master, with the results of its latest calls to the others. */
    public MasterInfo describeSelf(DescribeRequest request) {
        List<String> members = others().stream().map(MasterAddress::id).toList();
        return self.apply(request).toBuilder()
                .addAllLinks(links.describe(members, System.nanoTime()))
                .build();
    }

    /** Returns whether {@code apiAddress} belongs to the current leader and calls to it are not timing out. */
    public boolean isResponsiveLeader(String apiAddress) {
        return core.leadership()
                .leader()
                .filter(leader -> leader.apiAddress().equals(apiAddress) && !links.isSilent(leader.id()))
                .isPresent();
    }

    private CompletableFuture<List<MasterInfo>> describeAll(
            DescribeRequest request, Function<MasterAddress, Duration> timeout) {
        Leadership here = core.leadership();
        Map<String, CompletableFuture<MasterInfo>> answers = new HashMap<>();
        for (MasterAddress master : here.masters()) {
            if (!master.id().equals(here.self())) {
                answers.put(
                        master.id(),
                        request.getHash()
                                ? probeWithDigest(master, timeout.apply(master))
                                : probe(master, request, timeout.apply(master)));
            }
        }
        // Continue off the network thread, because describing this master reads its disk and its state.
        return CompletableFuture.allOf(answers.values().toArray(CompletableFuture[]::new))
                .thenApplyAsync(done -> here.masters().stream()
                        .map(master -> Optional.ofNullable(answers.get(master.id()))
                                .map(CompletableFuture::join)
                                .orElseGet(() -> describeSelf(request)))
                        .toList());
    }

    private CompletableFuture<MasterInfo> probeWithDigest(MasterAddress master, Duration timeout) {
        return probe(master, request().build(), timeout)
                .thenCompose(brief -> brief.getAlive()
                        ? describe(master, request().setHash(true).build(), PROBE_TIMEOUT)
                                .handle((full, failure) -> failure == null && isFrom(master, full) ? full : brief)
                        : CompletableFuture.completedFuture(brief));
    }

    /** Asks a member to describe itself, and records whether it was reachable. The future never fails. */
    private CompletableFuture<MasterInfo> probe(MasterAddress master, DescribeRequest request, Duration timeout) {
        long started = System.nanoTime();
        long stampMillis = core.clocks().stampMillis();
        return describe(master, request, timeout).handle((answer, failure) -> {
            Reachability result = failure != null
                    ? PortCheck.classify(failure)
                    : isFrom(master, answer) ? Reachability.REACHED : Reachability.CONNECTION_FAILED;
            if (failure != null && Status.fromThrowable(failure).getCode() == Status.Code.UNAVAILABLE) {
                channel(master).enterIdle(); // The next call connects again instead of repeating this failure.
            }
            // A call that exceeds a short timeout does not show that the master is unreachable.
            if (result != Reachability.NO_ANSWER || timeout.equals(SURVEY_TIMEOUT)) {
                links.record(master.id(), result, started, System.nanoTime());
            }
            if (result == Reachability.REACHED) {
                core.clocks().heard("master/" + master.id(), answer.getClockMillis(), stampMillis);
                core.clocks()
                        .agreedDateMillis(core.leadership().masters())
                        .ifPresent(date -> security.credentials()
                                .ifPresent(own -> own.setClusterDate(Instant.ofEpochMilli(date))));
            }
            return result == Reachability.REACHED ? answer : unreachable(master);
        });
    }

    /** Returns a master's description of itself. The master need not be a member. */
    public CompletableFuture<MasterInfo> describe(MasterAddress master, Duration within) {
        return describe(master, request().build(), within);
    }

    private CompletableFuture<MasterInfo> describe(MasterAddress master, DescribeRequest request, Duration within) {

        channel(master)
                .resetConnectBackoff(); // Without the reset, a master that was down for long would seem down for two
        // more minutes. The root context is used because other callers may share this
        // response.
        return SingleResponse.of(
                answer -> Context.ROOT.run(() -> stub(master, within).describe(request, answer)));
    }

    /**
     * Returns whether the response came from the intended master. With containers, another master may have taken over
     * its IP address. In that case the next call resolves the name again.
     *
     * <p>Without this check, m2 would answer in place of a stopped m3 whose address it has, and m3 would be reported as
     * healthy.
     */
    private boolean isFrom(MasterAddress asked, MasterInfo answer) {
        if (answer.getId().equals(asked.id())) {
            return !answer.getJoining(); // An empty successor does not stand in for the master that it will replace.
        }
        channel(asked).enterIdle();
        return false;
    }

    private static MasterInfo unreachable(MasterAddress master) {
        return MasterInfo.newBuilder()
                .setId(master.id())
                .setRole("UNREACHABLE")
                .setApiAddress(master.apiAddress())
                .setRaftAddress(master.raftAddress())
                .setHttpAddress(master.httpAddress())
                .build();
    }

    /** Returns the {@code digests} that {@code master} does not store. */
    public CompletableFuture<List<String>> missingAt(
            MasterAddress master, List<String> digests, Optional<String> submitter) {
        FindMissingArtifactsRequest.Builder request =
                FindMissingArtifactsRequest.newBuilder().setHeader(header()).addAllDigests(digests);
        submitter.ifPresent(request::setSubmitter);
        Duration timeout = artifactsTimeout.current();
        long start = System.nanoTime();
        return SingleResponse.<FindMissingArtifactsResponse>of(
                        answer -> stub(master, timeout).findMissingArtifacts(request.build(), answer))
                .whenComplete((answer, failure) -> {
                    if (failure == null) {
                        artifactsTimeout.completed(Duration.ofNanos(System.nanoTime() - start));
                    } else if (Status.fromThrowable(failure).getCode() == Status.Code.DEADLINE_EXCEEDED) {
                        artifactsTimeout.expired(timeout);
                    }
                })
                .thenApply(FindMissingArtifactsResponse::getDigestsList);
    }

    /** Asks another master to delete unused artifacts. */
    public CompletableFuture<UploadsResponse> removeAt(MasterAddress master, RemoveUploadsRequest request) {
        return SingleResponse.of(answer -> stub(master, PROBE_TIMEOUT).removeArtifacts(request, answer));
    }

    /**
     * Returns a page of the samples in the metric history of {@code master} that are newer than {@code afterMillis}.
     */
    public CompletableFuture<SamplesResponse> samples(MasterAddress master, long afterMillis) {
        SamplesRequest request = SamplesRequest.newBuilder()
                .setHeader(header())
                .setAfterMillis(afterMillis)
                .build();
        return SingleResponse.of(answer -> stub(master, SAMPLES_TIMEOUT).getSamples(request, answer));
    }

    private PeerGrpc.PeerStub stub(MasterAddress master, Duration timeout) {
        return PeerGrpc.newStub(channel(master)).withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Returns a stub for sending an artifact to another master. */
    public PeerGrpc.PeerStub storing(MasterAddress master) {
        return PeerGrpc.newStub(channel(master)).withInterceptors(new StallTimeout(TRANSFER_STALL));
    }

    /** Returns a stub for fetching an artifact from another master. */
    public WorkerGrpc.WorkerBlockingStub fetching(MasterAddress master) {
        return WorkerGrpc.newBlockingStub(channel(master)).withInterceptors(new StallTimeout(TRANSFER_STALL));
    }

    /**
     * Opens a dedicated connection to the master at {@code address}, for relaying a worker's session. The caller closes
     * it.
     */
    public ManagedChannel newChannel(String address) {
        return Transport.open(
                NettyChannelBuilder.forTarget(HostPort.target(address))
                        .disableRetry()
                        .maxInboundMessageSize(Transport.MAX_LEADER_MESSAGE_BYTES),
                security);
    }

    public RequestHeader header() {
        return RequestHeader.newBuilder().setClusterId(clusterId).build();
    }

    private ManagedChannel channel(MasterAddress master) {
        return channels.computeIfAbsent(
                master.apiAddress(),
                address -> Transport.open(
                        NettyChannelBuilder.forTarget(HostPort.target(address)).idleTimeout(5, TimeUnit.MINUTES),
                        security));
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
    }
}
