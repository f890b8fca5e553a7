package dev.jangada.console.query;

import dev.jangada.console.monitor.MetricHistory;
import dev.jangada.console.view.AttemptsView;
import dev.jangada.console.view.EventsView;
import dev.jangada.console.view.GraphView;
import dev.jangada.console.view.LogView;
import dev.jangada.console.view.StepsView;
import dev.jangada.console.view.UsageView;
import dev.jangada.console.view.diagnosis.ClusterDiagnosis;
import dev.jangada.console.view.diagnosis.Skew;
import dev.jangada.console.view.explain.JobExplanation;
import dev.jangada.core.JobId;
import dev.jangada.core.Limits;
import dev.jangada.core.journal.EventKind;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.codec.IdCodec;
import dev.jangada.master.codec.MalformedMessageException;
import dev.jangada.master.grpc.Authorization;
import dev.jangada.master.grpc.RequestGuard;
import dev.jangada.master.grpc.peer.PeerCalls;
import dev.jangada.master.grpc.service.StateQueries;
import dev.jangada.master.grpc.service.StateQueries.ReadContext;
import dev.jangada.master.grpc.service.WorkerQueries;
import dev.jangada.master.leader.SoftState;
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
import dev.jangada.protocol.v1.ListAttemptsRequest;
import dev.jangada.protocol.v1.ListAttemptsResponse;
import dev.jangada.protocol.v1.ListEventsRequest;
import dev.jangada.protocol.v1.ListEventsResponse;
import dev.jangada.protocol.v1.ListStepsResponse;
import dev.jangada.protocol.v1.LogAnswer;
import dev.jangada.protocol.v1.LogQuery;
import dev.jangada.protocol.v1.MetricHistoryResponse;
import dev.jangada.protocol.v1.ResponseHeader;
import dev.jangada.protocol.v1.SamplesRequest;
import dev.jangada.protocol.v1.SamplesResponse;
import dev.jangada.protocol.v1.StatusResponse;
import dev.jangada.protocol.v1.StepResponse;
import dev.jangada.protocol.v1.UsageResponse;
import dev.jangada.security.Access;
import dev.jangada.security.Identity;
import dev.jangada.security.Role;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Serves the read-only calls that explain jobs and the cluster. Thread-safe. */
final class Queries {
    private static final long DEFAULT_HISTORY_MILLIS = 15 * 60_000;
    private static final int MAX_MARKERS = 100;

    private final RequestGuard guard;
    private final StateQueries reads;
    private final PeerCalls peers;
    private final WorkerQueries logs;
    private final MetricHistory history;

    Queries(RequestGuard guard, StateQueries reads, PeerCalls peers, WorkerQueries logs, MetricHistory history) {
        this.guard = guard;
        this.reads = reads;
        this.peers = peers;
        this.logs = logs;
        this.history = history;
    }

