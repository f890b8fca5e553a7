package dev.jangada.console.view.diagnosis;

import dev.jangada.console.view.Problems;
import dev.jangada.core.AttemptId;
import dev.jangada.core.cause.StopReason;
import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.journal.EventKind;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.master.leader.SoftState;
import dev.jangada.master.text.CauseText;
import dev.jangada.master.text.Phrases;
import dev.jangada.master.text.ResumeText;
import dev.jangada.master.view.StepViews;
import dev.jangada.protocol.v1.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Summarizes the state of a job in one sentence, with a suggested fix if the job has a problem. */
public final class JobDiagnosis {
    private JobDiagnosis() {}

    public static Problem of(Job job, ClusterState state, SoftState soft, WaitReasons waiting) {
        return failure(job)
                .or(() -> ConnectivityProblems.stalled(job, soft))
                .or(() -> ContainmentProblems.suspect(job))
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
    }

    private static Optional<Problem> paused(Job job) {
        return job.resume()
                .suspension()
                .map(suspension -> Problems.healthy(
                        "job/" + job,
                        Phrases.job(job)
                                + (suspension.pending().isPresent()
                                        ? " is being checked before it resumes."
                                        : " is paused and keeps " + ResumeText.finishedWork(job) + ".")));
    }

    private static String describeState(Job job) {
        if (job.failureCause().isPresent()) {
            return "was " + CauseText.PLAIN.of(job.failureCause().get());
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
            } else if (entry.event() instanceof JobHistoryEvent.ReduceOutputLost) {
                outputs++;
            }
        }
        boolean isPartial = job.historyDropped() > 0 || job.isSummarized();
        List<String> counts = new ArrayList<>();
        addCount(counts, "", job.failovers(), "failover");
        addCount(counts, "", job.counts().failed(), "failed attempt");
        addCount(counts, "", job.counts().lost(), "lost attempt");
        addCount(counts, isPartial ? "at least " : "", outputs, "lost task output");
        addCount(counts, "", job.taken().undone(), "rollback");
        return counts.isEmpty() ? "" : ", despite " + Phrases.and(counts);
    }

    private static void addCount(List<String> counts, String qualifier, long count, String noun) {
        if (count > 0) {
            counts.add(qualifier + Phrases.count(count, noun));
        }
    }

    static Optional<Problem> failure(Job job) {
        if (job.resume().heldFailure().isPresent() && job.resume().pending().isEmpty()) {
            return Optional.of(Problems.of(
                    EventKind.JOB_FAILED,
                    "job/" + job,
                    Phrases.job(job) + " failed and is held: "
                            + Phrases.sentence(CauseText.PLAIN.of(
                                    job.resume().heldFailure().get().brief())),
                    "It keeps " + ResumeText.finishedWork(job)
                            + ". To change its code, repeat the command that submitted it with --resume " + job
                            + ". Otherwise fix the cause and resume it:",
                    "jangada jobs resume " + job));
        }
        return job.failureCause().filter(cause -> !cause.isCancellation()).map(cause -> {
            // The tasks of a script cannot skip records.
            boolean isAtRecord = !job.spec().program().name().startsWith("dev.jangada.scripts.")
                    && job.recentFailures().stream()
                            .anyMatch(failed -> cause.attempt().equals(Optional.of(failed.attempt()))
                                    && failed.failure().record().isPresent());
            Optional<AttemptId> culprit = cause.task()
                    .filter(task -> task.limit() == StopReason.Limit.FAILURE_BUDGET_SPENT && !cause.isOutcomeUnknown())
                    .map(StopReason.TaskFailed::attempt);
            return Problems.of(
                    EventKind.JOB_FAILED,
                    "job/" + job,
                    Phrases.job(job) + " failed: " + Phrases.sentence(CauseText.PLAIN.of(cause.brief())),
                    (isAtRecord
                                    ? "Fix the code or the record, or run the job with --skip-records N to skip"
                                            + " such records. "
                                    : "")
                            + (culprit.isPresent() ? "See the attempt's log:" : "For details:"),
                    culprit.map(attempt -> "jangada jobs logs " + job + " " + attempt)
                            .orElse("jangada jobs explain " + job));
        });
    }
}
