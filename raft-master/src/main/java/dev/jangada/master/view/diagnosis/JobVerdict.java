package dev.jangada.master.view.diagnosis;

import dev.jangada.core.AttemptId;
import dev.jangada.core.Limits;
import dev.jangada.core.command.EventKind;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.value.FailureCause;
import dev.jangada.core.value.JobCounts;
import dev.jangada.master.leader.SoftState;
import dev.jangada.master.view.JobWithSteps;
import dev.jangada.master.view.Phrases;
import dev.jangada.master.view.Problems;
import dev.jangada.protocol.v1.Problem;
import java.util.Optional;

/** Says in one sentence how a job stands, and what to do if it is not well. */
public final class JobVerdict {
    private JobVerdict() {}

    public static Problem of(Job job, ClusterState state, SoftState soft, WaitReasons waiting) {
        return failure(job)
                .or(() -> ConnectivityProblems.stalled(job, soft))
                .or(() -> waiting.problem(job))
                .or(() -> Skew.problem(job, state, soft))
                .orElseGet(() -> Problems.none(
                        "job/" + job,
                        Phrases.job(job) + " "
                                + standing(job, JobWithSteps.of(job, state).counts())
                                + (JobWithSteps.of(job, state).isUnsettled()
                                        ? ", but a loop in it has not settled."
                                        : ".")));
    }

    private static String standing(Job job, JobCounts attempts) {
        int spent = attempts.failed() + attempts.lost();
        String despite = spent == 0 ? "" : "; " + Phrases.count(spent, "attempt") + " failed or got lost on the way";
        if (job.failureCause().isPresent()) {
            return "was " + job.failureCause().get().describe();
        }
        return (job.isEnded()
                        ? "succeeded in " + Phrases.duration(job.endedMillis() - job.submittedMillis())
                        : job.startedMillis() == 0 ? "has not begun yet" : "is under way")
                + despite;
    }

    static Optional<Problem> failure(Job job) {
        return job.failureCause()
                .filter(cause -> cause.kind() != FailureCause.Kind.CANCELLED)
                .map(cause -> {
                    boolean isAtRecord = job.recentFailures().stream()
                            .anyMatch(failed -> cause.attempt().equals(Optional.of(failed.attempt()))
                                    && failed.failure().record().isPresent());
                    Optional<AttemptId> culprit =
                            cause.attempt().filter(attempt -> cause.kind() == FailureCause.Kind.FAILURE_BUDGET_SPENT);
                    return Problems.of(
                            EventKind.JOB_FAILED,
                            "job/" + job,
                            Phrases.job(job) + " failed: " + Limits.truncate(cause.describe(), Limits.REASON_LENGTH)
                                    + ".",
                            (isAtRecord
                                            ? "Mend the code or the record, or run it with --skip-records N to leave such records out. "
                                            : "")
                                    + (culprit.isPresent() ? "What the attempt printed:" : "The whole story:"),
                            culprit.map(attempt -> "jangada logs " + job + " " + attempt)
                                    .orElse("jangada jobs explain " + job));
                });
    }
}
