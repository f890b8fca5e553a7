package dev.jangada.master.grpc;

import dev.jangada.core.Generations;
import dev.jangada.master.leader.CurrentLeadership;
import dev.jangada.master.leader.LeaderSession;
import dev.jangada.master.replication.AppliedCore;
import dev.jangada.master.replication.Leadership;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.master.replication.ReplicatedCore;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.RefusalCounter;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.ErrorDetail;
import dev.jangada.protocol.v1.RequestHeader;
import dev.jangada.protocol.v1.ResponseHeader;
import io.grpc.StatusRuntimeException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that a request is for this cluster, that this master is the leader, and that the caller has not seen log
 * entries that the leader lacks. Thread-safe.
 */
public final class RequestGuard {
    private static final Logger LOG = LoggerFactory.getLogger(RequestGuard.class);
    private static final long DATA_LOSS_LOG_INTERVAL_NANOS = 10_000_000_000L;

    private final AtomicLong dataLossLoggedAt = new AtomicLong(System.nanoTime() - 2 * DATA_LOSS_LOG_INTERVAL_NANOS);
    private final RefusalCounter refusals;
    private final String clusterId;
    private final ReplicatedCore core;
    private final CurrentLeadership currentLeadership;

    public RequestGuard(
            String clusterId, ReplicatedCore core, CurrentLeadership currentLeadership, RefusalCounter refusals) {
        this.refusals = refusals;
        this.clusterId = clusterId;
        this.core = core;
        this.currentLeadership = currentLeadership;
    }

    /** Returns the counter of refused calls. */
    public RefusalCounter refusals() {
        return refusals;
    }

    public String clusterId() {
        return clusterId;
    }

    /** Returns this master's replicated core. */
    public ReplicatedCore core() {
        return core;
    }

    public CurrentLeadership currentLeadership() {
        return currentLeadership;
    }

    /** Returns the leader session. On a follower, throws an error that names the leader. */
    public LeaderSession leader(RequestHeader header) {
        checkCluster(header.getClusterId());
        LeaderSession session = currentLeadership.session().orElseThrow(() -> Errors.exception(notLeader()));
        // After a recovery, the first entry of the leader loop pauses the jobs. Until then they would seem to be
        // running.
        if (Generations.of(session.term()) > 0
                && !core.read(state -> state.incarnation().isCurrentIn(session.term()))) {
            throw Errors.exception(notLeader());
        }
        if (header.getSeenIndex() > 0) {
            checkSeen(header);
        }
        return session;
    }

    /** Throws if the caller belongs to another cluster. */
    public void checkCluster(String callers) {
        if (!callers.isEmpty() && !callers.equals(clusterId)) {
            throw Errors.exception(wrongCluster(callers));
        }
    }

    /**
     * Throws if the caller belongs to another cluster, or if this master is not a member. A successor may have the
     * address of the master that it replaces, so callers would otherwise take its empty state for that of the cluster.
     */
    public void checkMember(String callersCluster) {
        checkCluster(callersCluster);
        if (core.leadership().masters().isEmpty()) {
            throw Errors.exception(notLeader());
        }
    }

    public ErrorDetail wrongCluster(String callers) {
        return Errors.detail(
                ErrorCode.WRONG_CLUSTER,
                "this is a master of cluster " + clusterId + ", and the caller belongs to cluster " + callers
                        + ": configure the caller with the masters of its own cluster");
    }

    /** Throws if the caller has seen an acknowledged entry that is not in this leader's log. */
    public void checkSeen(RequestHeader header) {
        Optional<ErrorDetail> loss = dataLoss("the caller", header.getSeenTerm(), header.getSeenIndex());
        if (loss.isPresent()) {
            throw Errors.exception(loss.get());
        }
    }

