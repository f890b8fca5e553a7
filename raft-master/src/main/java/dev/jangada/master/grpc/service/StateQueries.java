package dev.jangada.master.grpc.service;

import dev.jangada.core.JobId;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.master.codec.IdCodec;
import dev.jangada.master.codec.MalformedMessageException;
import dev.jangada.master.grpc.Authorization;
import dev.jangada.master.grpc.RequestGuard;
import dev.jangada.master.grpc.peer.PeerCalls;
import dev.jangada.master.leader.LeaderSession;
import dev.jangada.master.leader.SoftState;
import dev.jangada.master.replication.LogClock;
import dev.jangada.master.view.FailoverView;
import dev.jangada.master.view.JobView;
import dev.jangada.master.view.WorkerView;
import dev.jangada.protocol.v1.GetJobRequest;
import dev.jangada.protocol.v1.JobPhase;
import dev.jangada.protocol.v1.JobResponse;
import dev.jangada.protocol.v1.ListJobsRequest;
import dev.jangada.protocol.v1.ListJobsResponse;
import dev.jangada.protocol.v1.ListMastersRequest;
import dev.jangada.protocol.v1.ListMastersResponse;
import dev.jangada.protocol.v1.ListWorkersRequest;
import dev.jangada.protocol.v1.ListWorkersResponse;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.PeerLink;
import dev.jangada.protocol.v1.RequestHeader;
import dev.jangada.protocol.v1.ResponseHeader;
import dev.jangada.security.Identity;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads the state for the client service, and lists jobs, workers and masters. Reads on the leader are linearizable. If
 * the caller allows it, any master responds from its local state and marks the response as stale. Thread-safe.
 */
public final class StateQueries {
    private final RequestGuard guard;
    private final PeerCalls peers;

    public StateQueries(RequestGuard guard, PeerCalls peers) {
        this.guard = guard;
        this.peers = peers;
    }

    /** The state and response header for one read. It must not be retained after the read. */
    public record ReadContext(ClusterState state, SoftState soft, ResponseHeader header) {
        /** Returns the current log time. */
        public long nowMillis() {
            return soft.nowMillis(state);
        }

        public Job job(JobId id) {
            return state.job(id).orElseThrow(() -> ClientService.unknown(id, state));
        }

        /** Returns a job, or throws unless the caller submitted it or is an operator. */
        public Job ownJob(JobId id, Optional<Identity> caller) {
            Authorization.requireOwner(caller, job(id));
            return job(id);
        }

        JobResponse jobResponse(JobId id) {
            return JobResponse.newBuilder()
                    .setHeader(header)
                    .setJob(JobView.details(job(id), state, soft))
                    .build();
        }

        ListWorkersResponse workers() {
            return ListWorkersResponse.newBuilder()
                    .setHeader(header)
                    .addAllWorkers(WorkerView.all(state, soft, LogClock.monotonicMillis(), nowMillis()))
                    .build();
        }
    }

    CompletableFuture<JobResponse> job(GetJobRequest request) throws MalformedMessageException {
        JobId id = IdCodec.job(request.getJob());
        return read(request.getHeader(), at -> at.jobResponse(id));
    }

    CompletableFuture<ListJobsResponse> jobs(ListJobsRequest request) throws MalformedMessageException {
        checkOneOf(
                request.getState(),
                "state",
                Stream.concat(Stream.of("LIVE"), EnumSet.range(JobPhase.SUBMITTED, JobPhase.RESUMING).stream()));
        if (!request.getBefore().matches("|job-[0-9]{1,18}")) {
            throw new MalformedMessageException("'before' must be a job id, such as job-17");
        }
        return read(
                request.getHeader(),
                at -> JobView.newest(at.state, at.soft, request)
                        .setHeader(at.header)
                        .build());
    }

    CompletableFuture<ListWorkersResponse> workers(ListWorkersRequest request) {
        return read(request.getHeader(), ReadContext::workers);
    }

    CompletableFuture<ListMastersResponse> masters(ListMastersRequest request) {
        guard.checkMember(request.getHeader().getClusterId());
        if (request.getCheckPorts()) {
            return peers.survey(false).thenCombine(peers.checkRaftPorts(), this::masterList);
        }
        return peers.describeAll(request.getHashes()).thenApply(masters -> masterList(masters, List.of()));
    }

    private ListMastersResponse masterList(List<MasterInfo> masters, List<PeerLink> raftLinks) {
        ListMastersResponse.Builder response = ListMastersResponse.newBuilder()
                .setHeader(guard.header())
                .addAllMasters(masters)
                .addAllRaftLinks(raftLinks);
        guard.core().read(FailoverView::last).ifPresent(response::setLastFailover);
        return response.build();
    }

    /** Refuses an unknown filter value, because an empty result would be misleading. */
    public static void checkOneOf(String given, String what, Stream<?> known) throws MalformedMessageException {
        List<String> names = known.map(Object::toString).toList();
        if (!given.isEmpty() && names.stream().noneMatch(given::equalsIgnoreCase)) {
            throw new MalformedMessageException(
                    "there is no such " + what + ": name one of " + String.join(", ", names));
        }
    }

    /** Passes the state to {@code reader}: after a read barrier, or at once if the header accepts any master. */
    public <T> CompletableFuture<T> read(RequestHeader header, Function<ReadContext, T> reader) {
        if (header.getAnyMaster()) {
            guard.checkMember(header.getClusterId());
            ResponseHeader.Builder stale = guard.header().toBuilder().setStale(true);
            return CompletableFuture.completedFuture(guard.core()
                    .read(state -> reader.apply(new ReadContext(
                            state,
                            SoftState.none(),
                            stale.setAsOfMillis(state.timeMillis()).build()))));
        }
        LeaderSession leader = guard.leader(header);
        return guard.core().readPoint().thenApply(index -> {
            guard.checkSeen(header);
            return readApplied(leader, reader);
        });
    }

    /** Reads the leader's applied state without a read barrier, for example after a command of the same call. */
    public <T> T readApplied(LeaderSession leader, Function<ReadContext, T> reader) {
        ResponseHeader header = guard.header();
        return guard.core().read(state -> reader.apply(new ReadContext(state, leader.soft(), header)));
    }
}
