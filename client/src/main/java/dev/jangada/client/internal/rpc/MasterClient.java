package dev.jangada.client.internal.rpc;

import com.google.protobuf.Message;
import dev.jangada.api.Priority;
import dev.jangada.client.InterruptedCallException;
import dev.jangada.client.InvalidJobException;
import dev.jangada.client.NoLeaderException;
import dev.jangada.client.RefusedException;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.common.ShellWords;
import dev.jangada.data.Warehouse;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.HostPort;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.MessageHeaders;
import dev.jangada.protocol.StallTimeout;
import dev.jangada.protocol.v1.ArtifactChunk;
import dev.jangada.protocol.v1.CancelJobRequest;
import dev.jangada.protocol.v1.ChangeMastersRequest;
import dev.jangada.protocol.v1.ChangeMastersResponse;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.DownloadBackupRequest;
import dev.jangada.protocol.v1.DrainWorkerRequest;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.ExplainJobResponse;
import dev.jangada.protocol.v1.FindJobRequest;
import dev.jangada.protocol.v1.FindJobResponse;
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
import dev.jangada.protocol.v1.RerunJobRequest;
import dev.jangada.protocol.v1.ResumeChanges;
import dev.jangada.protocol.v1.ResumeJobRequest;
import dev.jangada.protocol.v1.SetJobPriorityRequest;
import dev.jangada.protocol.v1.SubmitJobRequest;
import dev.jangada.protocol.v1.SubmitJobResponse;
import dev.jangada.protocol.v1.TransferLeadershipRequest;
import dev.jangada.protocol.v1.WorkerInfo;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the calls of the client gRPC service and routes each to the leader. Thread-safe.
 *
 * <p>A call looks for the leader until one of its {@link ClientTimeouts} expires, and then throws
 * {@link NoLeaderException}. A refusal is thrown immediately as {@link RefusedException}.
 */
public final class MasterClient implements AutoCloseable {
    /** The elections that one transfer of leadership may cause. Each of them interrupts the scheduling. */
    private static final int MAX_ELECTIONS = 3;

    private static final int UPLOAD_ROUNDS = 3;

    /** A query accepts a stale answer after this time without a leader. It is longer than an election takes. */
    private static final Duration STALE_WITHOUT_LEADER = Duration.ofSeconds(4);

    /** A query accepts a stale answer after it has waited this long for a slow leader. */
    private static final Duration STALE_WITH_LEADER = Duration.ofMinutes(1);

    private final MasterChannels channels;
    private final ClusterView view;
    private final MasterAddresses masters;
    private final ClientTimeouts timeouts;
    private final Consumer<String> notices;
    private final boolean ownsChannels;

    /**
     * Creates a client without connecting.
     *
     * @param masters the masters to try first
     * @param notices receives messages for the user while a call is slow
     */
    public MasterClient(MasterAddresses masters, ClientTimeouts timeouts, Consumer<String> notices) {
        this(masters, timeouts, notices, null);
    }

    private MasterClient(
            MasterAddresses masters, ClientTimeouts timeouts, Consumer<String> notices, @Nullable MasterClient owner) {
        this.masters = masters;
        this.ownsChannels = owner == null;
        this.channels = owner == null ? new MasterChannels(masters.security()) : owner.channels;
        this.timeouts = timeouts;
        this.notices = notices;
        this.view = owner == null ? new ClusterView(masters, UUID.randomUUID().toString()) : owner.view;
    }

    /** Creates a client that has one timeout for all cases, and reports no delays. */
    public MasterClient(MasterAddresses masters, Duration timeout) {
        this(masters, ClientTimeouts.of(timeout), notice -> {});
    }

    /** Returns a client that uses the connections of this one, and leaves them open when it is closed. */
    public MasterClient share(Optional<ClientTimeouts> otherTimeouts, Consumer<String> otherNotices) {
        return new MasterClient(masters, otherTimeouts.orElse(timeouts), otherNotices, this);
    }

    /** Returns the addresses that this client was created with. */
    public MasterAddresses masters() {
        return masters;
    }

