package dev.jangada.console.view.explain;

import dev.jangada.console.view.Finding;
import dev.jangada.console.view.StepsView;
import dev.jangada.core.Limits;
import dev.jangada.core.TaskId;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.event.RetryReason;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.policy.Availability;
import dev.jangada.core.policy.Exclusion;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.PublicationStatus;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.Task;
import dev.jangada.core.state.Worker;
import dev.jangada.core.summary.StepDetails;
import dev.jangada.master.text.CauseText;
import dev.jangada.master.text.HistoryText;
import dev.jangada.master.text.Phrases;
import dev.jangada.master.view.OutputsAtRisk;
import dev.jangada.master.view.StepViews;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Derives findings from a job's history and attempts: failovers and their cost, work lost with workers, and failed
 * tasks. An instance is used once.
 */
final class JobFindings {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");

    private static final CauseText CAUSES = CauseText.PLAIN;

    private final Job job;
    private final ClusterState state;
    private final Availability availability;
    private final ZoneId zone;
    private final StepsView steps;
    private final List<Finding> findings = new ArrayList<>();
    private final Map<CauseKind, Loss> losses = new LinkedHashMap<>();

    JobFindings(Job job, ClusterState state, Availability availability, ZoneId zone, StepsView steps) {
        this.availability = availability;
        this.job = job;
        this.state = state;
        this.zone = zone;
        this.steps = steps;
    }

    List<Finding> all() {
        if (PublicationStatus.isInDoubt(job)) {
            findings.add(
                    Finding.urgent("The job is being stopped, and succeeds only if its output was already published."));
        } else if (PublicationStatus.isUnknown(job)) {
            findings.add(Finding.urgent("The job's outcome is unknown: its output may have been published."));
        }
        if (job.isSummarized()) {
            findings.add(Finding.urgent(
                    "Only the summary of this job is kept. Its tasks and attempts were dropped, and so were all but its"
                            + " last " + Limits.HISTORY_OF_SUMMARIZED_JOB + " events."));
        } else {
            fromDetails();
        }
        return findings;
    }

    private void fromDetails() {
        List<HistoryEntry> history = job.history();
        outputsAtRisk();
        skips();
        if (StepViews.hasUnconvergedLoop(job)) {
            findings.add(Finding.urgent(
                    "A loop reached its maximum number of iterations without converging. Allow more iterations."));
        }
        exclusions();
        new FailoverFindings(job, state, this::at).finding().ifPresent(findings::add);
        rollbacks(history);
        findings.addAll(CheckpointFindings.of(job, history, steps));
        findings.addAll(CheckpointFindings.uploads(job, state, history));
        losses(history);
        failures(history);
        preemptions(history);
        storageRetries();
        findings.addAll(new SpeculationFindings(job, steps).all(history));
        if (job.hasOutgrownOneTask()) {
            findings.add(new Finding(
                    steps.details(1).map(StepDetails::activeMillis).orElse(0L),
                    "The job began in one task because its input is small. Its data grew, so it started again"
                            + " with separate tasks for each step."));
        }
        if (job.historyDropped() > 0 && job.counts().failed() + job.counts().lost() + job.failovers() > 0) {
            findings.add(new Finding(0, "A part of the history was dropped, so these findings may be incomplete."));
        }
    }

    private void outputsAtRisk() {
        OutputsAtRisk atRisk = OutputsAtRisk.of(job, state);
        if (atRisk.total() == 0) {
            return;
        }
        List<String> holders = atRisk.holders().stream().map(WorkerId::value).toList();
        boolean isOneWorker = holders.size() == 1;
        boolean isOne = atRisk.total() == 1;
        String cost = atRisk.ofEarlierSteps() > 0
                ? "the job rolls back and repeats finished steps."
                : isOne ? "its task runs again." : "their tasks run again.";
        findings.add(Finding.urgent(Phrases.count(atRisk.total(), "finished output") + (isOne ? " is" : " are")
                + " at risk: " + (isOneWorker ? "worker " : "workers ") + Phrases.and(holders)
                + (isOneWorker ? " is lost, and has" : " are lost, and have")
                + (isOne ? " the only copy." : " the only copies.")
                + (isOneWorker ? " Unless it returns, " : " Unless they return, ") + cost));
    }

