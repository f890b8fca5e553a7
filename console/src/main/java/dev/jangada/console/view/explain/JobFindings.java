package dev.jangada.console.view.explain;

import dev.jangada.console.view.Finding;
import dev.jangada.console.view.Phrases;
import dev.jangada.console.view.StepsView;
import dev.jangada.core.Limits;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.event.RetryReason;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.policy.Availability;
import dev.jangada.core.policy.Exclusion;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.PublicationStatus;
import dev.jangada.core.state.Task;
import dev.jangada.core.state.Worker;
import dev.jangada.core.summary.StepDetails;
import dev.jangada.master.view.StepViews;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Derives findings from a job's history and attempts: failovers and their cost, work lost with workers, and failed
 * tasks. An instance is used once.
 */
final class JobFindings {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");

    private final Job job;
    private final ClusterState state;
    private final Availability availability;
    private final ZoneId zone;
    private final StepsView steps;
    private final List<Finding> findings = new ArrayList<>();
    private final Map<String, Loss> losses = new LinkedHashMap<>();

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

    /** Describes the latest rollback, which a lost result of an earlier step has caused, and counts the others. */
    private void rollbacks(List<HistoryEntry> history) {
        String latest = "";
        int position = 1;
        for (HistoryEntry entry : history) {
            if (entry.event() instanceof JobHistoryEvent.StepBegan) {
                position++;
            } else if (entry.event() instanceof JobHistoryEvent.StepsUndone undone) {
                int again = undone.rollback()
                        .map(JobHistoryEvent.Rollback::undoneSteps)
                        .orElse(position - 1);
                latest = "The job "
                        + CheckpointFindings.target(undone)
                                .map(to -> "rolled back to " + to + ",")
                                .orElse("restarted from its inputs")
                        + " at " + at(entry.timeMillis()) + ", because a result was lost (" + undone.cause() + "): "
                        + Phrases.count(again, "finished step") + " had to run again.";
                position = 0;
            } else if (entry.event() instanceof JobHistoryEvent.OutputsRestored restored && restored.position() > 0) {
                latest = latest.replace(" had to run again.", " started to run again.");
                position = restored.position();
            }
        }
        int all = job.taken().undone();
        if (!latest.isEmpty()) {
            findings.add(new Finding(
                    steps.undoneMillis(), latest + (all > 1 ? " It rolled back " + all + " times in total." : "")));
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
                last = "At " + at(history.get(i).timeMillis()) + ", " + ended.attempt() + " was " + ended.reason();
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
        for (Task task : job.allStages().stream()
                .flatMap(stage -> stage.assigned().stream())
                .toList()) {
            task.restrictions().skips().forEach(record -> skipped.add(Phrases.task(task.id()) + ": " + record.where()));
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
                    .ifPresent(reason ->
                            findings.add(Finding.urgent("Worker " + worker.id() + " gets no tasks: " + reason + ".")));
        }
    }

    private String at(long logMillis) {
        return TIME.format(Instant.ofEpochMilli(state.dates().date(logMillis)).atZone(zone));
    }

    private long delay(Set<TaskId> tasks, AttemptState outcome) {
        return steps.delay((task, span) -> span.state() == outcome && tasks.contains(task));
    }

    /** The work lost to one kind of cause: either workers that were lost, or fetches that failed. */
    private final class Loss {
        private final boolean isOfWorker;
        private final long timeMillis;
        private final String cause;
        private final Set<String> workers = new TreeSet<>();
        private int outputs;
        private int attempts;
        private boolean hasReturned;

        private Loss(boolean isOfWorker, long timeMillis, String cause) {
            this.isOfWorker = isOfWorker;
            this.timeMillis = timeMillis;
            this.cause = cause;
        }

        /** Returns whether the job rolled back before this worker's outputs could be counted one by one. */
        private boolean hasRolledBack() {
            return job.history().stream()
                    .anyMatch(entry -> entry.event() instanceof JobHistoryEvent.StepsUndone undone
                            && entry.timeMillis() >= timeMillis
                            && undone.cause().endsWith(cause));
        }

        private Finding finding() {
            List<String> work = new ArrayList<>();
            if (isOfWorker && hasRolledBack()) {
                work.add("the results of finished steps");
            } else if (outputs > 0) {
                work.add(Phrases.count(outputs, "finished task"));
            }
            if (attempts > 0) {
                work.add(Phrases.count(attempts, "running attempt"));
            }
            String text = isOfWorker
                    ? Phrases.workersWere(List.copyOf(workers))
                            + (workers.size() == 1 ? " lost at " : " lost, first at ") + at(timeMillis) + " (" + cause
                            + "), with " + Phrases.and(work) + "."
                    : "The job lost " + Phrases.and(work) + " on " + Phrases.and(List.copyOf(workers)) + ", first at "
                            + at(timeMillis) + " (" + cause + ").";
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
                lossFor(ended.worker(), millis, ended.reason()).attempts++;
            } else if (entry.event() instanceof JobHistoryEvent.OutputsRestored restored) {
                losses.values()
                        .forEach(loss -> loss.hasReturned |=
                                loss.workers.contains(restored.holder().worker().value()));
            } else if (entry.event() instanceof JobHistoryEvent.TaskRequeued again
                    && again.reason() == RetryReason.OUTPUT_LOST
                    && again.task().kind() == TaskKind.REDUCE) {
                addLostPart(again.task(), millis);
            }
        }
        losses.values().forEach(loss -> findings.add(loss.finding()));
    }

    /** Adds the lost output of a reduce task. The history does not name its worker, so the task must still be known. */
    private void addLostPart(TaskId reduce, long millis) {
        job.task(reduce).stream()
                .flatMap(task -> task.attempts().stream())
                .filter(attempt -> attempt.state() == AttemptState.OUTPUT_LOST && attempt.assignedMillis() <= millis)
                .reduce((earlier, later) -> later)
                .ifPresent(attempt -> lossFor(attempt.worker(), millis, attempt.endReason()).outputs++);
    }

    /** Returns the loss with this kind of cause, and adds the worker to it. */
    private Loss lossFor(WorkerRef worker, long timeMillis, String told) {
        String cause = told.replaceFirst("^worker \\S+ (was lost|did not return in time|was fenced): ", "");
        Loss loss = losses.computeIfAbsent(
                Phrases.pattern(cause), first -> new Loss(!cause.equals(told), timeMillis, cause));
        loss.workers.add(worker.worker().value());
        return loss;
    }

    private void failures(List<HistoryEntry> history) {
        Map<String, List<JobHistoryEvent.AttemptEnded>> byCause = new LinkedHashMap<>();
        for (HistoryEntry entry : history) {
            if (entry.event() instanceof JobHistoryEvent.AttemptEnded ended && ended.state() == AttemptState.FAILED) {
                byCause.computeIfAbsent(Phrases.pattern(ended.reason()), cause -> new ArrayList<>())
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
                .map(winner -> "; attempt " + winner.number() + " succeeded on " + winner.worker())
                .orElse("");
        String subject = tasks.size() == 1
                ? "Task " + task + " failed " + count
                : tasks.size() + " tasks failed in the same way, " + count + ". For example, " + task;
        return new Finding(
                delay(tasks, AttemptState.FAILED), subject + ": " + Phrases.sentence(last.reason() + outcome));
    }
}