    /** Submits the first job of a token. */
    public String submit(String token, JobRequest job, Map<String, byte[]> artifacts) {
        return submit(token, 0, job, artifacts);
    }

    /**
     * Uploads any missing artifacts and submits a job. Repeating the call with the same token and retry does not create
     * a second job.
     *
     * @param retry the number of earlier jobs of the token that this job replaces
     * @param artifacts the content of the request's artifacts, by digest
     * @return the job's id
     */
    public String submit(String token, int retry, JobRequest job, Map<String, byte[]> artifacts) {
        SubmitJobRequest request = SubmitJobRequest.newBuilder()
                .setToken(token)
                .setRetry(retry)
                .setJob(job)
                .build();
        for (int round = 1; ; round++) {
            try {
                upload(artifacts);
                return accepted(change(ClientGrpc.getSubmitJobMethod(), request, mayBeAccepted(token), token));
            } catch (RefusedException e) {
                // The masters may have garbage-collected an artifact between the upload and the submission.
                if (e.reason() != RefusedException.Reason.MISSING_ARTIFACT || round == UPLOAD_ROUNDS) {
                    throw e;
                }
            } catch (NoLeaderException e) {
                // An earlier round may have had a try whose answer was lost.
                throw round == 1 || e.isOutcomeUnknown() ? e : new NoLeaderException(e, mayBeAccepted(token), token);
            }
        }
    }

    /** Submits a job again, with the guarantees of {@link #submit}. Returns the id of the new job. */
    public String rerun(RerunJobRequest request) {
        return accepted(
                change(ClientGrpc.getRerunJobMethod(), request, mayBeAccepted(request.getToken()), request.getToken()));
    }

    private String accepted(SubmitJobResponse response) {
        if (!response.getDiscardedJob().isEmpty()) {
            notices.accept(response.getJob() + " replaces " + response.getDiscardedJob()
                    + ", which was held with the same output and can no longer be resumed");
        }
        return response.getJob();
    }

    /** Tells the user how to find out whether a submission has created a job. */
    public static String mayBeAccepted(String token) {
        return "The job may have been accepted, and may still run. To find out, submit it again with --token "
                + ShellWords.quote(token) + " (or that token in a program), which attaches to the job if it exists";
    }

    /** Returns the latest job that the caller has submitted with a token. The id is empty if there is none. */
    public FindJobResponse find(String token) {
        return ask(
                ClientGrpc.getFindJobMethod(),
                FindJobRequest.newBuilder().setToken(token).build());
    }

    private void upload(Map<String, byte[]> artifacts) {
        ArtifactUpload.uploadMissing(channels, view, artifacts, search(ClientGrpc.getUploadArtifactMethod()));
    }

    /** Returns the current state of a job. */
    public JobInfo job(String job) {
        return ask(ClientGrpc.getGetJobMethod(), getJob(job)).getJob();
    }

    /** Lists jobs, newest first. A limit of 0 means all jobs. */
    public List<JobInfo> jobs(int limit) {
        List<JobInfo> jobs = new ArrayList<>();
        String before = "";
        while (limit == 0 || jobs.size() < limit) {
            ListJobsRequest next = ListJobsRequest.newBuilder()
                    .setLimit(limit == 0 ? 0 : limit - jobs.size())
                    .setBefore(before)
                    .build();
            List<JobInfo> page = ask(ClientGrpc.getListJobsMethod(), next).getJobsList();
            if (page.isEmpty()) {
                return jobs;
            }
            jobs.addAll(page);
            before = page.get(page.size() - 1).getId();
        }
        return jobs;
    }

    /** Makes a read-only call to the leader, filling in the header of {@code request}. */
    public <Q extends Message, A extends Message> A ask(MethodDescriptor<Q, A> method, Q request) {
        return call(search(method), method, request, Optional::empty);
    }

