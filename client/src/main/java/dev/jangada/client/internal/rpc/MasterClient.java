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
import dev.jangada.protocol.v1.JobPhase;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.ListJobsRequest;
import dev.jangada.protocol.v1.ListMastersRequest;
import dev.jangada.protocol.v1.ListMastersResponse;
import dev.jangada.protocol.v1.ListWorkersRequest;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.NewMaster;
import dev.jangada.protocol.v1.PauseJobRequest;
import dev.jangada.protocol.v1.RequestHeader;
import dev.jangada.protocol.v1.ResponseHeader;
import dev.jangada.protocol.v1.ResumeChanges;
import dev.jangada.protocol.v1.ResumeJobRequest;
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
import java.util.function.Predicate;

/**
 * Makes the calls of the client gRPC service and routes each to the leader. Thread-safe.
 *
 * <p>A call looks for the leader until the timeout and then throws {@link NoLeaderException}. A refusal is thrown
 * immediately as {@link RefusedException}.
 */
public final class MasterClient implements AutoCloseable {
    /** How long to wait for one master before trying another. A paused process still accepts connections. */
    static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(4);

    private static final int UPLOAD_ROUNDS = 3;

    private final MasterChannels channels;
    private final ClusterView view;
    private final MasterAddresses masters;
    private final Duration timeout;

    /**
     * Creates a client without connecting.
     *
     * @param masters the masters to try first
     * @param timeout how long each call looks for a leader
     */
    public MasterClient(MasterAddresses masters, Duration timeout) {
        this.masters = masters;
        this.channels = new MasterChannels(masters.security());
        this.timeout = timeout;
        this.view = new ClusterView(masters, UUID.randomUUID().toString());
    }

    /** Returns the addresses that this client was created with. */
    public MasterAddresses masters() {
        return masters;
    }

    /**
     * Uploads any missing artifacts and submits a job. Repeating the call with the same token does not create a second
     * job.
     *
     * @param artifacts the content of the request's artifacts, by digest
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
                // The masters may have garbage-collected an artifact between the upload and the submission.
                if (e.reason() != RefusedException.Reason.MISSING_ARTIFACT || round == UPLOAD_ROUNDS) {
                    throw e;
                }
            }
        }
    }

    /** Returns the current state of a job. */
    public JobInfo job(String job) {
        return call((stub, header) -> stub.getJob(getJob(header, job)), response -> response.getHeader())
                .getJob();
    }

