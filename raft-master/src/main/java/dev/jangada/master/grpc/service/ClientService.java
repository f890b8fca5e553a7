package dev.jangada.master.grpc.service;

import dev.jangada.api.Priority;
import dev.jangada.common.Causes;
import dev.jangada.core.JobId;
import dev.jangada.core.StepId;
import dev.jangada.core.WorkerId;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Reply;
import dev.jangada.core.journal.Observation;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.spec.ResumeRequest;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.codec.IdCodec;
import dev.jangada.master.codec.MalformedMessageException;
import dev.jangada.master.codec.SpecCodec;
import dev.jangada.master.grpc.Authorization;
import dev.jangada.master.grpc.RequestGuard;
import dev.jangada.master.grpc.Responses;
import dev.jangada.master.grpc.peer.PeerCalls;
import dev.jangada.master.grpc.transfer.ArtifactTransfers;
import dev.jangada.master.leader.CommandResult;
import dev.jangada.master.leader.LeaderSession;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.master.replication.LogClock;
import dev.jangada.master.replication.NotElectedException;
import dev.jangada.master.view.JobView;
import dev.jangada.master.view.WorkerView;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.ArtifactChunk;
import dev.jangada.protocol.v1.CancelJobRequest;
import dev.jangada.protocol.v1.ChangeGrantRequest;
import dev.jangada.protocol.v1.ChangeMastersRequest;
import dev.jangada.protocol.v1.ChangeMastersResponse;
import dev.jangada.protocol.v1.CheckRerunResponse;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.DownloadBackupRequest;
import dev.jangada.protocol.v1.DrainWorkerRequest;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.ErrorDetail;
import dev.jangada.protocol.v1.FindJobRequest;
import dev.jangada.protocol.v1.FindJobResponse;
import dev.jangada.protocol.v1.FindMissingArtifactsRequest;
import dev.jangada.protocol.v1.FindMissingArtifactsResponse;
import dev.jangada.protocol.v1.GetJobRequest;
import dev.jangada.protocol.v1.GrantsResponse;
import dev.jangada.protocol.v1.JobPriority;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.JobResponse;
import dev.jangada.protocol.v1.ListGrantsRequest;
import dev.jangada.protocol.v1.ListJobsRequest;
import dev.jangada.protocol.v1.ListJobsResponse;
import dev.jangada.protocol.v1.ListMastersRequest;
import dev.jangada.protocol.v1.ListMastersResponse;
import dev.jangada.protocol.v1.ListUploadsRequest;
import dev.jangada.protocol.v1.ListWorkersRequest;
import dev.jangada.protocol.v1.ListWorkersResponse;
import dev.jangada.protocol.v1.NewMaster;
import dev.jangada.protocol.v1.PauseJobRequest;
import dev.jangada.protocol.v1.QueryStorageRequest;
import dev.jangada.protocol.v1.QueryStorageResponse;
import dev.jangada.protocol.v1.RemoveUploadsRequest;
import dev.jangada.protocol.v1.RerunJobRequest;
import dev.jangada.protocol.v1.ResumeJobRequest;
import dev.jangada.protocol.v1.RevokeRequest;
import dev.jangada.protocol.v1.RevokeResponse;
import dev.jangada.protocol.v1.SetJobPriorityRequest;
import dev.jangada.protocol.v1.SubmitJobRequest;
import dev.jangada.protocol.v1.SubmitJobResponse;
import dev.jangada.protocol.v1.TransferLeadershipRequest;
import dev.jangada.protocol.v1.TransferLeadershipResponse;
import dev.jangada.protocol.v1.UploadArtifactResponse;
import dev.jangada.protocol.v1.UploadsResponse;
import dev.jangada.security.Identity;
import dev.jangada.security.Role;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The gRPC service for clients and operators. The calls that only explain or inspect are implemented by the console,
 * which is an extension of the master. Thread-safe.
 */
