package dev.jangada.worker.session;

import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.SharedDirectory;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.worker.attempt.Outcomes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a worker that lacks a mount from deciding the outcome of a job. Owned by the session's thread.
 *
 * <p>Most attempts need the job's staging directory, and fail without it. The first plan, a cleanup and a removal
 * cannot rely on it, so the job's shared directories are checked before and after them. Otherwise:
 *
 * <ol>
 *   <li>w1 restarts without its mount, and plans a job. It creates the staging directory on its own disk.
 *   <li>The other workers do not see that directory, so w1 runs all tasks.
 *   <li>The job succeeds, and its output is not where the client expects it.
 * </ol>
 *
 * <p>The directories are also checked after an I/O error of any attempt, so that another worker can try the task.
 */
final class MountGuard {
    /** The leader takes other attempts back from a worker whose mount hangs, but a cleanup must fail by itself. */
    private static final long CLEANUP_TIMEOUT_SECONDS = 30;

    private final DirectoryChecks checks;
    private final Executor sessionThread;
    private final Consumer<Outcome> outcomes;

    /** The check for which each attempt waits. */
    private final Map<AttemptRef, CompletableFuture<String>> waiting = new HashMap<>();

    /** {@code outcomes} receives the final outcome of each attempt, on the session's thread. */
    MountGuard(DirectoryChecks checks, Executor sessionThread, Consumer<Outcome> outcomes) {
        this.checks = checks;
        this.sessionThread = sessionThread;
        this.outcomes = outcomes;
    }

    /** Runs {@code start}, unless the attempt fails its check or is stopped first. */
    void start(AttemptRef attempt, @Nullable JobDescription job, Runnable start) {
        if (job == null || !isGuarded(attempt, job)) {
            start.run();
            return;
        }
        check(attempt, job, false, problem -> {
            if (problem.isEmpty()) {
                start.run();
            } else {
                outcomes.accept(Outcomes.failed(attempt, FailureKind.UNSHARED, problem, ""));
            }
        });
    }

    /** Passes an executor's outcome on, or replaces it if the worker has lost a directory. */
    void finished(Outcome outcome, @Nullable JobDescription job) {
        AttemptRef attempt = outcome.getAttempt();
        FailureKind kind = outcome.getFailed().getKind();
        boolean mayBeMount = kind == FailureKind.PERMANENT || kind == FailureKind.ENVIRONMENT;
        if (job == null || !(mayBeMount || (outcome.hasCommitted() && isGuarded(attempt, job)))) {
            outcomes.accept(outcome);
            return;
        }
        String error = outcome.getFailed().getMessage();
        check(attempt, job, error.matches("(?is).*(read-only|permission denied).*"), problem -> {
            String message = error.isEmpty() ? problem : problem + " The error there: " + error;
            outcomes.accept(
                    problem.isEmpty()
                            ? outcome
                            : Outcomes.failed(
                                    attempt,
                                    FailureKind.UNSHARED,
                                    message,
                                    outcome.getFailed().getLogTail()));
        });
    }

    /** Ends an attempt if it waits for a check. */
    void stop(AttemptRef attempt) {
        if (waiting.remove(attempt) != null) {
            sessionThread.execute(() -> outcomes.accept(Outcomes.released(attempt, "stopped on request")));
        }
    }

    /** Forgets all attempts, because their epoch has ended. */
    void clear() {
        waiting.clear();
    }

    private static boolean isGuarded(AttemptRef attempt, JobDescription job) {
        return attempt.getStage() == TaskStage.ABORT
                || job.getRequest().getProgram().hasRemoval()
                || (attempt.getStage() == TaskStage.PLAN && !job.hasStep());
    }

    private void check(AttemptRef attempt, JobDescription job, boolean needsWriting, Consumer<String> then) {
        // The user may have replaced an input before resuming the job.
        boolean readsInputs = job.getVersion() == 0 && attempt.getStage() != TaskStage.ABORT;
        List<SharedDirectory> directories = job.getRequest().getDirectoriesList().stream()
                .filter(directory -> directory.getWritten() || readsInputs)
                .map(directory -> needsWriting
                        ? directory
                        : directory.toBuilder().clearWritten().build())
                .toList();
        if (directories.isEmpty()) {
            then.accept("");
            return;
        }
        CompletableFuture<String> first = CompletableFuture.completedFuture("");
        for (SharedDirectory directory : directories) {
            CompletableFuture<String> next = checks.problem(directory);
            if (attempt.getStage() == TaskStage.ABORT) {
                next = next.completeOnTimeout("it does not answer", CLEANUP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            }
            first = first.thenCombine(next, (earlier, why) -> earlier.isEmpty() ? describe(directory, why) : earlier);
        }
        CompletableFuture<String> check = first;
        waiting.put(attempt, check);
        var unused = check.thenAccept(problem -> sessionThread.execute(() -> {
            if (waiting.remove(attempt, check)) {
                then.accept(problem);
            }
        }));
    }

    private static String describe(SharedDirectory directory, String why) {
        return why.isEmpty()
                ? ""
                : "The worker cannot use " + directory.getPath() + " as it was when the job was submitted: " + why
                        + ". Mount one shared file system at the same path on all workers or, if the directory was"
                        + " replaced, submit the job again.";
    }
}
