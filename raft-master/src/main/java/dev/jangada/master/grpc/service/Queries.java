package dev.jangada.master.grpc.service;

import dev.jangada.api.internal.JobId;
import dev.jangada.core.Limits;
import dev.jangada.core.command.EventKind;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.value.Step;
import dev.jangada.master.codec.IdCodec;
import dev.jangada.master.codec.MalformedMessageException;
import dev.jangada.master.codec.SummaryCodec;
import dev.jangada.master.grpc.Authorization;
import dev.jangada.master.grpc.RequestGuard;
import dev.jangada.master.grpc.peer.PeerCalls;
import dev.jangada.master.leader.LeaderContext;
import dev.jangada.master.leader.LeaderSession;
import dev.jangada.master.leader.SoftState;
import dev.jangada.master.monitor.MetricHistory;
import dev.jangada.master.view.AttemptsView;
import dev.jangada.master.view.EventsView;
import dev.jangada.master.view.FailoverView;
import dev.jangada.master.view.GraphView;
import dev.jangada.master.view.JobView;
import dev.jangada.master.view.JobWithSteps;
import dev.jangada.master.view.LogView;
import dev.jangada.master.view.StepsView;
import dev.jangada.master.view.UsageView;
import dev.jangada.master.view.WorkerView;
import dev.jangada.master.view.diagnosis.ClusterDiagnosis;
import dev.jangada.master.view.diagnosis.Skew;
import dev.jangada.master.view.explain.JobExplanation;
import dev.jangada.protocol.v1.CallerResponse;
import dev.jangada.protocol.v1.ExplainJobResponse;
import dev.jangada.protocol.v1.GetCallerRequest;
import dev.jangada.protocol.v1.GetJobLogsRequest;
import dev.jangada.protocol.v1.GetJobLogsResponse;
import dev.jangada.protocol.v1.GetJobRequest;
import dev.jangada.protocol.v1.GetMetricHistoryRequest;
import dev.jangada.protocol.v1.GetStatusRequest;
import dev.jangada.protocol.v1.GetStepRequest;
import dev.jangada.protocol.v1.GetUsageRequest;
import dev.jangada.protocol.v1.JobGraphResponse;
import dev.jangada.protocol.v1.JobPhase;
import dev.jangada.protocol.v1.JobResponse;
import dev.jangada.protocol.v1.ListAttemptsRequest;
import dev.jangada.protocol.v1.ListAttemptsResponse;
import dev.jangada.protocol.v1.ListEventsRequest;
import dev.jangada.protocol.v1.ListEventsResponse;
import dev.jangada.protocol.v1.ListJobsRequest;
import dev.jangada.protocol.v1.ListJobsResponse;
import dev.jangada.protocol.v1.ListMastersRequest;
import dev.jangada.protocol.v1.ListMastersResponse;
import dev.jangada.protocol.v1.ListStepsResponse;
import dev.jangada.protocol.v1.ListWorkersRequest;
import dev.jangada.protocol.v1.ListWorkersResponse;
import dev.jangada.protocol.v1.LogAnswer;
import dev.jangada.protocol.v1.LogQuery;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.MetricHistoryResponse;
import dev.jangada.protocol.v1.PeerLink;
import dev.jangada.protocol.v1.RequestHeader;
import dev.jangada.protocol.v1.ResponseHeader;
import dev.jangada.protocol.v1.StatusResponse;
import dev.jangada.protocol.v1.StepResponse;
import dev.jangada.protocol.v1.UsageResponse;
import dev.jangada.security.Access;
import dev.jangada.security.Identity;
import dev.jangada.security.Role;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Serves the read-only calls of the client service. Reads on the leader are linearizable. If the caller allows it, any
 * master responds from its local state and marks the response as stale. Thread-safe.
 */
final class Queries {
    private static final long DEFAULT_HISTORY_MILLIS = 15 * 60_000;
    private static final int MAX_MARKERS = 100;

    private final RequestGuard guard;
    private final PeerCalls peers;
    private final WorkerQueries logs;
    private final MetricHistory history;

    Queries(RequestGuard guard, PeerCalls peers, WorkerQueries logs, MetricHistory history) {
        this.history = history;
        this.guard = guard;
        this.peers = peers;
        this.logs = logs;
    }

    /** The state and response header for one read. It must not be retained after the read. */
    record ReadContext(ClusterState state, SoftState soft, ResponseHeader header) {
        long nowMillis() {
            return Math.max(state.timeMillis(), System.currentTimeMillis());
        }

        Job job(JobId id) {
            return state.job(id).orElseThrow(() -> ClientService.unknown(id));
        }

        Job ownJob(JobId id, Optional<Identity> caller) {
            Authorization.requireOwner(caller, job(id));
            return job(id);
        }

