package dev.jangada.console.view.diagnosis;

import dev.jangada.console.view.Phrases;
import dev.jangada.console.view.Problems;
import dev.jangada.core.AttemptId;
import dev.jangada.core.Limits;
import dev.jangada.core.command.EventKind;
import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.event.RetryReason;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.ResumePoint;
import dev.jangada.core.value.FailureCause;
import dev.jangada.master.leader.SoftState;
import dev.jangada.master.view.StepViews;
import dev.jangada.protocol.v1.Problem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Summarizes the state of a job in one sentence, with a suggested fix if the job has a problem. */
public final class JobDiagnosis {
    private JobDiagnosis() {}

    public static Problem of(Job job, ClusterState state, SoftState soft, WaitReasons waiting) {
        Problem summary = failure(job)
                .or(() -> ConnectivityProblems.stalled(job, soft))
                .or(() -> waiting.problem(job))
                .or(() -> paused(job))
                .or(() -> Skew.problem(job, state, soft))
                .orElseGet(() -> Problems.healthy(
                        "job/" + job,
                        Phrases.job(job) + " "
                                + describeState(job)
                                + (StepViews.hasUnconvergedLoop(job)
                                        ? ", but one of its loops did not converge."
                                        : ".")));
        return summary.toBuilder()
                .setMessage(Phrases.withoutEpochs(summary.getMessage()))
                .build();
    }

    private static Optional<Problem> paused(Job job) {
        return job.resume()
                .suspension()
                .map(suspension -> Problems.healthy(
                        "job/" + job,
                        Phrases.job(job)
                                + (suspension.pending().isPresent()
                                        ? " is being checked before it resumes."
                                        : " is paused and keeps " + ResumePoint.describeKept(job) + ".")));
    }

    private static String describeState(Job job) {
        if (job.failureCause().isPresent()) {
            return "was " + job.failureCause().get().describe();
        }
        return (job.isEnded()
                        ? "succeeded in " + Phrases.duration(job.endedMillis() - job.submittedMillis())
                        : job.startedMillis() == 0 ? "has not started yet" : "is running")
                + despite(job);
    }

    /** Returns a clause that counts what has disturbed the job, or an empty string. */
    private static String despite(Job job) {
        long outputs = 0;
        for (HistoryEntry entry : job.history()) {
            if (entry.event() instanceof JobHistoryEvent.OutputsLost lost) {
                outputs += lost.count();
            } else if (entry.event() instanceof JobHistoryEvent.TaskRequeued again) {
                outputs += again.reason() == RetryReason.OUTPUT_LOST ? 1 : 0;
            }
        }
        List<String> counts = Stream.of(
                        Phrases.count(job.failovers(), "failover"),
                        Phrases.count(job.counts().failed(), "failed attempt"),
                        Phrases.count(job.counts().lost(), "lost attempt"),
                        (outputs > 0 && (job.historyDropped() > 0 || job.isSummarized()) ? "at least " : "")
                                + Phrases.count(outputs, "lost task output"),
                        Phrases.count(job.taken().undone(), "rollback"))
                .filter(count -> !count.startsWith("0 "))
                .toList();
        return counts.isEmpty() ? "" : ", despite " + Phrases.and(counts);
    }

    static Optional<Problem> failure(Job job) {
        if (job.resume().heldFailure().isPresent() && job.resume().pending().isEmpty()) {
            return Optional.of(Problems.of(
                    EventKind.JOB_FAILED,
                    "job/" + job,
                    Phrases.job(job) + " failed and is held: "
                            + Phrases.sentence(Limits.truncate(
                                    job.resume().heldFailure().get().describe(), Limits.REASON_LENGTH)),
                    "It keeps " + ResumePoint.describeKept(job)
                            + ". To change its code, repeat the command that submitted it with --resume " + job
                            + ". Otherwise fix the cause and resume it:",
                    "jangada jobs resume " + job));
        }
        return job.failureCause()
                .filter(cause -> cause.kind() != FailureCause.Kind.CANCELLED)
                .map(cause -> {
                    // The tasks of a script cannot skip records.
                    boolean isAtRecord = !job.spec().program().name().startsWith("dev.jangada.scripts.")
                            && job.recentFailures().stream()
                                    .anyMatch(failed -> cause.attempt().equals(Optional.of(failed.attempt()))
                                            && failed.failure().record().isPresent());
                    Optional<AttemptId> culprit =
                            cause.attempt().filter(attempt -> cause.kind() == FailureCause.Kind.FAILURE_BUDGET_SPENT);
                    return Problems.of(
                            EventKind.JOB_FAILED,
                            "job/" + job,
                            Phrases.job(job) + " failed: "
                                    + Phrases.sentence(Limits.truncate(cause.describe(), Limits.REASON_LENGTH)),
                            (isAtRecord
                                            ? "Fix the code or the record, or run the job with --skip-records N to skip such records. "
                                            : "")
                                    + (culprit.isPresent() ? "See the attempt's log:" : "For details:"),
                            culprit.map(attempt -> "jangada jobs logs " + job + " " + attempt)
                                    .orElse("jangada jobs explain " + job));
                });
    }
}