    /** Lists jobs, newest first. A limit of 0 means all jobs. */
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
            if (page.isEmpty()) {
                return jobs;
            }
            jobs.addAll(page);
            before = page.get(page.size() - 1).getId();
        }
        return jobs;
    }

    /** Makes a unary call to the leader, filling in the header of {@code request}. */
    public <Q extends Message, A extends Message> A ask(MethodDescriptor<Q, A> method, Q request) {
        return call(unary(method, request), MessageHeaders::of);
    }

    /**
     * Makes a read-only call. Without a leader, it returns the most recent response of any master, marked as stale in
     * its header.
     *
     * @throws NoLeaderException if no master responds
     */
    public <Q extends Message, A extends Message> A query(MethodDescriptor<Q, A> method, Q request) {
        try {
            return ask(method, request);
        } catch (NoLeaderException e) {
            LastKnown<A> known = lastKnown(unary(method, request), MessageHeaders::of);
            // A slow start can look like a missing leader, and only the leader's refusal is final.
            boolean mayHaveLeader = known.answer()
                    .map(answer -> !MessageHeaders.of(answer).getLeaderId().isEmpty())
                    .orElse(known.isRefused());
            try {
                return mayHaveLeader ? ask(method, request) : known.answer().orElseThrow(() -> e);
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

    /** The most recent response of any master, and whether any master refused the call. */
    private record LastKnown<T>(Optional<T> answer, boolean isRefused) {}

    private <T> LastKnown<T> lastKnown(Call<T> call, Function<T, ResponseHeader> headerOf) {
        RequestHeader header = view.header().toBuilder().setAnyMaster(true).build();
        List<T> answers = new ArrayList<>();
        boolean isRefused = false;
        for (HostPort master : view.masters()) {
            try {
                answers.add(call.on(
                        ClientGrpc.newBlockingStub(channels.to(master))
                                .withDeadlineAfter(RESPONSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS),
                        header));
                if (!headerOf.apply(answers.get(answers.size() - 1))
                        .getLeaderId()
                        .isEmpty()) {
                    view.recordLeader(master); // Start the next search at this master instead of an unresponsive one.
                }
            } catch (StatusRuntimeException e) {
                // This master is down or does not know the job yet. Another one may.
                isRefused |= CallFailure.of(e).refusal().isPresent();
            }
        }
        Comparator<T> byAge =
                Comparator.comparingLong(answer -> headerOf.apply(answer).getAsOfMillis());
        return new LastKnown<>(answers.stream().max(byAge), isRefused);
    }

    /** Requests the cancellation of a job and returns its new state. */
    public JobInfo cancel(String job, String reason) {
        return cancel(job, reason, false);
    }

    /** Requests a cancellation. With {@code force}, which is for operators only, the job ends without cleanup. */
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

    /** Returns the history and analysis of a job. */
    public ExplainJobResponse explain(String job) {
        return call((stub, header) -> stub.explainJob(getJob(header, job)), response -> response.getHeader());
    }

    /** Lists all workers. */
    public List<WorkerInfo> workers() {
        return call(
                        (stub, header) -> stub.listWorkers(ListWorkersRequest.newBuilder()
                                .setHeader(header)
                                .build()),
                        response -> response.getHeader())
                .getWorkersList();
    }

    /** Stops assigning tasks to a worker, which leaves once it is no longer needed. */
    public List<WorkerInfo> drain(String worker) {
        return call(
                        (stub, header) -> stub.drainWorker(DrainWorkerRequest.newBuilder()
                                .setHeader(header)
                                .setWorker(worker)
                                .build()),
                        response -> response.getHeader())
                .getWorkersList();
    }

    /** Lists the masters, as reported by the first one that responds. Works without a leader. */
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

    /** Transfers leadership to {@code to}, or to any other master if it is empty. Returns the new leader's id. */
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

    /** Starts adding a master, or reports the progress. Repeat the call until the response says that it is done. */
    public ChangeMastersResponse addMaster(NewMaster master) {
        return change(ChangeMastersRequest.newBuilder().setAdd(master));
    }

    /** Starts removing a master, or reports the progress. Repeat the call until the response says that it is done. */
    public ChangeMastersResponse removeMaster(String id) {
        return change(ChangeMastersRequest.newBuilder().setRemove(id));
    }

    private ChangeMastersResponse change(ChangeMastersRequest.Builder change) {
        return call(
                (stub, header) ->
                        stub.changeMasters(change.clone().setHeader(header).build()),
                response -> response.getHeader());
    }

    /** Follows a job until it ends or is held, and returns that state. */
    public JobInfo watch(String job, JobWatch.Options options) {
        return watch(job, options, info -> info.getState() == JobPhase.HELD);
    }

    /** Follows a job until it ends or a condition holds, and returns that state. */
    public JobInfo watch(String job, JobWatch.Options options, Predicate<JobInfo> isAwaited) {
        return new JobWatch(channels, view, job, options, isAwaited).follow();
    }

    /** Pauses a job and returns its new state. */
    public JobInfo pause(String job) {
        return ask(
                        ClientGrpc.getPauseJobMethod(),
                        PauseJobRequest.newBuilder().setJob(job).build())
                .getJob();
    }

    /** Uploads any missing artifacts and requests that a job resume. The answer appears in the job's state. */
    public void resume(String job, ResumeChanges changes, Map<String, byte[]> artifacts) {
        ArtifactUpload.uploadMissing(channels, view, artifacts, timeout);
        ask(
                ClientGrpc.getResumeJobMethod(),
                ResumeJobRequest.newBuilder().setJob(job).setChanges(changes).build());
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
        long millis = Math.min(RESPONSE_TIMEOUT.toMillis(), search.remaining().toMillis());
        return ClientGrpc.newBlockingStub(channels.to(master)).withDeadlineAfter(millis, TimeUnit.MILLISECONDS);
    }

    private static GetJobRequest getJob(RequestHeader header, String job) {
        return GetJobRequest.newBuilder()
                .setHeader(header)
                .setJob(job)
                .setZone(ZoneId.systemDefault().getId())
                .build();
    }

    /** Closes all connections. Calls in progress fail. */
    @Override
    public void close() {
        channels.close();
    }

    /** One attempt of a call. */
    @FunctionalInterface
    private interface Call<T> {
        T on(ClientBlockingStub stub, RequestHeader header);
    }

    /**
     * Returns the warehouse that the masters are configured with.
     *
     * @throws InvalidJobException if they have none, or disagree
     */
    public Warehouse warehouse() {
        List<String> locations = masterList().getMastersList().stream()
                .map(MasterInfo::getWarehouse)
                .filter(location -> !location.isEmpty())
                .distinct()
                .toList();
        if (locations.size() != 1) {
            throw new InvalidJobException(
                    InvalidJobException.Fault.REQUEST,
                    (locations.isEmpty()
                                    ? "this cluster has no warehouse for named data sets"
                                    : "the masters have different warehouses, " + String.join(" and ", locations))
                            + ": specify a location that all workers can reach with --warehouse or "
                            + Warehouse.VARIABLE
                            + ", for this command or for all masters",
                    null);
        }
        return Warehouse.at(locations.get(0));
    }
}