    /**
     * Returns a data loss error if a caller has seen an acknowledged log entry that this leader does not have. A
     * different entry at the same index also counts as a loss. An entry that was purged from the log cannot be checked.
     *
     * <p>The masters cannot detect by themselves that all of them have lost the same entries:
     *
     * <ol>
     *   <li>A client submits a job and receives the id job-7.
     *   <li>All masters are restored from backups that end at job-6.
     *   <li>Another job gets the id job-7, and the client would take its result for its own.
     * </ol>
     *
     * @param who a description of the caller
     * @param term the entry's term, or 0 if it is unknown
     * @param index the entry's index, or 0 if the caller has seen none
     */
    public Optional<ErrorDetail> dataLoss(String who, long term, long index) {
        long applied = core.applied().index();
        boolean isBehind = Long.compareUnsigned(index, Math.max(0, applied)) > 0;
        OptionalLong here = isBehind || index == 0 || term == 0 ? OptionalLong.empty() : core.termAt(index);
        if (!isBehind && (here.isEmpty() || here.getAsLong() == term)) {
            return Optional.empty();
        }
        String what =
                who + " has seen log entry " + index + (term == 0 ? "" : " of term " + term) + " acknowledged, and "
                        + (isBehind
                                ? "the masters' log ends at entry " + applied
                                : "the masters hold a different entry, of term " + here.getAsLong())
                        + ": they have lost data, perhaps because masters were restarted with old disks";
        long now = System.nanoTime();
        long said = dataLossLoggedAt.get();
        if (now - said > DATA_LOSS_LOG_INTERVAL_NANOS && dataLossLoggedAt.compareAndSet(said, now)) {
            LOG.error("DATA LOSS: {}; see 'Data loss' in the operations documentation", what);
        }
        return Optional.of(Errors.detail(ErrorCode.DATA_LOSS, what));
    }

    /** Returns the error for a master that cannot serve: either another master is the leader, or no leader is ready. */
    public ErrorDetail notLeader() {
        Leadership here = core.leadership();
        if (here.masters().isEmpty()) {
            return Errors.detail(
                            ErrorCode.NOT_READY,
                            "master " + here.self()
                                    + " is not a member of the cluster: add it with 'jangada masters add' or"
                                    + " 'jangada masters replace'")
                    .toBuilder()
                    .setLeaderAddress(core.contact().orElse(""))
                    .build();
        }
        Optional<MasterAddress> leader = here.leader();
        if (leader.isPresent() && !leader.get().id().equals(here.self())) {
            return ErrorDetail.newBuilder()
                    .setCode(ErrorCode.NOT_LEADER)
                    .setMessage("master " + here.self() + " is not the leader; the leader is "
                            + leader.get().id() + " at " + leader.get().apiAddress())
                    .setLeaderId(leader.get().id())
                    .setLeaderAddress(leader.get().apiAddress())
                    .build();
        }
        return Errors.detail(
                ErrorCode.NOT_READY,
                leader.isPresent()
                        ? "master " + here.self() + " is the leader, but has not caught up yet: try again in a moment"
                        : "master " + here.self() + " knows of no leader: try again in a moment");
    }

    /** Returns the error for a request that this master began as the leader. The next leader may still commit it. */
    StatusRuntimeException notLeading() {
        return Errors.exception(notLeader().toBuilder().setOutcomeUnknown(true).build());
    }

    /**
     * Returns the header for a response from the current state. Read the state after this call, so that it is at least
     * as new.
     */
    public ResponseHeader header() {
        return header(clusterId, core, core.applied());
    }

    /** Returns the header for a response that reflects the entry at {@code index}. */
    public ResponseHeader header(long term, long index) {
        return header(clusterId, core, new AppliedCore.LogPosition(term, index));
    }

    /** Returns the header of a response that reflects the log up to {@code place}. */
    public static ResponseHeader header(String clusterId, ReplicatedCore core, AppliedCore.LogPosition place) {
        Leadership here = core.leadership();
        return ResponseHeader.newBuilder()
                .setClusterId(clusterId)
                .setMaster(here.self())
                .setTerm(place.term())
                .setIndex(Math.max(0, place.index()))
                .setLeaderId(here.leader().map(MasterAddress::id).orElse(""))
                .addAllMasterAddresses(here.masters().stream()
                        .map(MasterAddress::apiAddress)
                        .filter(address -> !address.isEmpty())
                        .toList())
                .build();
    }
}