    /**
     * Makes an idempotent call that changes the cluster.
     *
     * @param check the command that shows whether the change has happened
     */
    public <Q extends Message, A extends Message> A change(MethodDescriptor<Q, A> method, Q request, String check) {
        return change(
                method,
                request,
                "The request may have taken effect, or may still do so. To find out, run jangada " + check,
                null);
    }

    /**
     * A failure is reported as an unknown outcome if any try may have reached a leader. Otherwise:
     *
     * <ol>
     *   <li>The leader appends a submission to its log, and its disk hangs.
     *   <li>The client gives up, and its scheduler concludes that there is no job.
     *   <li>The disk recovers, and the job runs beside the scheduler's second submission.
     * </ol>
     */
    private <Q extends Message, A extends Message> A change(
            MethodDescriptor<Q, A> method, Q request, String advice, @Nullable String token) {
        LeaderSearch search = search(method);
        try {
            return call(search, method, request, Optional::empty);
        } catch (NoLeaderException | RefusedException e) {
            boolean isDecided = e instanceof RefusedException refusal
                    && refusal.reason() != RefusedException.Reason.OVERLOADED
                    && refusal.reason() != RefusedException.Reason.INTERNAL;
            throw search.mayHaveTakenEffect() && !isDecided ? new NoLeaderException(e, advice, token) : e;
        }
    }

    /**
     * Makes a read-only call. Without a leader, it returns the most recent response of any master, marked as stale in
     * its header.
     *
     * @throws NoLeaderException if no master responds
     */
    public <Q extends Message, A extends Message> A query(MethodDescriptor<Q, A> method, Q request) {
        // A monitor must report a stopped cluster soon, even if that cluster has served it before.
        LeaderSearch search = search(method, timeouts);
        try {
            return call(
                    search,
                    method,
                    request,
                    () -> Optional.of(search.elapsed())
                            .filter(elapsed -> elapsed.compareTo(STALE_WITHOUT_LEADER) >= 0)
                            .flatMap(elapsed -> lastKnown(search, method, request))
                            .filter(answer ->
                                    MessageHeaders.of(answer).getLeaderId().isEmpty()
                                            || search.isLeaderUnreachable()
                                            || search.elapsed().compareTo(STALE_WITH_LEADER) >= 0));
        } catch (NoLeaderException e) {
            return lastKnown(search, method, request).orElseThrow(() -> e);
        }
    }

    /**
     * Makes one call to one master, whether it leads or not, and does not retry.
     *
     * @param timeout the limit in running time
     * @throws StatusRuntimeException if the call fails, is refused or times out
     */
    public <Q extends Message, A> A askOnce(
            HostPort master, MethodDescriptor<Q, A> method, Q request, Duration timeout) {
        Q toAny = MessageHeaders.with(
                request, view.header().toBuilder().setAnyMaster(true).build());
        try (PendingCall<A> call = new PendingCall<>(() -> MasterChannels.call(channels.to(master), method, toAny))) {
            new RunningClock(System::nanoTime).await(timeout, call::awaitEnd);
            return call.answer()
                    .orElseThrow(() -> call.error()
                            .map(error ->
                                    Status.fromThrowable(error).asRuntimeException(Status.trailersFromThrowable(error)))
                            .orElseGet(Status.DEADLINE_EXCEEDED::asRuntimeException));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedCallException("the master " + master);
        }
    }

    /** Returns the most recent answer of the masters that respond. */
    private <Q extends Message, A extends Message> Optional<A> lastKnown(
            LeaderSearch search, MethodDescriptor<Q, A> method, Q request) {
        List<A> answers = new ArrayList<>();
        for (HostPort master : search.responsive()) {
            try {
                answers.add(askOnce(master, method, request, LeaderSearch.RESPONSE_TIMEOUT));
            } catch (StatusRuntimeException e) {
                // This master is down or does not know the job yet. Only the leader's refusal is final.
            }
        }
        return answers.stream()
                .max(Comparator.comparingLong(
                        answer -> MessageHeaders.of(answer).getAsOfMillis()));
    }

    /** Requests the cancellation of a job and returns its new state. */
    public JobInfo cancel(String job, String reason) {
        return cancel(job, reason, false);
    }