    /** Describes the latest rollback, which a lost result of an earlier step has caused, and counts the others. */
    private void rollbacks(List<HistoryEntry> history) {
        String latest = "";
        String cost = "";
        boolean hasRolledForward = false;
        int position = 1;
        for (HistoryEntry entry : history) {
            if (entry.event() instanceof JobHistoryEvent.StepBegan) {
                position++;
            } else if (entry.event() instanceof JobHistoryEvent.StepsUndone undone) {
                int again = undone.rollback()
                        .map(JobHistoryEvent.Rollback::undoneSteps)
                        .orElse(position - 1);
                latest = "The job "
                        + HistoryText.target(undone)
                                .map(to -> "rolled back to " + to + ",")
                                .orElse("restarted from its inputs")
                        + " at " + at(entry.timeMillis()) + ", because a result was lost (" + CAUSES.of(undone.cause())
                        + "): "
                        + Phrases.count(again, "finished step");
                cost = HistoryText.cost(undone);
                hasRolledForward = false;
                position = 0;
            } else if (entry.event() instanceof JobHistoryEvent.OutputsRestored restored && restored.position() > 0) {
                hasRolledForward = true;
                position = restored.position();
            }
        }
        int all = job.taken().undone();
        if (!latest.isEmpty()) {
            findings.add(new Finding(
                    steps.undoneMillis(),
                    latest
                            + (hasRolledForward ? " started to run again." : " had to run again. " + cost)
                            + (all > 1 ? " It rolled back " + all + " times in total." : "")
                            + (job.spec().output().isEmpty()
                                    ? " A job without an output cannot store its results."
                                    : "")));
        }
    }

    /** A preempted speculative attempt is left to {@link SpeculationFindings}, because its task is not requeued. */
    private void preemptions(List<HistoryEntry> history) {
        Set<TaskId> tasks = new HashSet<>();
        int count = 0;
        String last = "";
        for (int i = 1; i < history.size(); i++) {
            if (history.get(i).event() instanceof JobHistoryEvent.TaskRequeued again
                    && again.reason() == RetryReason.PREEMPTED
                    && history.get(i - 1).event() instanceof JobHistoryEvent.AttemptEnded ended) {
                count++;
                tasks.add(again.task());
                last = "At " + at(history.get(i).timeMillis()) + ", " + ended.attempt() + " was "
                        + CAUSES.of(ended.cause());
            }
        }
        if (count > 0) {
            findings.add(new Finding(
                    delay(tasks, AttemptState.STOPPED),
                    "Other jobs took the slots of " + Phrases.count(count, "attempt")
                            + ". Such tasks run again, and spend no retry budget. " + last + "."));
        }
    }

    private void skips() {
        List<String> skipped = new ArrayList<>();
        for (Step step : job.steps()) {
            int all = skipped.size() + step.skips();
            for (Stage stage : step.stages()) {
                stage.unfinishedOrRetried()
                        .takeWhile(index -> skipped.size() < all)
                        .mapToObj(stage::task)
                        .flatMap(Optional::stream)
                        .forEach(task -> task.restrictions()
                                .skips()
                                .forEach(record -> skipped.add(Phrases.task(task.id()) + ": " + record.where())));
            }
        }
        if (!skipped.isEmpty()) {
            findings.add(Finding.urgent(Phrases.count(skipped.size(), "record") + " skipped after two failed attempts ("
                    + Phrases.list(skipped, skipped.size()) + ")."));
        }
    }

    private void storageRetries() {
        Map<String, Long> counters = job.counters().values();
        long throttled = counters.getOrDefault("jangada.storage.throttled", 0L);
        long failed = counters.getOrDefault("jangada.storage.failed", 0L);
        if (throttled + failed > 0) {
            long millis = counters.getOrDefault("jangada.storage.waited.millis", 0L);
            findings.add(new Finding(
                    steps.delay(millis),
                    "Finished tasks retried storage requests, " + throttled + " after throttling and "
                            + failed
                            + " after a broken connection or a server error; the pauses add up to "
                            + Phrases.duration(millis) + "."));
        }
    }

    private void exclusions() {
        if (job.isEnded()) {
            return;
        }
        Exclusion exclusion = Exclusion.of(state, state.timeMillis(), availability);
        for (Worker worker : state.workers()) {
            exclusion
                    .forFailures(job.id(), worker.id())
                    .ifPresent(reason -> findings.add(
                            Finding.urgent("Worker " + worker.id() + " gets no tasks: " + CAUSES.of(reason) + ".")));
        }
    }

    private String at(long logMillis) {
        return TIME.format(Instant.ofEpochMilli(state.dates().date(logMillis)).atZone(zone));
    }

    private long delay(Set<TaskId> tasks, AttemptState outcome) {
        return steps.delay((task, span) -> span.state() == outcome && tasks.contains(task));
    }

    /**
     * What tells causes apart in the findings. Workers that were lost in the same way count together, whatever the
     * masters then decided.
     *
     * @param ofWorker the way in which a worker was lost; empty for other causes
     * @param error the pattern of the error that a worker reported
     */
    private record CauseKind(Class<? extends Cause> type, Optional<WorkerLoss.Kind> ofWorker, String error) {
        static CauseKind of(Cause cause) {
            return new CauseKind(
                    cause.getClass(),
                    cause instanceof Cause.WorkerLost lost
                            ? Optional.of(lost.loss().kind())
                            : Optional.empty(),
                    Phrases.pattern(cause.error()));
        }
    }

