package dev.jangada.worker.executor;

import dev.jangada.common.DaemonThreads;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.protocol.v1.Inspection;
import dev.jangada.protocol.v1.InspectionAnswer;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.MapOutputs;
import dev.jangada.protocol.v1.Nothing;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.Rights;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.storage.StorageException;
import dev.jangada.worker.access.Confinement;
import dev.jangada.worker.access.PathRights;
import dev.jangada.worker.attempt.AttemptListener;
import dev.jangada.worker.attempt.Outcomes;
import dev.jangada.worker.job.JobLoader;
import dev.jangada.worker.job.JobRuntime;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * An executor decorator that starts an attempt only if its job's {@link PathRights} and {@link Confinement} allow it.
 * The check blocks on the storage, so it has a thread of its own. Its success lasts until the job or its rights change.
 * This object's monitor guards its state.
 */
public final class Admission implements Executor {
    private final Executor executor;
    private final AttemptListener listener;
    private final Confinement confinement;
    private final String worker;
    private final Map<String, JobDescription> steps = new HashMap<>();
    private final Map<Question, CompletableFuture<Optional<Refusal>>> checks = new HashMap<>();
    private final Set<AttemptRef> waiting = new HashSet<>();

    /** What an attempt may do, and therefore needs. */
    private enum Need {
        /** It prepares the job's output. */
        BEGIN,
        /** It reads the inputs, and runs the job's code. */
        WORK,
        /** It only deletes what the job has staged. */
        CLEAN_UP
    }

    /** All that the result of a check depends on, besides the storage. */
    private record Question(String job, int version, JobRequest request, Rights rights, Need need) {}

    private record Refusal(FailureKind kind, String message) {}

    public Admission(Executor executor, AttemptListener listener, Confinement confinement, String worker) {
        this.executor = executor;
        this.listener = listener;
        this.confinement = confinement;
        this.worker = worker;
    }

    @Override
    public synchronized void describe(JobDescription step) {
        steps.put(step.getJob(), step);
        executor.describe(step);
    }

    @Override
    public synchronized void start(Assignment assignment) {
        AttemptRef attempt = assignment.getAttempt();
        JobDescription step = steps.get(attempt.getJob());
        Optional<Need> need = step == null || !step.hasRights() ? Optional.empty() : need(assignment, step);
        if (step == null || need.isEmpty()) {
            executor.start(assignment);
        } else if (waiting.add(attempt)) {
            Question question = new Question(
                    JobRuntime.owner(step), step.getVersion(), step.getRequest(), step.getRights(), need.get());
            checks.keySet()
                    .removeIf(
                            old -> old.job.equals(question.job) && old.need == question.need && !old.equals(question));
            var unused = checks.computeIfAbsent(
                            question,
                            first -> CompletableFuture.supplyAsync(
                                    () -> check(step, question.need), work -> DaemonThreads.start("admission", work)))
                    .thenAccept(refusal -> checked(question, assignment, refusal));
        }
    }

    /** An upload and a publication move only what admitted attempts have written. */
    private static Optional<Need> need(Assignment assignment, JobDescription step) {
        JobRequest request = step.getRequest();
        boolean hasOwnCommitter = JobLoader.isRuntimeJob(request) && !request.hasOutput();
        return assignment.getUpload()
                ? Optional.empty()
                : switch (assignment.getAttempt().getStage()) {
                    case PLAN -> Optional.of(step.hasStep() ? Need.WORK : Need.BEGIN);
                    case PUBLISH -> Optional.of(Need.WORK).filter(any -> hasOwnCommitter);
                    case ABORT -> Optional.of(hasOwnCommitter ? Need.WORK : Need.CLEAN_UP);
                    case MAP, REDUCE, CHECK, TASK_STAGE_UNSPECIFIED, UNRECOGNIZED -> Optional.of(Need.WORK);
                };
    }

    private Optional<Refusal> check(JobDescription step, Need need) {
        JobRequest request = step.getRequest();
        try {
            PathRights rights = new PathRights(step.getRights());
            if (need == Need.CLEAN_UP) {
                rights.checkOutput(request.getOutput());
                return Optional.empty();
            }
            rights.check(request);
            if (need == Need.BEGIN && JobLoader.isRuntimeJob(request) && request.hasOutput()) {
                rights.checkAddingTo(JobRequests.location(request.getOutput()));
            }
            return confinement.refusal(step, worker).map(why -> new Refusal(FailureKind.UNSHARED, why));
        } catch (StorageException e) {
            // Once a job has begun, a worker that finds no owner of a path may only lack its mount.
            FailureKind lasting = need == Need.BEGIN ? FailureKind.PERMANENT : FailureKind.UNSHARED;
            return Optional.of(
                    new Refusal(e.retryable() ? FailureKind.ENVIRONMENT : lasting, String.valueOf(e.getMessage())));
        } catch (IOException | RuntimeException e) {
            return Optional.of(new Refusal(FailureKind.ENVIRONMENT, "the job's paths could not be checked: " + e));
        }
    }

    private synchronized void checked(Question question, Assignment assignment, Optional<Refusal> refusal) {
        if (refusal.isPresent()) {
            checks.remove(question);
        } else if (question.need == Need.BEGIN && checks.containsKey(question)) {
            checks.putIfAbsent(
                    new Question(question.job, question.version, question.request, question.rights, Need.WORK),
                    CompletableFuture.completedFuture(refusal));
        }
        if (waiting.remove(assignment.getAttempt())) {
            refusal.ifPresentOrElse(
                    why -> listener.finished(outcome(assignment.getAttempt(), why)), () -> executor.start(assignment));
        }
    }

    /** A job that may not write its output has nothing to clean up, and must still be able to end. */
    private static Outcome outcome(AttemptRef attempt, Refusal refusal) {
        return attempt.getStage() == TaskStage.ABORT && refusal.kind != FailureKind.ENVIRONMENT
                ? Outcomes.committed(
                        attempt,
                        AttemptOutcome.newBuilder()
                                .setDone(Nothing.getDefaultInstance())
                                .build())
                : Outcomes.failed(attempt, refusal.kind, refusal.message, "").toBuilder()
                        .setWasRefused(refusal.kind == FailureKind.UNSHARED)
                        .build();
    }

    @Override
    public synchronized void stop(AttemptRef attempt) {
        if (waiting.remove(attempt)) {
            listener.finished(Outcomes.released(attempt, "stopped before it began"));
        }
        executor.stop(attempt);
    }

    @Override
    public synchronized void mapOutputs(MapOutputs changes) {
        executor.mapOutputs(changes);
    }

    @Override
    public synchronized void grantCommit(AttemptRef attempt) {
        executor.grantCommit(attempt);
    }

    @Override
    public CompletableFuture<InspectionAnswer> inspect(Inspection query) {
        return executor.inspect(query);
    }

    @Override
    public synchronized CompletableFuture<Void> closeJob(String job) {
        List.copyOf(waiting).stream()
                .filter(attempt -> attempt.getJob().equals(job))
                .forEach(this::stop);
        steps.remove(job);
        checks.keySet()
                .removeIf(question ->
                        steps.values().stream().map(JobRuntime::owner).noneMatch(question.job::equals));
        return executor.closeJob(job);
    }

    @Override
    public void close() {
        synchronized (this) {
            waiting.clear();
        }
        executor.close();
    }
}
