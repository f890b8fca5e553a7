package dev.jangada.console.query;

import dev.jangada.common.DataSetNames;
import dev.jangada.console.view.LogView;
import dev.jangada.console.view.StepsView;
import dev.jangada.core.AttemptId;
import dev.jangada.core.JobId;
import dev.jangada.core.Limits;
import dev.jangada.core.WorkerId;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.plan.PlanOutline;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Step;
import dev.jangada.core.summary.SlowLine;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.codec.IdCodec;
import dev.jangada.master.codec.MalformedMessageException;
import dev.jangada.master.codec.SummaryCodec;
import dev.jangada.master.grpc.Authorization;
import dev.jangada.master.grpc.RequestGuard;
import dev.jangada.master.grpc.service.GrantCalls;
import dev.jangada.master.grpc.service.StateQueries;
import dev.jangada.master.grpc.service.WorkerQueries;
import dev.jangada.master.leader.LeaderSession;
import dev.jangada.master.text.Phrases;
import dev.jangada.protocol.CallTree;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.DataQuery;
import dev.jangada.protocol.v1.DataSetRef;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.GetJobRequest;
import dev.jangada.protocol.v1.GetProfileRequest;
import dev.jangada.protocol.v1.GetThreadDumpRequest;
import dev.jangada.protocol.v1.HotFunction;
import dev.jangada.protocol.v1.Inspection;
import dev.jangada.protocol.v1.InspectionAnswer;
import dev.jangada.protocol.v1.ListDataSetsRequest;
import dev.jangada.protocol.v1.ListDataSetsResponse;
import dev.jangada.protocol.v1.OutputTarget;
import dev.jangada.protocol.v1.PreviewDataSetRequest;
import dev.jangada.protocol.v1.PreviewResponse;
import dev.jangada.protocol.v1.ProfileFrame;
import dev.jangada.protocol.v1.ProfileQuery;
import dev.jangada.protocol.v1.ProfileResponse;
import dev.jangada.protocol.v1.ResponseHeader;
import dev.jangada.protocol.v1.StepNode;
import dev.jangada.protocol.v1.ThreadDumpResponse;
import dev.jangada.protocol.v1.UpcomingSteps;
import dev.jangada.security.Identity;
import dev.jangada.security.Role;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Serves the calls that look into workers: profiles, thread dumps and previews of data. Thread-safe. */
final class Inspections {
    private static final int MAX_FRAMES = 2_000;

    /** The limit for the frames of all workers together, which is about 4 MB. */
    private static final int MAX_RECEIVED_FRAMES = 40_000;

    private static final int MAX_WORKERS = 100;
    private static final int MAX_FUNCTIONS = 8;

    private final RequestGuard guard;
    private final StateQueries queries;
    private final WorkerQueries sessions;
    private final Supplier<String> warehouse;

    Inspections(RequestGuard guard, StateQueries queries, WorkerQueries sessions, Supplier<String> warehouse) {
        this.guard = guard;
        this.queries = queries;
        this.sessions = sessions;
        this.warehouse = warehouse;
    }

    /** The workers that may have a profile, those that ran tasks of the job, and those that joined again since. */
    private record ProfileSearch(
            Set<String> asked,
            Set<String> known,
            Set<String> rejoined,
            List<SlowLine> kept,
            long keptMillis,
            String incarnation,
            ResponseHeader header) {}

    CompletableFuture<ProfileResponse> profile(GetProfileRequest request) throws MalformedMessageException {
        JobId id = IdCodec.step(request.getJob()).job();
        Optional<Identity> caller = Authorization.caller();
        return queries.read(request.getHeader(), at -> search(at.ownJob(id, caller), request.getEntry() == 0, at))
                .thenCompose(search -> {
                    ProfileQuery.Builder query = ProfileQuery.newBuilder()
                            .setJob(id.value())
                            .setClusterIncarnation(search.incarnation())
                            .setEntry(request.getEntry())
                            .setMaxFrames(MAX_RECEIVED_FRAMES
                                    / Math.max(1, search.asked().size()));
                    return sessions.ask(search.asked(), Inspection.newBuilder().setProfile(query))
                            .thenApply(answers -> merge(search, answers));
                });
    }

    private static ProfileSearch search(Job job, boolean isWholeJob, StateQueries.ReadContext at) {
        Set<String> known = new TreeSet<>();
        Set<String> rejoined = new TreeSet<>();
        Map<String, Long> joinedMillis = new HashMap<>();
        at.state()
                .workers()
                .forEach(
                        worker -> joinedMillis.put(worker.id().value(), worker.isTrusted() ? worker.sinceMillis() : 0));
        job.summaries()
                .details()
                .forEach(step -> step.timeline().forEach(span -> {
                    known.add(span.worker());
                    if (joinedMillis.getOrDefault(span.worker(), 0L) > span.beganMillis()) {
                        rejoined.add(span.worker());
                    }
                }));
        known.remove("");
        Set<String> asked = Stream.concat(known.stream(), attachedWorkers(at))
                .distinct()
                .limit(MAX_WORKERS)
                .collect(Collectors.toSet());
        return new ProfileSearch(
                asked,
                known,
                rejoined,
                isWholeJob ? job.slowLines() : List.of(),
                new StepsView(job, at.nowMillis()).taskMillis(),
                job.incarnation(),
                at.header());
    }

