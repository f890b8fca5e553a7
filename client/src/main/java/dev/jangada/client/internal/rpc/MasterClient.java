package dev.jangada.client.internal.rpc;

import com.google.protobuf.Message;
import dev.jangada.client.InvalidJobException;
import dev.jangada.client.NoLeaderException;
import dev.jangada.client.RefusedException;
import dev.jangada.client.address.HostPort;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.data.Warehouse;
import dev.jangada.protocol.MessageHeaders;
import dev.jangada.protocol.v1.CancelJobRequest;
import dev.jangada.protocol.v1.ChangeMastersRequest;
import dev.jangada.protocol.v1.ChangeMastersResponse;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.ClientGrpc.ClientBlockingStub;
import dev.jangada.protocol.v1.DrainWorkerRequest;
import dev.jangada.protocol.v1.ExplainJobResponse;
import dev.jangada.protocol.v1.GetJobRequest;
import dev.jangada.protocol.v1.JobInfo;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.ListJobsRequest;
import dev.jangada.protocol.v1.ListMastersRequest;
import dev.jangada.protocol.v1.ListMastersResponse;
import dev.jangada.protocol.v1.ListWorkersRequest;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.NewMaster;
import dev.jangada.protocol.v1.RequestHeader;
import dev.jangada.protocol.v1.ResponseHeader;
import dev.jangada.protocol.v1.SubmitJobRequest;
import dev.jangada.protocol.v1.TransferLeadershipRequest;
import dev.jangada.protocol.v1.WorkerInfo;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The calls of the client service, each addressed to whoever leads. A call looks for the leader until its patience is
 * over, then throws {@link dev.jangada.client.NoLeaderException}; a refusal is thrown at once. Thread-safe.
 */
public final class MasterClient implements AutoCloseable {
    /** How long one master may take to answer before another is asked: a paused process still accepts connections. */
    static final Duration ONE_ANSWER = Duration.ofSeconds(4);

    private static final int UPLOAD_ROUNDS = 3;

    private final MasterChannels channels;
    private final ClusterView view;
    private final MasterAddresses masters;
    private final Duration timeout;

    /**
     * Connects to nobody yet.
     *
     * @param masters where to begin
     * @param timeout how long each call looks for a leader
     */
    public MasterClient(MasterAddresses masters, Duration timeout) {
        this.masters = masters;
        this.channels = new MasterChannels(masters.security());
        this.timeout = timeout;
        this.view = new ClusterView(masters, UUID.randomUUID().toString());
    }

    /** Where this client was told to begin. */
    public MasterAddresses masters() {
        return masters;
    }

    /**
     * Submits a job, and brings the artifacts that the masters do not have. Repeating it with the same token submits once.
     *
     * @param artifacts the bytes of the request's artifacts by digest
     * @return the job's id
     */
    public String submit(String token, JobRequest job, Map<String, byte[]> artifacts) {
        for (int round = 1; ; round++) {
            ArtifactUpload.uploadMissing(channels, view, artifacts, timeout);
            try {
                return call(
                                (stub, header) -> stub.submitJob(SubmitJobRequest.newBuilder()
                                        .setHeader(header)
                                        .setToken(token)
                                        .setJob(job)
                                        .build()),
                                response -> response.getHeader())
                        .getJob();
            } catch (RefusedException e) {
                // Artifacts that no job needs are collected, perhaps just before this job needed them.
                if (e.reason() != RefusedException.Reason.MISSING_ARTIFACT || round == UPLOAD_ROUNDS) {
                    throw e;
                }
            }
        }
    }

    /** One job. */
    public JobInfo job(String job) {
        return call((stub, header) -> stub.getJob(getJob(header, job)), response -> response.getHeader())
                .getJob();
    }

    /** The newest jobs first; a limit of 0 means all. */
    public List<JobInfo> jobs(int limit) {
        List<JobInfo> jobs = new ArrayList<>();
        String before = "";
        while (limit == 0 || jobs.size() < limit) {
            ListJobsRequest.Builder next = ListJobsRequest.newBuilder()
                    .setLimit(limit == 0 ? 0 : limit - jobs.size())
                    .setBefore(before);
            List<JobInfo> page = call(
                            (stub, header) ->
                                    stub.listJobs(next.clone().setHeader(header).build()),
                            response -> response.getHeader())
                    .getJobsList();
            // A master of the version before knows no pages, and sends the same again.
            if (page.isEmpty()
                    || (!jobs.isEmpty()
                            && page.get(0).getId().equals(jobs.get(0).getId()))) {
                return jobs;
            }
            jobs.addAll(page);
            before = page.get(page.size() - 1).getId();
        }
        return jobs;
    }