    /** Requests a cancellation. With {@code force}, which is for operators only, the job ends without cleanup. */
    public JobInfo cancel(String job, String reason, boolean force) {
        CancelJobRequest request = CancelJobRequest.newBuilder()
                .setJob(job)
                .setReason(reason)
                .setForce(force)
                .build();
        return change(ClientGrpc.getCancelJobMethod(), request, "jobs status " + job)
                .getJob();
    }

    /** Returns the history and analysis of a job. */
    public ExplainJobResponse explain(String job) {
        return ask(ClientGrpc.getExplainJobMethod(), getJob(job));
    }

    /** Lists all workers. */
    public List<WorkerInfo> workers() {
        return ask(ClientGrpc.getListWorkersMethod(), ListWorkersRequest.getDefaultInstance())
                .getWorkersList();
    }

    /** Stops assigning tasks to a worker, which leaves once it is no longer needed. */
    public List<WorkerInfo> drain(String worker) {
        DrainWorkerRequest request =
                DrainWorkerRequest.newBuilder().setWorker(worker).build();
        return change(ClientGrpc.getDrainWorkerMethod(), request, "workers list")
                .getWorkersList();
    }

    /** Lists the masters, as reported by the first one that responds. Works without a leader. */
    public ListMastersResponse masterList() {
        return masterList(false);
    }

    /** Lists the masters. With {@code withHashes}, each of them hashes its state, which is expensive. */
    public ListMastersResponse masterList(boolean withHashes) {
        ListMastersRequest request = ListMastersRequest.newBuilder()
                .setHeader(view.header())
                .setHashes(withHashes)
                .build();
        return search(ClientGrpc.getListMastersMethod())
                .run(
                        master -> MasterChannels.call(channels.to(master), ClientGrpc.getListMastersMethod(), request),
                        LeaderSearch.MAX_SILENCE,
                        Optional::empty);
    }

    /**
     * Transfers leadership to {@code to}, or to any other master if it is empty. Returns the new leader's id.
     *
     * <p>A transfer is an election, which its target loses if it is slower than another master's election timeout. That
     * happens on a busy host to a master that has just started. The request then goes to the winner.
     */
    public String transferLeadership(String to) {
        TransferLeadershipRequest request =
                TransferLeadershipRequest.newBuilder().setTo(to).build();
        for (int elections = 1; ; elections++) {
            try {
                return change(ClientGrpc.getTransferLeadershipMethod(), request, "masters list")
                        .getLeaderId();
            } catch (RefusedException e) {
                boolean hasLost = Errors.detailOf(e)
                        .filter(detail -> detail.getCode() == ErrorCode.NOT_ELECTED)
                        .isPresent();
                if (!hasLost || elections == MAX_ELECTIONS) {
                    throw e;
                }
            }
        }
    }

    /**
     * Starts adding a master, or reports the progress. Repeat the call until the response says that it is done.
     *
     * @param replaces a master to remove first if it has the id or an address of the new one, or empty
     */
    public ChangeMastersResponse addMaster(NewMaster master, String replaces) {
        return change(ChangeMastersRequest.newBuilder().setAdd(master).setReplaces(replaces));
    }

    /** Starts removing a master, or reports the progress. Repeat the call until the response says that it is done. */
    public ChangeMastersResponse removeMaster(String id) {
        return change(ChangeMastersRequest.newBuilder().setRemove(id));
    }

    private ChangeMastersResponse change(ChangeMastersRequest.Builder change) {
        return change(ClientGrpc.getChangeMastersMethod(), change.build(), "masters list");
    }

    /** Follows a job until it ends or is held, and returns that state. */
    public JobInfo watch(String job, JobWatch.Options options) {
        return watch(job, options, info -> info.getState() == JobPhase.HELD);
    }

    /** Follows a job until it ends or a condition holds, and returns that state. */
    public JobInfo watch(String job, JobWatch.Options options, Predicate<JobInfo> isAwaited) {
        return new JobWatch(channels, view, timeouts, job, options, isAwaited).follow();
    }