    private static Stream<String> attachedWorkers(StateQueries.ReadContext at) {
        return at.state().workers().stream()
                .filter(worker -> worker.isTrusted() && at.soft().isAttached(worker.id()))
                .map(worker -> worker.id().value());
    }

    private static ProfileResponse merge(ProfileSearch search, Map<String, InspectionAnswer> answers) {
        CallTree tree = new CallTree();
        answers.values().forEach(answer -> tree.add(answer.getProfile()));
        ProfileResponse.Builder response =
                ProfileResponse.newBuilder().setHeader(search.header()).setProfile(tree.toProfile(MAX_FRAMES));
        List<String> silent = search.known().stream()
                .filter(worker ->
                        !answers.containsKey(worker) || search.rejoined().contains(worker))
                .toList();
        List<HotFunction> sampled = tree.hotFunctions(MAX_FUNCTIONS);
        if (search.kept().isEmpty() || (silent.isEmpty() && !sampled.isEmpty())) {
            response.addAllFunctions(sampled)
                    .setTaskMillis(response.getProfile().getFramesList().stream()
                            .filter(frame -> frame.getDepth() == 0)
                            .mapToLong(ProfileFrame::getMillis)
                            .sum());
        } else { // The masters' lines survive a restart, and include those of Python.
            response.setTaskMillis(search.keptMillis());
            search.kept()
                    .forEach(line ->
                            response.addFunctionsBuilder().setName(line.line()).setMillis(line.millis()));
        }
        if (!silent.isEmpty()) {
            response.addGaps("The samples of " + Phrases.and(silent)
                    + " may be missing, because a worker loses them when it stops.");
        }
        return response.build();
    }

    private record Target(AttemptId attempt, String worker, ResponseHeader header) {}

    CompletableFuture<ThreadDumpResponse> threads(GetThreadDumpRequest request) throws MalformedMessageException {
        JobId id = IdCodec.step(request.getJob()).job();
        if (!request.getAttempt().matches("[a-z0-9/-]{0,100}")) {
            throw new MalformedMessageException("name an attempt like map/3/0, or a task like map/3");
        }
        guard.leader(request.getHeader());
        Optional<Identity> caller = Authorization.caller();
        return queries.read(request.getHeader(), at -> target(at.ownJob(id, caller), request.getAttempt(), at))
                .thenCompose(target -> ask(
                                target.worker(), Inspection.newBuilder().setThreads(IdCodec.encode(target.attempt())))
                        .thenApply(answer -> ThreadDumpResponse.newBuilder()
                                .setHeader(target.header())
                                .setAttempt(target.attempt().toString())
                                .setWorker(target.worker())
                                .addAllThreads(answer.getThreadsList())
                                .build()));
    }

    /** Returns the oldest running attempt that matches. A name without a step refers to the current step. */
    private static Target target(Job job, String name, StateQueries.ReadContext at) {
        List<String> prefixes = Stream.of(
                        job.firstStep().id(), job.currentStep().id())
                .map(step -> LogView.prefix(step, name) + "/")
                .toList();
        return at.state().workers().stream()
                .flatMap(worker -> worker.live().stream())
                .filter(attempt -> attempt.task().id().job().equals(job.id()))
                .filter(attempt -> name.isEmpty() || prefixes.stream().anyMatch((attempt + "/")::startsWith))
                .min(Comparator.comparing((Attempt attempt) -> attempt.startedMillis() == 0)
                        .thenComparingLong(Attempt::assignedMillis))
                .map(attempt ->
                        new Target(attempt.id(), attempt.worker().worker().value(), at.header()))
                .orElseThrow(() -> Errors.exception(
                        ErrorCode.WRONG_STATE,
                        job + " has no running attempt" + (name.isEmpty() ? "" : " named " + name)
                                + ": for attempts that have ended, see the job's profile"));
    }