    /** Any unary call at the leader; the header of {@code request} is filled in. */
    public <Q extends Message, A extends Message> A ask(MethodDescriptor<Q, A> method, Q request) {
        return call(unary(method, request), MessageHeaders::of);
    }

    /**
     * A call that only reads. If nobody leads, the master that knows most answers, and the header says that this is stale.
     *
     * @throws NoLeaderException if no master answers at all
     */
    public <Q extends Message, A extends Message> A query(MethodDescriptor<Q, A> method, Q request) {
        try {
            return ask(method, request);
        } catch (NoLeaderException e) {
            LastKnown<A> known = lastKnown(unary(method, request), MessageHeaders::of);
            // A slow start looks like a missing leader, and only a leader's refusal is final.
            boolean mayBeLed = known.answer()
                    .map(answer -> !MessageHeaders.of(answer).getLeaderId().isEmpty())
                    .orElse(known.isRefused());
            try {
                return mayBeLed ? ask(method, request) : known.answer().orElseThrow(() -> e);
            } catch (NoLeaderException again) {
                return known.answer().orElseThrow(() -> again);
            }
        }
    }

    /**
     * Makes one call to one master, whether it leads or not, and does not retry.
     *
     * @throws StatusRuntimeException if the call fails, is refused or times out
     */
    public <Q extends Message, A> A askOnce(
            HostPort master, MethodDescriptor<Q, A> method, Q request, Duration timeout) {
        return ClientCalls.blockingUnaryCall(
                channels.to(master),
                method,
                CallOptions.DEFAULT.withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS),
                MessageHeaders.with(
                        request, view.header().toBuilder().setAnyMaster(true).build()));
    }

    private static <Q extends Message, A> Call<A> unary(MethodDescriptor<Q, A> method, Q request) {
        return (stub, header) -> ClientCalls.blockingUnaryCall(
                stub.getChannel(), method, stub.getCallOptions(), MessageHeaders.with(request, header));
    }

    /** The latest of what the masters know that answer, and whether one of them said no. */
    private record LastKnown<T>(Optional<T> answer, boolean isRefused) {}

    private <T> LastKnown<T> lastKnown(Call<T> call, Function<T, ResponseHeader> headerOf) {
        RequestHeader header = view.header().toBuilder().setAnyMaster(true).build();
        List<T> answers = new ArrayList<>();
        boolean isRefused = false;
        for (HostPort master : view.masters()) {
            try {
                answers.add(call.on(
                        ClientGrpc.newBlockingStub(channels.to(master))
                                .withDeadlineAfter(ONE_ANSWER.toMillis(), TimeUnit.MILLISECONDS),
                        header));
                if (!headerOf.apply(answers.get(answers.size() - 1))
                        .getLeaderId()
                        .isEmpty()) {
                    view.recordLeader(master); // The next search starts here, not at a master that is silent.
                }
            } catch (StatusRuntimeException e) {
                // It does not run, or has not heard of the job yet: another may know.
                isRefused |= CallFailure.of(e).refusal().isPresent();
            }
        }
        Comparator<T> byAge =
                Comparator.comparingLong(answer -> headerOf.apply(answer).getAsOfMillis());
        return new LastKnown<>(answers.stream().max(byAge), isRefused);
    }

    /** Asks for a cancel; the answer is the job as it is then. */
    public JobInfo cancel(String job, String reason) {
        return cancel(job, reason, false);
    }

    /** The same; with {@code force}, which only operators may use, the job ends at once and is not cleaned up. */
    public JobInfo cancel(String job, String reason, boolean force) {
        return call(
                        (stub, header) -> stub.cancelJob(CancelJobRequest.newBuilder()
                                .setHeader(header)
                                .setJob(job)
                                .setReason(reason)
                                .setForce(force)
                                .build()),
                        response -> response.getHeader())
                .getJob();
    }

    /** What happened to a job and why. */
    public ExplainJobResponse explain(String job) {
        return call((stub, header) -> stub.explainJob(getJob(header, job)), response -> response.getHeader());
    }

    /** All workers. */
    public List<WorkerInfo> workers() {
        return call(
                        (stub, header) -> stub.listWorkers(ListWorkersRequest.newBuilder()
                                .setHeader(header)
                                .build()),
                        response -> response.getHeader())
                .getWorkersList();
    }

    /** Takes no more work to a worker, and lets it go once it is idle. */
    public List<WorkerInfo> drain(String worker) {
        return call(
                        (stub, header) -> stub.drainWorker(DrainWorkerRequest.newBuilder()
                                .setHeader(header)
                                .setWorker(worker)
                                .build()),
                        response -> response.getHeader())
                .getWorkersList();
    }

    /** The masters as the first one sees them that answers; needs no leader. */
    public ListMastersResponse masterList() {
        LeaderSearch search = new LeaderSearch(view, timeout);
        while (true) {
            try {
                return stub(search.target(), search)
                        .listMasters(ListMastersRequest.newBuilder()
                                .setHeader(view.header())
                                .build());
            } catch (StatusRuntimeException e) {
                search.failed(CallFailure.of(e));
            }
        }
    }

    /** Hands leadership to another master; any other if {@code to} is empty. Returns the new leader's id. */
    public String transferLeadership(String to) {
        LeaderSearch search = new LeaderSearch(view, timeout);
        while (true) {
            try {
                return stub(search.target(), search)
                        .transferLeadership(TransferLeadershipRequest.newBuilder()
                                .setHeader(view.header())
                                .setTo(to)
                                .build())
                        .getLeaderId();
            } catch (StatusRuntimeException e) {
                search.failed(CallFailure.of(e));
            }
        }
    }

    /** Begins to add a master to the cluster, or says how far that is; to be asked again until it is done. */
    public ChangeMastersResponse addMaster(NewMaster master) {
        return change(ChangeMastersRequest.newBuilder().setAdd(master));
    }

    /** Begins to remove a master from the cluster, or says how far that is; to be asked again until it is done. */
    public ChangeMastersResponse removeMaster(String id) {
        return change(ChangeMastersRequest.newBuilder().setRemove(id));
    }

    private ChangeMastersResponse change(ChangeMastersRequest.Builder change) {
        return call(
                (stub, header) ->
                        stub.changeMasters(change.clone().setHeader(header).build()),
                response -> response.getHeader());
    }

    /** Follows a job until it ends, and returns it as it ended. */
    public JobInfo watch(String job, JobWatch.Options terms) {
        return new JobWatch(channels, view, job, terms).follow();
    }

    private <T> T call(Call<T> call, Function<T, ResponseHeader> headerOf) {
        LeaderSearch search = new LeaderSearch(view, timeout);
        while (true) {
            HostPort master = search.target();
            try {
                T answer = call.on(stub(master, search), view.header());
                view.recordLeader(master);
                view.learn(master, headerOf.apply(answer));
                return answer;
            } catch (StatusRuntimeException e) {
                search.failed(CallFailure.of(e));
            }
        }
    }

    private ClientBlockingStub stub(HostPort master, LeaderSearch search) {
        long millis = Math.min(ONE_ANSWER.toMillis(), search.remaining().toMillis());
        return ClientGrpc.newBlockingStub(channels.to(master)).withDeadlineAfter(millis, TimeUnit.MILLISECONDS);
    }

    private static GetJobRequest getJob(RequestHeader header, String job) {
        return GetJobRequest.newBuilder()
                .setHeader(header)
                .setJob(job)
                .setZone(ZoneId.systemDefault().getId())
                .build();
    }

    /** Ends all connections; a call under way fails. */
    @Override
    public void close() {
        channels.close();
    }

    /** One try at a call. */
    @FunctionalInterface
    private interface Call<T> {
        T on(ClientBlockingStub stub, RequestHeader header);
    }

    /**
     * The home of named data sets that the masters were started with.
     *
     * @throws InvalidJobException when they have none, or not all the same
     */
    public Warehouse warehouse() {
        List<String> homes = masterList().getMastersList().stream()
                .map(MasterInfo::getHome)
                .filter(home -> !home.isEmpty())
                .distinct()
                .toList();
        if (homes.size() != 1) {
            throw new InvalidJobException(
                    InvalidJobException.Fault.REQUEST,
                    (homes.isEmpty()
                                    ? "this cluster has no home for named data sets"
                                    : "the masters have different homes, " + String.join(" and ", homes))
                            + ": name a place that all workers reach with --home or " + Warehouse.VARIABLE
                            + ", here or for all masters",
                    null);
        }
        return Warehouse.at(homes.get(0));
    }
}