    CompletableFuture<ExplainJobResponse> explanation(GetJobRequest request) throws MalformedMessageException {
        JobId id = IdCodec.step(request.getJob()).job();
        return reads.read(
                request.getHeader(),
                at -> JobExplanation.of(at.job(id), at.state(), at.soft(), zone(request.getZone()), at.nowMillis())
                        .setHeader(at.header())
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
        JobId id = IdCodec.step(request.getJob()).job();
        if (!request.getPage().matches("[0-9]{0,18}")) {
            throw new MalformedMessageException("there is no such page: use the 'next' value of the previous response");
        }
        long from = Long.parseLong("0" + request.getPage());
        return reads.read(
                request.getHeader(),
                at -> AttemptsView.page(at.job(id), at.state(), from, logTime(request.getSinceMillis(), at))
                        .setHeader(at.header())
                        .build());
    }

    /** Returns the log time of a recent date, or 0 for the date 0. */
    private static long logTime(long dateMillis, ReadContext at) {
        return dateMillis == 0 ? 0 : dateMillis - at.state().dates().latest();
    }

    CompletableFuture<JobGraphResponse> graph(GetJobRequest request) throws MalformedMessageException {
        JobId id = IdCodec.step(request.getJob()).job();
        return reads.read(
                request.getHeader(),
                at -> GraphView.of(at.job(id), at.state(), at.soft(), at.nowMillis())
                        .setHeader(at.header())
                        .build());
    }

    CompletableFuture<ListStepsResponse> steps(GetJobRequest request) throws MalformedMessageException {
        JobId id = IdCodec.step(request.getJob()).job();
        return reads.read(
                request.getHeader(),
                at -> steps(at, id).list().setHeader(at.header()).build());
    }

    CompletableFuture<StepResponse> step(GetStepRequest request) throws MalformedMessageException {
        JobId id = IdCodec.step(request.getJob()).job();
        return reads.read(request.getHeader(), at -> {
            StepResponse.Builder step = StepResponse.newBuilder().setHeader(at.header());
            steps(at, id)
                    .details(request.getStep())
                    .ifPresent(details -> step.setDetails(Codecs.STEP_DETAILS.encode(details))
                            .addAllFindings(Skew.findings(id, details)));
            return step.build();
        });
    }

    private static StepsView steps(ReadContext at, JobId id) {
        return new StepsView(at.job(id), at.nowMillis());
    }

    CompletableFuture<SamplesResponse> samples(SamplesRequest request) {
        guard.checkCluster(request.getHeader().getClusterId());
        return CompletableFuture.completedFuture(history.after(request.getAfterMillis()));
    }

    CompletableFuture<MetricHistoryResponse> metrics(GetMetricHistoryRequest request) throws MalformedMessageException {
        checkTimes(request.getFromMillis(), request.getToMillis());
        if (!request.getSubject().matches("|(worker|master)(/.+)?")) {
            throw new MalformedMessageException(
                    "the subject must be empty, worker, master, or a name such as worker/w1");
        }
        long now = guard.core().dateMillis();
        long to = request.getToMillis() == 0 ? now : Math.max(0, Math.min(now, request.getToMillis()));
        long from = request.getFromMillis() == 0
                ? Math.max(0, to - DEFAULT_HISTORY_MILLIS)
                : Math.min(to, request.getFromMillis());
        return reads.read(
                        request.getHeader(),
                        at -> MetricHistoryResponse.newBuilder()
                                .setHeader(at.header())
                                .addAllMarkers(EventsView.markers(at.state(), from, to, MAX_MARKERS))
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

    private record LogSearch(Set<String> holders, String incarnation, SoftState soft, ResponseHeader header) {}

    CompletableFuture<GetJobLogsResponse> logs(GetJobLogsRequest request) throws MalformedMessageException {
        JobId id = IdCodec.step(request.getJob()).job();
        if (!request.getAttempt().matches("[a-z0-9/-]{0,100}")) {
            throw new MalformedMessageException("name an attempt like map/3/0, or all attempts of a task like map/3");
        }
        String prefix = LogView.prefix(IdCodec.step(request.getJob()), request.getAttempt());
        Optional<Identity> caller = Authorization.caller();
        return reads.read(
                        request.getHeader(),
                        at -> new LogSearch(
                                LogView.holders(at.ownJob(id, caller), at.state(), at.soft(), prefix),
                                at.job(id).incarnation(),
                                at.soft(),
                                at.header()))
                .thenCompose(search -> logs.ask(
                                search.holders,
                                LogQuery.newBuilder()
                                        .setJob(id.value())
                                        .setPrefix(prefix)
                                        .setClusterIncarnation(search.incarnation))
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
                .thenCompose(masters -> reads.read(
                        request.getHeader(),
                        at -> ClusterDiagnosis.of(at.header(), at.state(), at.soft(), masters, at.nowMillis())))
                .thenApply(status -> status.toBuilder()
                        .setNowMillis(guard.core().dateMillis())
                        .build());
    }

    CompletableFuture<ListEventsResponse> events(ListEventsRequest request) throws MalformedMessageException {
        StateQueries.checkOneOf(request.getKind(), "kind of event", Stream.of(EventKind.values()));
        checkTimes(request.getFromMillis(), request.getToMillis());
        return reads.read(
                request.getHeader(),
                at -> EventsView.page(at.state(), request, at.nowMillis())
                        .setHeader(at.header())
                        .build());
    }

    CompletableFuture<UsageResponse> usage(GetUsageRequest request) throws MalformedMessageException {
        checkTimes(request.getFromMillis(), request.getToMillis());
        return reads.read(
                request.getHeader(),
                at -> UsageView.of(at.state(), request, at.nowMillis())
                        .setHeader(at.header())
                        .build());
    }

    private static void checkTimes(long from, long to) throws MalformedMessageException {
        if (from < 0 || (to != 0 && to < from)) {
            throw new MalformedMessageException("the time range ends before it starts: swap the two times");
        }
    }
}