    CompletableFuture<PreviewResponse> output(GetJobRequest request) throws MalformedMessageException {
        JobId id = IdCodec.step(request.getJob()).job();
        LeaderSession leader = guard.leader(request.getHeader());
        Optional<Identity> caller = Authorization.caller();
        OutputTarget output = queries.readApplied(leader, at -> outputOf(at.ownJob(id, caller)));
        List<String> types =
                queries.readApplied(leader, at -> outputTypes(at.job(id).currentStep()));
        DataQuery.Builder query = output.hasDataSet()
                ? DataQuery.newBuilder().setDataSet(output.getDataSet().getTarget())
                : DataQuery.newBuilder().setPath(JobRequests.location(output));
        return ask(leader, query).thenApply(answer -> {
            PreviewResponse.Builder preview = answer.getPreview().toBuilder().setHeader(guard.header());
            return (preview.getJob().equals(id.value()) ? preview.addAllTypes(types) : preview).build();
        });
    }

    private static OutputTarget outputOf(Job job) {
        if (job.state() != JobState.SUCCEEDED || job.spec().output().isEmpty()) {
            throw Errors.exception(
                    ErrorCode.WRONG_STATE,
                    job
                            + (job.state() == JobState.SUCCEEDED
                                    ? " has no output"
                                    : " has no output, because it has not succeeded"));
        }
        return Codecs.OUTPUT.encode(job.spec().output().get());
    }

    private static List<String> outputTypes(Step lastStep) {
        PlanOutline outline = lastStep.plan().map(PlanSummary::outline).orElse(PlanOutline.NONE);
        return Stream.concat(
                        Stream.of(SummaryCodec.parse(outline.step(), StepNode.getDefaultInstance(), StepNode.parser())),
                        SummaryCodec.parse(
                                outline.upcoming(), UpcomingSteps.getDefaultInstance(), UpcomingSteps.parser())
                                .getStepsList()
                                .stream())
                .flatMap(step -> step.getOutputTypesList().stream())
                .toList();
    }

    CompletableFuture<ListDataSetsResponse> dataSets(ListDataSetsRequest request) {
        LeaderSession leader = guard.leader(request.getHeader());
        String location = warehouse.get();
        CompletableFuture<ListDataSetsResponse> found = location.isEmpty()
                ? CompletableFuture.completedFuture(ListDataSetsResponse.getDefaultInstance())
                : ask(leader, DataQuery.newBuilder().setWarehouse(location)).thenApply(InspectionAnswer::getDataSets);
        return found.thenApply(list -> list.toBuilder()
                .setHeader(guard.header())
                .setWarehouse(location)
                .build());
    }

    CompletableFuture<PreviewResponse> dataSet(PreviewDataSetRequest request) throws MalformedMessageException {
        LeaderSession leader = guard.leader(request.getHeader());
        if (!DataSetNames.isName(request.getName())) {
            throw new MalformedMessageException("that is not the name of a data set");
        } else if (warehouse.get().isEmpty()) {
            throw Errors.exception(
                    ErrorCode.WRONG_STATE, "the cluster has no warehouse: start the masters with --warehouse");
        }
        DataSetRef.Builder dataSet =
                DataSetRef.newBuilder().setWarehouse(warehouse.get()).setName(request.getName());
        return ask(leader, DataQuery.newBuilder().setDataSet(dataSet))
                .thenApply(answer -> answer.getPreview().toBuilder()
                        .setHeader(guard.header())
                        .build());
    }

    /** Asks any attached worker to read data on behalf of the caller. */
    private CompletableFuture<InspectionAnswer> ask(LeaderSession leader, DataQuery.Builder query) {
        Authorization.caller()
                .filter(user -> user.role() != Role.OPERATE)
                .ifPresent(user -> query.setPrincipal(user.principal()));
        GrantCalls.ofCaller(guard, warehouse.get()).ifPresent(query::setRights);
        List<String> workers = queries.readApplied(
                leader,
                at -> attachedWorkers(at)
                        .filter(id -> !query.hasRights() || at.soft().enforcesGrants(new WorkerId(id)))
                        .toList());
        if (workers.isEmpty()) {
            throw Errors.exception(ErrorCode.OVERLOADED, "only workers can read the storage, and none is attached");
        }
        return ask(
                workers.get(ThreadLocalRandom.current().nextInt(workers.size())),
                Inspection.newBuilder().setData(query));
    }

    private CompletableFuture<InspectionAnswer> ask(String worker, Inspection.Builder query) {
        return sessions.ask(Set.of(worker), query).thenApply(answers -> {
            InspectionAnswer answer = answers.get(worker);
            if (answer == null) {
                throw Errors.exception(ErrorCode.OVERLOADED, "worker " + worker + " did not answer");
            } else if (answer.hasError()) { // A job's code can forge it, so it must not redirect the client.
                ErrorCode code = answer.getError().getCode();
                throw Errors.exception(
                        code == ErrorCode.FORBIDDEN || code == ErrorCode.OVERLOADED ? code : ErrorCode.WRONG_STATE,
                        Limits.truncate(answer.getError().getMessage(), Limits.MESSAGE_LENGTH));
            }
            return answer;
        });
    }
}