    /** The work lost to one kind of cause: either workers that were lost, or fetches that failed. */
    private final class Loss {
        private final long timeMillis;
        private final Cause cause;
        private final Set<String> workers = new TreeSet<>();
        private int outputs;
        private int attempts;
        private boolean hasReturned;

        private Loss(long timeMillis, Cause cause) {
            this.timeMillis = timeMillis;
            this.cause = cause;
        }

        /** Returns whether the job rolled back before this worker's outputs could be counted one by one. */
        private boolean hasRolledBack() {
            return job.history().stream()
                    .anyMatch(entry -> entry.event() instanceof JobHistoryEvent.StepsUndone undone
                            && entry.timeMillis() >= timeMillis
                            && undone.cause() instanceof Cause.WorkerLost lost
                            && workers.contains(lost.worker().worker().value()));
        }

        private Finding finding() {
            List<String> work = new ArrayList<>();
            if (cause instanceof Cause.WorkerLost && hasRolledBack()) {
                work.add("the results of finished steps");
            } else if (outputs > 0) {
                work.add(Phrases.count(outputs, "finished task"));
            }
            if (attempts > 0) {
                work.add(Phrases.count(attempts, "running attempt"));
            }
            String text = cause instanceof Cause.WorkerLost lost
                    ? Phrases.workersWere(List.copyOf(workers))
                            + (workers.size() == 1 ? " lost at " : " lost, first at ") + at(timeMillis) + " ("
                            + CauseText.of(lost.loss()) + "), with " + Phrases.and(work) + "."
                    : "The job lost " + Phrases.and(work) + " on " + Phrases.and(List.copyOf(workers)) + ", first at "
                            + at(timeMillis) + " (" + CAUSES.of(cause) + ").";
            return new Finding(
                    steps.delay((task, span) -> workers.contains(span.worker())
                            && (span.state() == AttemptState.LOST || span.state() == AttemptState.OUTPUT_LOST)),
                    text + (hasReturned ? " A worker returned with its outputs, which the job then used." : ""));
        }
    }

    private void losses(List<HistoryEntry> history) {
        for (HistoryEntry entry : history) {
            long millis = entry.timeMillis();
            if (entry.event() instanceof JobHistoryEvent.OutputsLost lost) {
                lossFor(lost.holder(), millis, lost.cause()).outputs += lost.count();
            } else if (entry.event() instanceof JobHistoryEvent.AttemptEnded ended
                    && ended.state() == AttemptState.LOST) {
                lossFor(ended.worker(), millis, ended.cause()).attempts++;
            } else if (entry.event() instanceof JobHistoryEvent.OutputsRestored restored) {
                losses.values()
                        .forEach(loss -> loss.hasReturned |=
                                loss.workers.contains(restored.holder().worker().value()));
            } else if (entry.event() instanceof JobHistoryEvent.ReduceOutputLost lost) {
                lossFor(lost.holder(), millis, lost.cause()).outputs++;
            }
        }
        losses.values().forEach(loss -> findings.add(loss.finding()));
    }

    /** Returns the loss with this kind of cause, and adds the worker to it. */
    private Loss lossFor(WorkerRef worker, long timeMillis, Cause cause) {
        Loss loss = losses.computeIfAbsent(CauseKind.of(cause), first -> new Loss(timeMillis, cause));
        loss.workers.add(worker.worker().value());
        return loss;
    }

    private void failures(List<HistoryEntry> history) {
        Map<CauseKind, List<JobHistoryEvent.AttemptEnded>> byCause = new LinkedHashMap<>();
        for (HistoryEntry entry : history) {
            if (entry.event() instanceof JobHistoryEvent.AttemptEnded ended && ended.state() == AttemptState.FAILED) {
                byCause.computeIfAbsent(CauseKind.of(ended.cause()), cause -> new ArrayList<>())
                        .add(ended);
            }
        }
        byCause.values().forEach(alike -> findings.add(failure(alike)));
    }

    private Finding failure(List<JobHistoryEvent.AttemptEnded> alike) {
        Set<TaskId> tasks = alike.stream().map(ended -> ended.attempt().task()).collect(Collectors.toSet());
        List<String> workers = alike.stream()
                .map(ended -> ended.worker().worker().value())
                .distinct()
                .sorted()
                .toList();
        JobHistoryEvent.AttemptEnded last = alike.get(alike.size() - 1);
        String task = Phrases.task(last.attempt().task());
        String count = (alike.size() == 1 ? "once" : alike.size() + " times") + ", on " + Phrases.and(workers);
        String outcome = job.task(last.attempt().task())
                .flatMap(Task::committed)
                .map(winner -> "; attempt " + winner.number() + " succeeded on "
                        + winner.worker().worker())
                .orElse("");
        String subject = tasks.size() == 1
                ? "Task " + task + " failed " + count
                : tasks.size() + " tasks failed in the same way, " + count + ". For example, " + task;
        return new Finding(
                delay(tasks, AttemptState.FAILED),
                subject + ": " + Phrases.sentence(CAUSES.of(last.cause()) + outcome));
    }
}