public final class ClientService extends ClientGrpc.ClientImplBase {
    /** For this long after an election, a detached worker may still be searching for the new leader. */
    private static final long LEADER_DISCOVERY_MILLIS = 10_000;

    private static final int TOKEN_LENGTH = 200;

    /**
     * A lookup passes over this many missing jobs of a token, because its failed jobs are forgotten before its last.
     */
    private static final int MAX_FORGOTTEN_RETRIES = 100;

    private static final Pattern MASTER_ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,99}");
    private static final Pattern ADDRESS = Pattern.compile("\\S{1,250}:[1-9][0-9]{0,4}");

    private final RequestGuard guard;
    private final StateQueries queries;
    private final StorageRelay storage;
    private final GrantCalls grants;
    private final ArtifactTransfers artifacts;
    private final JobWatches watches;
    private final MembershipChanges changes;

    public ClientService(
            RequestGuard guard,
            PeerCalls peers,
            ArtifactTransfers artifacts,
            JobWatches watches,
            MembershipChanges changes,
            WorkerQueries logs,
            String warehouse) {
        this.guard = guard;
        this.queries = new StateQueries(guard, peers);
        this.storage = new StorageRelay(guard, logs, warehouse);
        this.grants = new GrantCalls(guard, queries, warehouse);
        this.artifacts = artifacts;
        this.watches = watches;
        this.changes = changes;
    }

    @Override
    public void submitJob(SubmitJobRequest request, StreamObserver<SubmitJobResponse> call) {
        Responses.answer(guard, call, () -> {
            LeaderSession leader = guard.leader(request.getHeader());
            String token = storedToken(Authorization.caller(), checked(request.getToken()), request.getRetry());
            return submit(leader, token, asCaller(request.getJob()));
        });
    }

    private static String checked(String token) throws MalformedMessageException {
        if (token.isEmpty() || token.length() > TOKEN_LENGTH) {
            throw new MalformedMessageException(
                    "a submission needs an idempotency token of 1 to " + TOKEN_LENGTH + " characters");
        }
        return token;
    }

    /**
     * Returns the token under which the core knows one job of a client's token. It is scoped to the user, so that a
     * guessed token cannot return another user's job.
     */
    private static String storedToken(Optional<Identity> caller, String token, int retry) {
        String hash = UUID.nameUUIDFromBytes((retry + " " + token).getBytes(StandardCharsets.UTF_8))
                .toString();
        return caller.map(user -> user.name() + "/" + hash).orElse(retry == 0 ? token : hash);
    }

    @Override
    public void findJob(FindJobRequest request, StreamObserver<FindJobResponse> call) {
        Responses.answer(guard, call, () -> {
            String token = checked(request.getToken());
            Optional<Identity> caller = Authorization.caller();
            return queries.read(request.getHeader(), at -> {
                FindJobResponse.Builder latest = FindJobResponse.newBuilder();
                for (int retry = 0; retry < latest.getNextRetry() + MAX_FORGOTTEN_RETRIES; retry++) {
                    Optional<FindJobResponse> found = jobOf(at.state(), storedToken(caller, token, retry));
                    if (found.isPresent()) {
                        String earlier = latest.getLastSuccess();
                        latest = found.get().toBuilder().setNextRetry(retry + 1);
                        if (latest.getLastSuccess().isEmpty()) {
                            latest.setLastSuccess(earlier);
                        }
                    }
                }
                return latest.setHeader(at.header()).build();
            });
        });
    }

    private static Optional<FindJobResponse> jobOf(ClusterState state, String storedToken) {
        return state.jobByToken(storedToken)
                .map(job -> JobView.found(state, job))
                .or(() -> state.forgotten(storedToken)
                        .map(job -> FindJobResponse.newBuilder()
                                .setJob(job.job().value())
                                .setFingerprint(job.specHash())))
                .map(FindJobResponse.Builder::build);
    }

    /** Sets the job's owner from the caller's certificate. */
    private static JobRequest asCaller(JobRequest job) {
        Optional<Identity> caller = Authorization.caller();
        return job.toBuilder()
                .setSubmitter(caller.map(Identity::name).orElse(job.getSubmitter()))
                .setPrincipal(caller.map(Identity::principal).orElse(""))
                .setOperator(caller.filter(user -> user.role() == Role.OPERATE).isPresent())
                .build();
    }

    private CompletableFuture<SubmitJobResponse> submit(LeaderSession leader, String token, JobRequest job)
            throws MalformedMessageException {
        WorkerOptionLimits.check(job);
        JobSpec spec = Codecs.SPEC.decode(job);
        checkPriority(spec.origin().priority());
        // A known token creates no job, so it does not matter that the artifacts of its job may have been deleted.
        boolean isKnown =
                queries.readApplied(leader, at -> jobOf(at.state(), token).isPresent());
        // The core accepts a new job for an output in use only if the other job is held.
        String discarded = queries.readApplied(
                leader,
                at -> spec.output()
                        .filter(output -> !isKnown)
                        .flatMap(at.state()::jobByOutput)
                        .filter(Job::isSuspended)
                        .map(held -> held.id().value())
                        .orElse(""));
        return requireArtifacts(
                        isKnown ? List.of() : spec.artifacts(), spec.origin().submitter())
                .thenCompose(stored -> leader.submit(new Command.SubmitJob(token, spec)))
                .thenApply(decided -> submitted(decided).toBuilder()
                        .setDiscardedJob(discarded)
                        .build());
    }

    /**
     * If an operator reruns another user's job, it stays that user's, so that its code never gets the operator's
     * rights.
     */
    @Override
    public void rerunJob(RerunJobRequest request, StreamObserver<SubmitJobResponse> call) {
        Responses.answer(guard, call, () -> {
            LeaderSession leader = guard.leader(request.getHeader());
            JobId id = ownedJob(leader, request.getJob());
            String token = storedToken(
                    Authorization.caller(),
                    request.getToken().isEmpty() ? UUID.randomUUID().toString() : checked(request.getToken()),
                    request.getRetry());
            JobRequest.Builder job = queries.readApplied(leader, at -> {
                Rerun rerun = new Rerun(at.state(), at.job(id));
                Optional<String> refusal = rerun.refusal(request.getOverwrite());
                // A repeated request gets its job, whatever has been written since.
                if (refusal.isPresent() && jobOf(at.state(), token).isEmpty()) {
                    throw Errors.exception(ErrorCode.WRONG_STATE, refusal.get());
                }
                return rerun.request(request.getOverwrite());
            });
            if (request.getPriority() != JobPriority.JOB_PRIORITY_UNSPECIFIED) {
                job.setPriorityValue(request.getPriorityValue());
            } else if (job.getPriority() == JobPriority.URGENT) {
                job.setPriority(JobPriority.HIGH); // An operator made one run urgent, not every later one.
            }
            boolean isOwn = Authorization.caller()
                    .map(user -> user.name().equals(job.getSubmitter()))
                    .orElse(true);
            job.setFingerprint(JobRequests.fingerprint(request));
            return submit(
                            leader,
                            token,
                            isOwn
                                    ? asCaller(job.build())
                                    : job.setOperator(false).build())
                    .exceptionally(failure -> {
                        throw withoutJars(id, failure);
                    });
        });
    }

    @Override
    public void checkRerun(GetJobRequest request, StreamObserver<CheckRerunResponse> call) {
        Responses.answer(guard, call, () -> {
            LeaderSession leader = guard.leader(request.getHeader());
            JobId id = ownedJob(leader, request.getJob());
            CheckRerunResponse.Builder check =
                    queries.readApplied(leader, at -> new Rerun(at.state(), at.job(id)).check());
            List<String> needed = check.getRefusal().isEmpty()
                    ? queries.readApplied(leader, at -> at.job(id).spec().artifacts())
                    : List.of();
            return artifacts
                    .missing(needed, Optional.empty())
                    .thenApply(missing -> (missing.isEmpty()
                                    ? check
                                    : check.clear().setRefusal(jarsAreGone(id)))
                            .setHeader(guard.header())
                            .build());
        });
    }

    private static String jarsAreGone(JobId id) {
        return "the masters delete the jars of a job an hour after it ends, or sooner to make room, so submit " + id
                + " again with the command that first did";
    }

    private StatusRuntimeException withoutJars(JobId id, Throwable failure) {
        StatusRuntimeException refusal = Responses.status(guard, failure);
        return Errors.detailOf(refusal).map(ErrorDetail::getCode).equals(Optional.of(ErrorCode.MISSING_ARTIFACT))
                ? Errors.exception(ErrorCode.WRONG_STATE, jarsAreGone(id))
                : refusal;
    }

    private CompletableFuture<Void> requireArtifacts(List<String> digests, String submitter) {
        return artifacts.missing(digests, Optional.of(submitter)).thenAccept(missing -> {
            if (!missing.isEmpty()) {
                throw Errors.exception(
                        ErrorCode.MISSING_ARTIFACT,
                        "these artifacts are not stored on a majority of the masters: " + String.join(", ", missing)
                                + "; upload them first");
            }
        });
    }

    private SubmitJobResponse submitted(CommandResult decided) {
        if (!(Responses.accepted(decided).reply() instanceof Reply.JobAccepted accepted)) {
            throw Errors.exception(ErrorCode.INTERNAL, "unexpected reply to a submission: " + decided.reply());
        }
        return SubmitJobResponse.newBuilder()
                .setHeader(guard.header(decided.term(), decided.index()))
                .setJob(accepted.job().value())
                .build();
    }

    @Override
    public void getJob(GetJobRequest request, StreamObserver<JobResponse> call) {
        Responses.answer(guard, call, () -> queries.job(request));
    }

    @Override
    public void listJobs(ListJobsRequest request, StreamObserver<ListJobsResponse> call) {
        Responses.answer(guard, call, () -> queries.jobs(request));
    }

    @Override
    public void queryStorage(QueryStorageRequest request, StreamObserver<QueryStorageResponse> call) {
        Responses.answer(guard, call, () -> storage.ask(request));
    }

    @Override
    public void listWorkers(ListWorkersRequest request, StreamObserver<ListWorkersResponse> call) {
        Responses.answer(guard, call, () -> queries.workers(request));
    }

    @Override
    public void listMasters(ListMastersRequest request, StreamObserver<ListMastersResponse> call) {
        Responses.answer(guard, call, () -> queries.masters(request));
    }

    static StatusRuntimeException unknown(JobId id, ClusterState state) {
        StepId step = StepId.parse(id.value());
        if (!step.isFirst()) {
            return Errors.exception(
                    ErrorCode.UNKNOWN_JOB, id + " is the id of a step: use the id of its job, " + step.job());
        }
        long number = JobView.numberOf(id.value());
        return Errors.exception(
                ErrorCode.UNKNOWN_JOB,
                "there is no job " + id
                        + (number == 0 || number > state.lastJobNumber()
                                ? ": it was never submitted"
                                : number <= state.lastJobNumber() - state.jobsSubmitted()
                                        ? ": it is from before the recovery of the masters, and was lost in it or"
                                                + " has been dropped since"
                                        : " any more: it has ended, and its summary was dropped, because it was"
                                                + " older than the"
                                                + " masters' --job-retention or newer jobs needed the space;"
                                                + " jangada events"
                                                + " may still show how it ended"));
    }

    @Override
    public void downloadBackup(DownloadBackupRequest request, StreamObserver<ArtifactChunk> call) {
        try {
            var unused = guard.leader(request.getHeader());
        } catch (RuntimeException e) {
            call.onError(Responses.status(guard, e));
            return;
        }
        if (request.getArtifact().isEmpty()) {
            artifacts.sendSnapshot((ServerCallStreamObserver<ArtifactChunk>) call);
        } else {
            artifacts.send(request.getArtifact(), (ServerCallStreamObserver<ArtifactChunk>) call);
        }
    }

    @Override
    public void watchJob(GetJobRequest request, StreamObserver<JobResponse> call) {
        try {
            LeaderSession leader = guard.leader(request.getHeader());
            JobId id = IdCodec.job(request.getJob());
            JobWatches.Watch watch = watches.open(leader, id, (ServerCallStreamObserver<JobResponse>) call);
            var unused = guard.core().readPoint().whenComplete((index, failure) -> {
                if (failure != null) {
                    watches.end(watch, Responses.status(guard, failure));
                } else {
                    watches.begin(watch);
                }
            });
        } catch (MalformedMessageException | RuntimeException e) {
            call.onError(Responses.status(guard, e));
        }
    }

    @Override
    public void cancelJob(CancelJobRequest request, StreamObserver<JobResponse> call) {
        Responses.answer(guard, call, () -> {
            LeaderSession leader = guard.leader(request.getHeader());
            Optional<Identity> caller = Authorization.caller();
            if (request.getForce()) {
                Authorization.requireOperator(caller, "cancel a job with --force");
            }
            JobId id = ownedJob(leader, request.getJob());
            String user = caller.map(Identity::name).orElse("");
            Command cancel = new Command.CancelJob(id, user, request.getReason().strip(), request.getForce());
            return change(leader, cancel, at -> at.jobResponse(id));
        });
    }

    @Override
    public void pauseJob(PauseJobRequest request, StreamObserver<JobResponse> call) {
        Responses.answer(guard, call, () -> {
            LeaderSession leader = guard.leader(request.getHeader());
            JobId id = ownedJob(leader, request.getJob());
            return change(leader, new Command.PauseJob(id), at -> at.jobResponse(id));
        });
    }

    @Override
    public void setJobPriority(SetJobPriorityRequest request, StreamObserver<JobResponse> call) {
        Responses.answer(guard, call, () -> {
            LeaderSession leader = guard.leader(request.getHeader());
            JobId id = ownedJob(leader, request.getJob());
            if (request.getPriority() == JobPriority.JOB_PRIORITY_UNSPECIFIED) {
                throw new MalformedMessageException("the request names no priority: set LOW, NORMAL, HIGH or URGENT");
            }
            Priority priority = SpecCodec.decode(request.getPriority());
            checkPriority(priority);
            return change(leader, new Command.SetPriority(id, priority), at -> at.jobResponse(id));
        });
    }

    private static void checkPriority(Priority priority) {
        if (priority == Priority.URGENT) {
            Authorization.requireOperator(
                    Authorization.caller(), "set the priority urgent, which takes slots from other users");
        }
    }

    @Override
    public void resumeJob(ResumeJobRequest request, StreamObserver<JobResponse> call) {
        Responses.answer(guard, call, () -> {
            LeaderSession leader = guard.leader(request.getHeader());
            JobId id = ownedJob(leader, request.getJob());
            ResumeRequest changes = Codecs.RESUME_REQUEST.decode(request.getChanges());
            JobSpec spec = queries.readApplied(leader, at -> at.job(id).spec());
            WorkerOptionLimits.check(Codecs.SPEC.encode(changes.applyTo(spec)));
            return requireArtifacts(changes.artifacts(), spec.origin().submitter())
                    .thenCompose(
                            stored -> change(leader, new Command.ResumeJob(id, changes), at -> at.jobResponse(id)));
        });
    }

    /** Submits a command, and reads the state after it was accepted. */
    private <T> CompletableFuture<T> change(
            LeaderSession leader, Command command, Function<StateQueries.ReadContext, T> reader) {
        return leader.submit(command)
                .thenApply(Responses::accepted)
                .thenApply(decided -> queries.readApplied(leader, reader));
    }

    /** Returns the id of a job, or throws unless the caller submitted it or is an operator. */
    private JobId ownedJob(LeaderSession leader, String job) throws MalformedMessageException {
        JobId id = IdCodec.job(job);
        Optional<Identity> caller = Authorization.caller();
        return queries.readApplied(leader, at -> {
            Authorization.requireOwner(caller, at.job(id));
            return id;
        });
    }

    @Override
    public void drainWorker(DrainWorkerRequest request, StreamObserver<ListWorkersResponse> call) {
        Responses.answer(guard, call, () -> {
            LeaderSession leader = guard.leader(request.getHeader());
            WorkerId worker = IdCodec.worker(request.getWorker());
            String user = Authorization.caller().map(Identity::name).orElse("");
            return change(leader, new Command.DrainWorker(worker, user), StateQueries.ReadContext::workers);
        });
    }

    @Override
    public void resumeWorker(DrainWorkerRequest request, StreamObserver<ListWorkersResponse> call) {
        Responses.answer(guard, call, () -> {
            LeaderSession leader = guard.leader(request.getHeader());
            WorkerId id = IdCodec.worker(request.getWorker());
            boolean mayStillCome = !leader.soft().isAttached(id)
                    && LogClock.monotonicMillis() - leader.soft().readyAtMillis() < LEADER_DISCOVERY_MILLIS;
            boolean hasEnded = queries.readApplied(
                    leader,
                    at -> at.state()
                            .worker(id)
                            .filter(worker ->
                                    worker.state() != WorkerState.ACTIVE && !WorkerView.isResumable(worker, at.soft()))
                            .isPresent());
            if (hasEnded && mayStillCome) {
                throw Errors.exception(
                        ErrorCode.OVERLOADED,
                        "worker " + id + " has not found the new leader yet: try again in a few seconds");
            }
            if (hasEnded) {
                throw Errors.exception(
                        ErrorCode.WRONG_STATE,
                        "the process of worker " + id + " is stopping or not attached: start it again");
            }
            return change(leader, new Command.ResumeWorker(id), StateQueries.ReadContext::workers);
        });
    }

    @Override
    public void transferLeadership(TransferLeadershipRequest request, StreamObserver<TransferLeadershipResponse> call) {
        Responses.answer(guard, call, () -> {
            LeaderSession session = guard.leader(request.getHeader());
            String to = request.getTo();
            List<String> masters = guard.core().leadership().masters().stream()
                    .map(master -> master.id())
                    .toList();
            if (!to.isEmpty() && !masters.contains(to)) {
                throw Errors.exception(
                        ErrorCode.INVALID,
                        "there is no master " + to + ": the masters are " + String.join(", ", masters));
            }
            String self = guard.core().leadership().self();
            String user = Authorization.caller().map(Identity::name).orElse("");
            return session.record(new Observation.TransferRequested(self, user, to))
                    .thenComposeAsync(recorded -> guard.core()
                            .transferLeadership(to)
                            .exceptionally(failure -> {
                                throw Errors.exception(
                                        Causes.unwrap(failure) instanceof NotElectedException
                                                ? ErrorCode.NOT_ELECTED
                                                : ErrorCode.WRONG_STATE,
                                        "leadership was not transferred: "
                                                + Causes.unwrap(failure).getMessage()
                                                + "; check 'jangada masters list', and then try again or name"
                                                + " another master");
                            }))
                    .thenApply(leader -> TransferLeadershipResponse.newBuilder()
                            .setLeaderId(leader)
                            .build());
        });
    }

    @Override
    public void changeMasters(ChangeMastersRequest request, StreamObserver<ChangeMastersResponse> call) {
        Responses.answer(guard, call, () -> {
            LeaderSession leader = guard.leader(request.getHeader());
            CompletableFuture<MembershipChanges.Progress> change = switch (request.getChangeCase()) {
                case ADD -> changes.add(decodeMaster(request.getAdd()), request.getReplaces());
                case REMOVE -> changes.remove(request.getRemove());
                case CHANGE_NOT_SET ->
                    throw new MalformedMessageException("a membership change must add or remove one master");
            };
            return change.thenApply(progress -> ChangeMastersResponse.newBuilder()
                    .setHeader(guard.header(
                            leader.term(), guard.core().leadership().appliedIndex()))
                    .setDone(progress.done())
                    .setState(progress.state())
                    .build());
        });
    }

    @Override
    public void findMissingArtifacts(
            FindMissingArtifactsRequest request, StreamObserver<FindMissingArtifactsResponse> call) {
        Responses.answer(guard, call, () -> {
            guard.leader(request.getHeader());
            return artifacts
                    .missing(request.getDigestsList(), Optional.empty())
                    .thenApply(missing -> FindMissingArtifactsResponse.newBuilder()
                            .addAllDigests(missing)
                            .build());
        });
    }

    @Override
    public StreamObserver<ArtifactChunk> uploadArtifact(StreamObserver<UploadArtifactResponse> call) {
        return artifacts.upload(
                (ServerCallStreamObserver<UploadArtifactResponse>) call, guard::leader, artifacts::replicate);
    }

    @Override
    public void listUploads(ListUploadsRequest request, StreamObserver<UploadsResponse> call) {
        Responses.answer(guard, call, () -> {
            guard.leader(request.getHeader());
            return CompletableFuture.completedFuture(artifacts.list(callerUnlessOperator()));
        });
    }

    @Override
    public void removeUploads(RemoveUploadsRequest request, StreamObserver<UploadsResponse> call) {
        Responses.answer(guard, call, () -> {
            guard.leader(request.getHeader());
            return artifacts.remove(request.getDigest(), callerUnlessOperator());
        });
    }

    private static Optional<String> callerUnlessOperator() {
        return Authorization.caller()
                .filter(user -> user.role() != Role.OPERATE)
                .map(Identity::name);
    }

    @Override
    public void revoke(RevokeRequest request, StreamObserver<RevokeResponse> call) {
        Responses.answer(guard, call, () -> {
            LeaderSession leader = guard.leader(request.getHeader());
            Identity caller = Authorization.caller()
                    .orElseThrow(() -> Errors.exception(
                            ErrorCode.WRONG_STATE,
                            "this cluster does not use certificates: start it with --security DIR"));
            String subject = request.getSubject();
            if (!subject.matches("(user|worker|pool)/" + Identity.NAME)) {
                throw new MalformedMessageException("only a user, worker or pool can be revoked; if a "
                        + "master's key is compromised, rotate the CA");
            }
            return leader.submit(new Command.Revoke(subject, guard.core().dateMillis()))
                    .thenApply(Responses::accepted)
                    .thenCompose(decided -> leader.record(new Observation.Revoked(caller.name(), subject)))
                    .thenApply(recorded -> RevokeResponse.newBuilder()
                            .setHeader(guard.header())
                            .build());
        });
    }

    @Override
    public void listGrants(ListGrantsRequest request, StreamObserver<GrantsResponse> call) {
        Responses.answer(guard, call, () -> grants.list(request));
    }

    @Override
    public void changeGrant(ChangeGrantRequest request, StreamObserver<GrantsResponse> call) {
        Responses.answer(guard, call, () -> grants.change(request));
    }

    /** Decodes a master that an operator wants to add. */
    private static MasterAddress decodeMaster(NewMaster message) throws MalformedMessageException {
        if (!MASTER_ID.matcher(message.getId()).matches()) {
            throw new MalformedMessageException("'" + message.getId() + "' is no id of a master");
        }
        for (String address : new String[] {message.getRaftAddress(), message.getApiAddress()}) {
            if (!ADDRESS.matcher(address).matches()) {
                throw new MalformedMessageException("'" + address + "' is no address of a master: write host:port");
            }
        }
        return new MasterAddress(
                message.getId(), message.getRaftAddress(), message.getApiAddress(), message.getHttpAddress());
    }
}