    /** Pauses a job and returns its new state. */
    public JobInfo pause(String job) {
        return change(
                        ClientGrpc.getPauseJobMethod(),
                        PauseJobRequest.newBuilder().setJob(job).build(),
                        "jobs status " + job)
                .getJob();
    }

    /** Changes the priority of a job and returns its new state. */
    public JobInfo setPriority(String job, Priority priority) {
        SetJobPriorityRequest.Builder request =
                SetJobPriorityRequest.newBuilder().setJob(job).setPriority(JobRequests.encode(priority));
        return change(ClientGrpc.getSetJobPriorityMethod(), request.build(), "jobs status " + job)
                .getJob();
    }

    /** Uploads any missing artifacts and requests that a job resume. The answer appears in the job's state. */
    public void resume(String job, ResumeChanges changes, Map<String, byte[]> artifacts) {
        upload(artifacts);
        change(
                ClientGrpc.getResumeJobMethod(),
                ResumeJobRequest.newBuilder().setJob(job).setChanges(changes).build(),
                "jobs status " + job);
    }

    /**
     * Writes a part of a backup to {@code out}. It waits for a leader, but does not continue with the next one.
     *
     * @param artifact the digest of an artifact, or an empty string for a snapshot of the state
     * @throws IOException if the download or {@code out} fails
     */
    public void downloadBackup(String artifact, OutputStream out) throws IOException {
        LeaderSearch search = search(ClientGrpc.getDownloadBackupMethod());
        var unused = call(
                search, ClientGrpc.getListWorkersMethod(), ListWorkersRequest.getDefaultInstance(), Optional::empty);
        DownloadBackupRequest request = DownloadBackupRequest.newBuilder()
                .setHeader(view.header())
                .setArtifact(artifact)
                .build();
        try {
            Iterator<ArtifactChunk> chunks = ClientGrpc.newBlockingStub(channels.to(search.target()))
                    .withInterceptors(new StallTimeout(timeouts.total()))
                    .downloadBackup(request);
            while (chunks.hasNext()) {
                chunks.next().getBytes().writeTo(out);
            }
        } catch (StatusRuntimeException e) {
            CallFailure failure = CallFailure.of(e);
            if (failure.refusal().isPresent()) {
                throw failure.refusal().get();
            }
            throw new IOException(search.target() + ": " + failure.text(), e);
        }
    }

    private LeaderSearch search(MethodDescriptor<?, ?> method) {
        return search(method, view.isKnown() ? timeouts.forKnownCluster() : timeouts);
    }

    private LeaderSearch search(MethodDescriptor<?, ?> method, ClientTimeouts limits) {
        return new LeaderSearch(
                view, limits, String.valueOf(method.getBareMethodName()), notices, new RunningClock(System::nanoTime));
    }

    private <Q extends Message, A extends Message> A call(
            LeaderSearch search, MethodDescriptor<Q, A> method, Q request, Supplier<Optional<A>> fallback) {
        return search.run(
                master -> MasterChannels.call(channels.to(master), method, MessageHeaders.with(request, view.header()))
                        .thenApply(answer -> {
                            view.recordLeader(master);
                            view.learn(master, MessageHeaders.of(answer));
                            return answer;
                        }),
                LeaderSearch.MAX_SILENCE,
                fallback);
    }

    private static GetJobRequest getJob(String job) {
        return GetJobRequest.newBuilder()
                .setJob(job)
                .setZone(ZoneId.systemDefault().getId())
                .build();
    }

    /** Closes all connections. Calls in progress fail. */
    @Override
    public void close() {
        if (ownsChannels) {
            channels.close();
        }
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
                                    ? "this cluster has no warehouse for named data sets and for loads of a database"
                                    : "the masters have different warehouses, " + String.join(" and ", locations))
                            + ": specify a location that all workers can reach with --warehouse or "
                            + Warehouse.VARIABLE
                            + ", for this command or for all masters",
                    null);
        }
        return Warehouse.at(locations.get(0));
    }
}
