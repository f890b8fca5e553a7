package dev.jangada.worker.executor;

import dev.jangada.api.internal.text.SecretMask;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptFailure;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.ExecutorEvent;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.protocol.v1.Inspection;
import dev.jangada.protocol.v1.InspectionAnswer;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.JobSecrets;
import dev.jangada.protocol.v1.MapOutputs;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.worker.attempt.AttemptListener;
import dev.jangada.worker.attempt.Outcomes;
import dev.jangada.worker.local.SecretDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * An executor decorator that adds to each job description the secrets that the job names, and masks them in what the
 * executor reports outside its attempts. It reads the files in the calling thread, once for each step and again after a
 * resume. Its monitor orders the descriptions and the starts of attempts. Thread-safe.
 */
public final class SecretProvider implements Executor {
    private final SecretDirectory directory;
    private final String host;
    private final boolean hasSandbox;
    private final AttemptListener listener;
    private final Map<String, Step> steps = new ConcurrentHashMap<>();
    private final Executor executor;

    /**
     * A step with its secrets.
     *
     * @param problem why the secrets could not be read; empty if they were
     */
    private record Step(JobDescription description, SecretMask mask, String problem) {}

    /**
     * Creates the decorator.
     *
     * @param worker the id of this worker
     * @param executors creates the executor, given its listener
     */
    public SecretProvider(
            SecretDirectory directory,
            String worker,
            boolean hasSandbox,
            AttemptListener listener,
            Function<AttemptListener, Executor> executors) {
        this.directory = directory;
        this.host = "worker " + worker;
        this.hasSandbox = hasSandbox;
        this.listener = listener;
        this.executor = executors.apply(event -> listener.accept(masked(event)));
    }

    @Override
    public synchronized void describe(JobDescription job) {
        Step known = steps.get(job.getJob());
        boolean isCurrent = known != null
                && known.problem().isEmpty()
                && known.description().getVersion() == job.getVersion();
        Step step = known != null && isCurrent
                ? new Step(with(job, known.description().getSecrets().getValuesMap()), known.mask(), "")
                : read(job);
        steps.put(job.getJob(), step);
        executor.describe(step.description());
    }

    private Step read(JobDescription job) {
        List<String> names = Stream.concat(
                        JobRequests.workerOptions(job.getRequest()).getSecretsList().stream(),
                        JobRequests.passwords(job.getRequest()).stream())
                .distinct()
                .toList();
        try {
            Map<String, String> values = directory.read(job.getRequest().getSubmitter(), names, host);
            return new Step(with(job, values), SecretMask.of(values.values()), "");
        } catch (SecretDirectory.UnavailableException e) {
            return new Step(with(job, Map.of()), SecretMask.NONE, String.valueOf(e.getMessage()));
        }
    }

    private JobDescription with(JobDescription job, Map<String, String> values) {
        JobRequest request = job.getRequest();
        // A cluster without certificates has no principals, and trusts all of its users.
        boolean mayReadAll =
                !hasSandbox && (request.getOperator() || request.getPrincipal().isEmpty());
        String forbidden =
                mayReadAll ? "" : directory.path().map(Path::toString).orElse("");
        return job.toBuilder()
                .setSecrets(JobSecrets.newBuilder().putAllValues(values).setForbiddenDirectory(forbidden))
                .build();
    }

    @Override
    public void start(Assignment assignment) {
        AttemptRef attempt = assignment.getAttempt();
        // A job that lacks a secret must still be able to remove its files.
        boolean runsUserCode = !assignment.getUpload()
                && attempt.getStage() != TaskStage.PUBLISH
                && attempt.getStage() != TaskStage.ABORT;
        String problem = runsUserCode ? problemOf(attempt.getJob()) : "";
        if (problem.isEmpty()) {
            executor.start(assignment);
        } else { // Another worker may have the secret.
            listener.finished(Outcomes.failed(attempt, FailureKind.UNSHARED, problem, ""));
        }
    }

    /** Looks for a missing secret again, because its file may have arrived. */
    private synchronized String problemOf(String job) {
        Step step = steps.get(job);
        if (step != null && !step.problem().isEmpty()) {
            describe(step.description());
            step = steps.get(job);
        }
        return step == null ? "" : step.problem();
    }

    private SecretMask maskOf(AttemptRef attempt) {
        Step step = steps.get(attempt.getJob());
        return step == null ? SecretMask.NONE : step.mask();
    }

    /** The report of an executor's death has texts of user code that no attempt has masked. */
    private ExecutorEvent masked(ExecutorEvent event) {
        SecretMask mask = event.hasFinished() ? maskOf(event.getFinished().getAttempt()) : SecretMask.NONE;
        if (mask.isEmpty()) {
            return event;
        }
        Outcome.Builder outcome = event.getFinished().toBuilder();
        if (outcome.hasReleased()) {
            outcome.setReleased(Outcomes.head(mask.apply(outcome.getReleased()), Outcomes.REASON_LENGTH));
        } else if (outcome.hasFailed()) {
            AttemptFailure.Builder failure = outcome.getFailedBuilder();
            failure.setMessage(Outcomes.head(mask.apply(failure.getMessage()), Outcomes.MESSAGE_LENGTH))
                    .setLogTail(Outcomes.tail(mask.apply(failure.getLogTail()), Outcomes.LOG_TAIL_LENGTH));
            if (failure.hasRecord()) {
                String where = mask.apply(failure.getRecord().getWhere());
                failure.getRecordBuilder().setWhere(Outcomes.head(where, Outcomes.WHERE_LENGTH));
            }
        }
        return event.toBuilder().setFinished(outcome).build();
    }

    @Override
    public CompletableFuture<InspectionAnswer> inspect(Inspection query) {
        SecretMask mask = maskOf(query.getThreads());
        return executor.inspect(query).thenApply(answer -> {
            InspectionAnswer.Builder shown = answer.toBuilder();
            shown.getThreadsBuilderList()
                    .forEach(thread ->
                            thread.setName(mask.apply(thread.getName())).setState(mask.apply(thread.getState())));
            return shown.build();
        });
    }

    @Override
    public void mapOutputs(MapOutputs changes) {
        executor.mapOutputs(changes);
    }

    @Override
    public void stop(AttemptRef attempt) {
        executor.stop(attempt);
    }

    @Override
    public void grantCommit(AttemptRef attempt) {
        executor.grantCommit(attempt);
    }

    /** Keeps the mask until the last attempt has reported. */
    @Override
    public CompletableFuture<Void> closeJob(String job) {
        Step closing = steps.get(job);
        // The job may have been described again by then.
        return executor.closeJob(job)
                .whenComplete((closed, error) -> steps.computeIfPresent(job, (id, now) -> now == closing ? null : now));
    }

    @Override
    public void close() {
        executor.close();
        steps.clear();
    }
}