        StepsView steps(JobId id) {
            return new StepsView(JobWithSteps.of(job(id), state), nowMillis());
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
                    .addAllWorkers(WorkerView.all(state, soft, LeaderContext.monotonicMillis(), nowMillis()))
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

    CompletableFuture<ExplainJobResponse> explanation(GetJobRequest request) throws MalformedMessageException {
        JobId id = IdCodec.job(request.getJob());
        return read(
                request.getHeader(),
                at -> JobExplanation.of(at.job(id), at.state, at.soft, zone(request.getZone()), at.nowMillis())
                        .setHeader(at.header)
                        .build());
    }

    private static ZoneId zone(String name) {
        try {
            return name.isEmpty() ? ZoneOffset.UTC : ZoneId.of(name);
        } catch (DateTimeException e) {
            return ZoneOffset.UTC; // this JVM does not know the caller's time zone
        }
    }

    CompletableFuture<ListAttemptsResponse> attempts(ListAttemptsRequest request) throws MalformedMessageException {
        JobId id = IdCodec.job(request.getJob());
        if (!request.getPage().matches("[0-9]{0,18}")) {
            throw new MalformedMessageException("there is no such page: use the 'next' value of the previous response");
        }
        long from = Long.parseLong("0" + request.getPage());
        return read(
                request.getHeader(),
                at -> AttemptsView.page(at.job(id), at.state, from, request.getSinceMillis())
                        .setHeader(at.header)
                        .build());
    }

    CompletableFuture<JobGraphResponse> graph(GetJobRequest request) throws MalformedMessageException {
        JobId id = Step.first(IdCodec.job(request.getJob()));
        return read(
                request.getHeader(),
                at -> GraphView.of(at.job(id), at.state, at.soft, at.nowMillis())
                        .setHeader(at.header)
                        .build());
    }

    CompletableFuture<ListStepsResponse> steps(GetJobRequest request) throws MalformedMessageException {
        JobId id = Step.first(IdCodec.job(request.getJob()));
        return read(
                request.getHeader(),
                at -> at.steps(id).list().setHeader(at.header).build());
    }

    CompletableFuture<StepResponse> step(GetStepRequest request) throws MalformedMessageException {
        JobId id = Step.first(IdCodec.job(request.getJob()));
        return read(request.getHeader(), at -> {
            StepResponse.Builder step = StepResponse.newBuilder().setHeader(at.header);
            at.steps(id)
                    .details(request.getStep())
                    .ifPresent(details ->
                            step.setDetails(SummaryCodec.encode(details)).addAllFindings(Skew.findings(id, details)));
            return step.build();
        });
    }

    CompletableFuture<MetricHistoryResponse> metrics(GetMetricHistoryRequest request) throws MalformedMessageException {
        checkTimes(request.getFromMillis(), request.getToMillis());
        if (!request.getSubject().matches("|(worker|master)(/.+)?")) {
            throw new MalformedMessageException(
                    "the subject must be empty, worker, master, or a name such as worker/w1");
        }
        long now = System.currentTimeMillis();
        long to = request.getToMillis() == 0 ? now : Math.max(0, Math.min(now, request.getToMillis()));
        long from = request.getFromMillis() == 0
                ? Math.max(0, to - DEFAULT_HISTORY_MILLIS)
                : Math.min(to, request.getFromMillis());
        return read(
                        request.getHeader(),
                        at -> MetricHistoryResponse.newBuilder()
                                .setHeader(at.header)
                                .addAllMarkers(EventsView.markers(at.state, from, to, MAX_MARKERS))
                                .build())
                .thenApplyAsync(markers -> history.series(request.getSubject(), from, to)
                        .mergeFrom(markers)
                        .build());
    }

    CallerResponse caller(GetCallerRequest request) {
        guard.checkCluster(request.getHeader().getClusterId());
        Optional<Identity> caller = Authorization.caller();
        Role role = caller.map(Identity::role).orElse(Role.OPERATE);
        CallerResponse.Builder response = CallerResponse.newBuilder()
                .setHeader(guard.header())
                .setName(caller.map(Identity::name).orElse(""))
                .setRole(role.word());
        Access.table().forEach((call, roles) -> {
            if (call.startsWith("Client/") && roles.contains(role)) {
                response.addCalls(call.substring("Client/".length()));
            }
        });
        return response.build();
    }

    private record LogSearch(Set<String> holders, long jobAgeMillis, SoftState soft, ResponseHeader header) {}

    CompletableFuture<GetJobLogsResponse> logs(GetJobLogsRequest request) throws MalformedMessageException {
        JobId id = IdCodec.job(request.getJob());
        if (!request.getAttempt().matches("[a-z0-9/-]{0,100}")) {
            throw new MalformedMessageException("name an attempt like map/3/0, or all attempts of a task like map/3");
        }
        String prefix = LogView.prefix(id, request.getAttempt());
        Optional<Identity> caller = Authorization.caller();
        return read(
                        request.getHeader(),
                        at -> new LogSearch(
                                LogView.holders(at.ownJob(id, caller), at.state, at.soft, prefix),
                                at.nowMillis() - at.job(id).submittedMillis(),
                                at.soft,
                                at.header))
                .thenCompose(search -> logs.ask(
                                search.holders,
                                LogQuery.newBuilder()
                                        .setJob(id.value())
                                        .setPrefix(prefix)
                                        .setJobAgeMillis(search.jobAgeMillis))
                        .thenApply(answers -> found(id, prefix, search, answers)));
    }

    private GetJobLogsResponse found(JobId id, String prefix, LogSearch search, Map<String, LogAnswer> answers) {
        GetJobLogsResponse.Builder found = guard.core()
                .read(state -> LogView.of(
                        new ReadContext(state, search.soft, search.header).job(id),
                        state,
                        search.soft,
                        prefix,
                        answers));
        List<String> silent = search.holders.stream()
                .filter(worker -> !answers.containsKey(worker))
                .toList();
        if (!silent.isEmpty()) {
            found.addGaps("The logs on " + Limits.truncate(String.join(", ", silent), Limits.REASON_LENGTH)
                    + " could not be read: for attempts on those workers, only the"
                    + " tails that the masters keep are shown.");
        }
        return found.setHeader(search.header).build();
    }

    CompletableFuture<ListWorkersResponse> workers(ListWorkersRequest request) {
        return read(request.getHeader(), ReadContext::workers);
    }

    CompletableFuture<ListMastersResponse> masters(ListMastersRequest request) {
        guard.checkCluster(request.getHeader().getClusterId());
        if (request.getCheckPorts()) {
            return peers.survey(false).thenCombine(peers.checkRaftPorts(), this::masterList);
        }
        return (request.getBrief() ? peers.cachedSurvey() : peers.describeAll())
                .thenApply(masters -> masterList(masters, List.of()));
    }

    private ListMastersResponse masterList(List<MasterInfo> masters, List<PeerLink> raftLinks) {
        ListMastersResponse.Builder response = ListMastersResponse.newBuilder()
                .setHeader(guard.header())
                .addAllMasters(masters)
                .addAllRaftLinks(raftLinks);
        guard.core().read(FailoverView::last).ifPresent(response::setLastFailover);
        return response.build();
    }

    CompletableFuture<StatusResponse> status(GetStatusRequest request) {
        if (!request.getHeader().getAnyMaster()) {
            guard.leader(request.getHeader()); // fail before querying the other masters
        }
        List<String> reached = List.of(request.getReachedMasters().split(",", -1));
        return peers.cachedSurvey()
                .thenApply(masters -> masters.stream()
                        .map(master -> master.toBuilder()
                                .setAnswersCaller(!master.getAlive() && reached.contains(master.getId()))
                                .build())
                        .toList())
                .thenCompose(masters -> read(
                        request.getHeader(),
                        at -> ClusterDiagnosis.of(at.header, at.state, at.soft, masters, at.nowMillis())));
    }

    CompletableFuture<ListEventsResponse> events(ListEventsRequest request) throws MalformedMessageException {
        checkOneOf(request.getKind(), "kind of event", Stream.of(EventKind.values()));
        checkTimes(request.getFromMillis(), request.getToMillis());
        return read(
                request.getHeader(),
                at -> EventsView.page(at.state, request, at.nowMillis())
                        .setHeader(at.header)
                        .build());
    }

    CompletableFuture<UsageResponse> usage(GetUsageRequest request) throws MalformedMessageException {
        checkTimes(request.getFromMillis(), request.getToMillis());
        return read(
                request.getHeader(),
                at -> UsageView.of(at.state, request, at.nowMillis())
                        .setHeader(at.header)
                        .build());
    }

    /** Refuses an unknown filter value, because an empty result would be misleading. */
    private static void checkOneOf(String given, String what, Stream<?> known) throws MalformedMessageException {
        List<String> names = known.map(Object::toString).toList();
        if (!given.isEmpty() && names.stream().noneMatch(given::equalsIgnoreCase)) {
            throw new MalformedMessageException(
                    "there is no such " + what + ": name one of " + String.join(", ", names));
        }
    }

    private static void checkTimes(long from, long to) throws MalformedMessageException {
        if (from < 0 || (to != 0 && to < from)) {
            throw new MalformedMessageException("the time range ends before it starts: swap the two times");
        }
    }

    <T> CompletableFuture<T> read(RequestHeader header, Function<ReadContext, T> reader) {
        if (header.getAnyMaster()) {
            guard.checkCluster(header.getClusterId());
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
    <T> T readApplied(LeaderSession leader, Function<ReadContext, T> reader) {
        ResponseHeader header = guard.header();
        return guard.core().read(state -> reader.apply(new ReadContext(state, leader.soft(), header)));
    }
}
