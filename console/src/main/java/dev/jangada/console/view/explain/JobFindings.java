package dev.jangada.console.view.explain;

import dev.jangada.console.view.Phrases;
import dev.jangada.console.view.diagnosis.WorkerLosses;
import dev.jangada.core.Limits;
import dev.jangada.core.StepId;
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
import dev.jangada.master.view.StepViews;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Derives findings from a job's history and attempts: failovers and their cost, work lost with workers, and failed
 * tasks. Statements about a task are checked against its attempts. An instance is used once.
 */
final class JobFindings {
    private static final int MAX_FAILURE_CAUSES = 5;
    private static final int TASKS_NAMED = 5;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

    private final Job job;
    private final ClusterState state;
    private final Availability availability;
    private final ZoneId zone;
    private final List<Task> tasks = new ArrayList<>();
    private final List<String> findings = new ArrayList<>();

    JobFindings(Job job, ClusterState state, Availability availability, ZoneId zone) {
        this.availability = availability;
        this.job = job;
        this.state = state;
        this.zone = zone;
        job.allStages().forEach(stage -> tasks.addAll(stage.assigned()));
    }

    List<String> all() {
        if (job.isSummarized()) {
            findings.add(
                    "Only the summary of this job is kept. Its tasks and attempts were dropped, and so were all but its"
                            + " last " + Limits.HISTORY_OF_SUMMARIZED_JOB + " events.");
        } else {
            fromDetails();
        }
        String end = PublicationStatus.isInDoubt(job)
                ? "The job is being stopped, and succeeds only if its output was already published: "
                : PublicationStatus.isUnknown(job)
                        ? "The job's outcome is unknown: "
                        : "The job ends without a result: ";
        job.failureCause().ifPresent(failureCause -> findings.add(Phrases.sentence(end + failureCause.describe())));
        return findings;
    }

    private void fromDetails() {
        List<HistoryEntry> history = job.history();
        findings.addAll(new FailoverFindings(job, state, tasks, this::at).all());
        steps(history);
        findings.addAll(CheckpointFindings.of(job, history));
        findings.addAll(CheckpointFindings.uploads(job, state, history));
        losses(history).forEach(loss -> findings.add(loss.sentence()));
        for (HistoryEntry entry : history) {
            if (entry.event() instanceof JobHistoryEvent.OutputsRestored restored) {
                findings.add(HistoryText.restored(restored));
            }
        }
        failures(history);
        preemptions(history);
        skips();
        storageRetries();
        if (StepViews.hasUnconvergedLoop(job)) {
            findings.add("A loop reached its maximum number of iterations without converging. Allow more iterations.");
        }
        findings.addAll(new SpeculationFindings(job, this::at).all(history));
        exclusions();
        if (job.historyDropped() > 0) {
            findings.add(job.historyDropped() + " history entries were dropped, so these findings may be incomplete.");
        }
    }

    /** Describes the current step, and the rollbacks caused by lost results of earlier steps. */
    private void steps(List<HistoryEntry> history) {
        StepViews.position(job)
                .filter(steps -> !job.isEnded() && !steps.getCall().isEmpty() && steps.getAll() != 1)
                .ifPresent(steps -> findings.add(
                        "Step " + steps.getNumber() + " (" + steps.getId() + ") computes " + steps.getCall() + "."));
        Map<String, List<Rollback>> byCause = new LinkedHashMap<>();
        int position = 1;
        List<Rollback> all = new ArrayList<>();
        for (HistoryEntry entry : history) {
            if (entry.event() instanceof JobHistoryEvent.StepBegan) {
                position++;
            } else if (entry.event() instanceof JobHistoryEvent.StepsUndone undone) {
                int again = undone.rollback()
                        .map(JobHistoryEvent.Rollback::undoneSteps)
                        .orElse(position - 1);
                all.add(new Rollback(entry.timeMillis(), undone, again, false));
                position = 0;
            } else if (entry.event() instanceof JobHistoryEvent.OutputsRestored restored
                    && restored.position() > 0
                    && !all.isEmpty()) {
                Rollback last = all.remove(all.size() - 1);
                all.add(new Rollback(last.timeMillis, last.event, last.steps, true));
                position = restored.position();
            }
        }
        all.forEach(
                rollback -> byCause.computeIfAbsent(Phrases.pattern(rollback.event.cause()), cause -> new ArrayList<>())
                        .add(rollback));
        byCause.values().forEach(rollbacks -> findings.add(rollbacks(rollbacks)));
    }

    private record Rollback(long timeMillis, JobHistoryEvent.StepsUndone event, int steps, boolean isReversed) {}

    private String rollbacks(List<Rollback> rollbacks) {
        Rollback last = rollbacks.get(rollbacks.size() - 1);
        String where = CheckpointFindings.target(last.event)
                .map(to -> "rolled back to " + to + ",")
                .orElse("restarted from its inputs");
        return "The job " + where + " at " + at(last.timeMillis) + ", because a result that it still needed was lost ("
                + last.event.cause() + "): " + Phrases.count(last.steps, "finished step")
                + (last.isReversed ? " started to run again." : " had to run again.")
                + (rollbacks.size() == 1
                        ? ""
                        : " It rolled back " + rollbacks.size() + " times for this kind of cause, which cost "
                                + Phrases.count(
                                        rollbacks.stream()
                                                .filter(rollback -> !rollback.isReversed)
                                                .mapToInt(Rollback::steps)
                                                .sum(),
                                        "finished step")
                                + " in total.");
    }

    /** A preempted speculative attempt is left to {@link SpeculationFindings}, because its task is not requeued. */
    private void preemptions(List<HistoryEntry> history) {
        int count = 0;
        String last = "";
        for (int i = 1; i < history.size(); i++) {
            if (history.get(i).event() instanceof JobHistoryEvent.TaskRequeued again
                    && again.reason() == RetryReason.PREEMPTED
                    && history.get(i - 1).event() instanceof JobHistoryEvent.AttemptEnded ended) {
                count++;
                last = "At " + at(history.get(i).timeMillis()) + ", " + ended.attempt() + " was " + ended.reason();
            }
        }
        if (count > 0) {
            findings.add("Other jobs took the slots of " + Phrases.count(count, "attempt")
                    + ". Such tasks run again, and spend no retry budget. " + last + ".");
        }
    }

    private void skips() {
        List<String> skipped = new ArrayList<>();
        for (Task task : tasks) {
            task.restrictions().skips().forEach(record -> skipped.add(Phrases.task(task.id()) + ": " + record.where()));
        }
        if (!skipped.isEmpty()) {
            findings.add(Phrases.count(skipped.size(), "record") + " skipped, each after two failed attempts ("
                    + Phrases.list(skipped, skipped.size()) + ").");
        }
    }

    private void storageRetries() {
        Map<String, Long> counters = job.counters().values();
        long throttled = counters.getOrDefault("jangada.storage.throttled", 0L);
        long failed = counters.getOrDefault("jangada.storage.failed", 0L);
        if (throttled + failed > 0) {
            findings.add("Finished tasks retried storage requests, " + throttled + " after throttling and "
                    + failed
                    + " after a broken connection or a server error; the pauses add up to "
                    + Phrases.seconds(counters.getOrDefault("jangada.storage.waited.millis", 0L)) + ".");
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
                    .ifPresent(reason -> findings.add("Worker " + worker.id() + " gets no tasks: " + reason + "."));
        }
    }

    private String at(long logMillis) {
        long millis = state.dates().date(logMillis);
        String time = TIME.format(Instant.ofEpochMilli(millis).atZone(zone));
        return zone.equals(ZoneOffset.UTC)
                ? time + " UTC"
                : time
                        + DateTimeFormatter.ofPattern(" xxx")
                                .format(Instant.ofEpochMilli(millis).atZone(zone));
    }

    /** The work lost to one cause: either workers that were lost together, or fetches that failed in the same way. */
    private final class Loss {
        private final boolean isOfWorker;
        private final long timeMillis;
        private final String cause;
        private final String pattern;
        private final Set<String> workers = new TreeSet<>();

        /** The time at which each task was last lost. */
        private final Map<TaskId, Long> lost = new TreeMap<>();

        private int outputs;
        private int parts;
        private int attempts;

        private Loss(WorkerRef worker, long timeMillis, String cause) {
            Optional<String> told = Stream.of(" was lost: ", " did not return in time: ", " was fenced: ")
                    .map(what -> "worker " + worker + what)
                    .filter(cause::startsWith)
                    .findFirst();
            this.isOfWorker = told.isPresent();
            this.timeMillis = timeMillis;
            this.cause = cause.substring(told.map(String::length).orElse(0));
            this.pattern = Phrases.pattern(this.cause);
        }

        private boolean includes(Loss later) {
            return isOfWorker == later.isOfWorker
                    && pattern.equals(later.pattern)
                    && (!isOfWorker
                            || later.timeMillis - timeMillis <= WorkerLosses.TOGETHER_MILLIS
                            || isGiveUp(later));
        }

        /** Returns whether {@code later} is the end of the wait for the worker of this loss. */
        private boolean isGiveUp(Loss later) {
            return later.cause.equals(cause) && workers.containsAll(later.workers) && outputs + parts == 0;
        }

        /** Returns whether the job rolled back before this worker's outputs could be counted one by one. */
        private boolean hasRolledBack() {
            return job.history().stream()
                    .anyMatch(entry -> entry.event() instanceof JobHistoryEvent.StepsUndone undone
                            && entry.timeMillis() >= timeMillis
                            && undone.cause().endsWith(cause));
        }

        private String sentence() {
            String what = (isOfWorker && hasRolledBack()
                            ? "the results of finished steps"
                            : Phrases.count(outputs, "finished map output"))
                    + (parts == 0 ? "" : ", " + Phrases.count(parts, "finished reduce output")) + " and "
                    + Phrases.count(attempts, "running attempt");
            String head = isOfWorker
                    ? Phrases.workersWere(List.copyOf(workers)) + " lost at " + at(timeMillis) + " (" + cause + "): "
                            + what + " of this job were lost; "
                    : Phrases.count(outputs + parts, parts == 0 ? "map output" : "output")
                            + (workers.size() == 1 ? " on worker " : " on workers ")
                            + Phrases.and(List.copyOf(workers)) + " could not be read, first at " + at(timeMillis)
                            + " (" + cause + "); ";
            List<String> again = new ArrayList<>();
            List<String> open = new ArrayList<>();
            List<String> goOn = new ArrayList<>();
            List<String> over = new ArrayList<>();
            lost.forEach((task, millis) -> {
                boolean isOver = job.step(task.step()).isEmpty();
                (isOver ? over : hasNewerAttempt(task, millis) ? again : goesOn(task, millis) ? goOn : open)
                        .add(Phrases.task(task));
            });
            StringJoiner text = new StringJoiner("; ", head, ".");
            add("these tasks ran again: ", again, text);
            add(
                    job.isEnded() ? "not run again, because the job ended: " : "these tasks still have to run again: ",
                    open,
                    text);
            add("these tasks continued in another attempt: ", goOn, text);
            add("the steps of these tasks have since ended: ", over, text);
            return text.toString();
        }

        private static void add(String fate, List<String> tasks, StringJoiner text) {
            if (!tasks.isEmpty()) {
                text.add(fate + Phrases.list(tasks, tasks.size()));
            }
        }

        /**
         * Returns whether another attempt was live at {@code timeMillis} and is either still live or has since
         * committed.
         */
        private boolean goesOn(TaskId task, long timeMillis) {
            return job.task(task).stream()
                    .flatMap(known -> known.attempts().stream())
                    .anyMatch(attempt -> attempt.assignedMillis() < timeMillis
                            && (attempt.isLive()
                                    || (attempt.state() == AttemptState.COMMITTED
                                            && attempt.endedMillis() >= timeMillis)));
        }

        private boolean hasNewerAttempt(TaskId task, long timeMillis) {
            return job.task(task).stream()
                    .flatMap(known -> known.attempts().stream())
                    .anyMatch(attempt -> attempt.assignedMillis() >= timeMillis);
        }
    }

    private List<Loss> losses(List<HistoryEntry> history) {
        List<Loss> losses = new ArrayList<>();
        for (HistoryEntry entry : history) {
            long millis = entry.timeMillis();
            if (entry.event() instanceof JobHistoryEvent.OutputsLost lost) {
                Loss loss = lossFor(losses, lost.holder(), millis, lost.cause());
                loss.outputs += lost.count();
                StepId step = lost.step();
                lost.maps().forEach(map -> loss.lost.put(new TaskId(step, TaskKind.MAP, map), millis));
                addUnreported(lost, step, loss, millis);
            } else if (entry.event() instanceof JobHistoryEvent.AttemptEnded ended
                    && ended.state() == AttemptState.LOST) {
                Loss loss = lossFor(losses, ended.worker(), millis, ended.reason());
                loss.attempts++;
                loss.lost.put(ended.attempt().task(), millis);
            } else if (entry.event() instanceof JobHistoryEvent.TaskRequeued again
                    && again.reason() == RetryReason.OUTPUT_LOST
                    && again.task().kind() == TaskKind.REDUCE) {
                addLostPart(losses, again.task(), millis);
            }
        }
        return losses;
    }

    /** Adds the lost output of a reduce task. The history does not name its worker, so the task must still be known. */
    private void addLostPart(List<Loss> losses, TaskId reduce, long millis) {
        job.task(reduce).stream()
                .flatMap(task -> task.attempts().stream())
                .filter(attempt -> attempt.state() == AttemptState.OUTPUT_LOST && attempt.assignedMillis() <= millis)
                .reduce((earlier, later) -> later)
                .ifPresent(attempt -> {
                    Loss loss = lossFor(losses, attempt.worker(), millis, attempt.endReason());
                    loss.parts++;
                    loss.lost.put(reduce, millis);
                });
    }

    /** Returns the loss with this cause, which is added to {@code losses} if it is new. */
    private Loss lossFor(List<Loss> losses, WorkerRef worker, long timeMillis, String cause) {
        Loss fresh = new Loss(worker, timeMillis, cause);
        fresh.workers.add(worker.worker().value());
        Loss loss = losses.stream()
                .filter(earlier -> earlier.includes(fresh))
                .findFirst()
                .orElse(fresh);
        if (loss == fresh) {
            losses.add(fresh);
        }
        loss.workers.add(worker.worker().value());
        return loss;
    }

    /**
     * Adds the lost map tasks that the event does not name. An event names at most 100; the others are found by their
     * attempts.
     */
    private void addUnreported(JobHistoryEvent.OutputsLost event, StepId step, Loss loss, long timeMillis) {
        int unreported = event.count() - event.maps().size();
        for (Task task : tasks) {
            boolean isMap = task.id().kind() == TaskKind.MAP && task.id().step().equals(step);
            if (unreported > 0 && isMap && hasLostOutput(task, event.holder())) {
                unreported -= loss.lost.putIfAbsent(task.id(), timeMillis) == null ? 1 : 0;
            }
        }
    }

    private static boolean hasLostOutput(Task task, WorkerRef holder) {
        return task.attempts().stream()
                .anyMatch(attempt -> attempt.state() == AttemptState.OUTPUT_LOST
                        && attempt.worker().equals(holder));
    }

    private void failures(List<HistoryEntry> history) {
        Map<TaskId, List<JobHistoryEvent.AttemptEnded>> failed = new LinkedHashMap<>();
        for (HistoryEntry entry : history) {
            if (entry.event() instanceof JobHistoryEvent.AttemptEnded ended && ended.state() == AttemptState.FAILED) {
                failed.computeIfAbsent(ended.attempt().task(), task -> new ArrayList<>())
                        .add(ended);
            }
        }
        Map<String, List<List<JobHistoryEvent.AttemptEnded>>> byCause = new LinkedHashMap<>();
        for (List<JobHistoryEvent.AttemptEnded> ofTask : failed.values()) {
            JobHistoryEvent.AttemptEnded last = ofTask.get(ofTask.size() - 1);
            byCause.computeIfAbsent(last.failure() + Phrases.pattern(last.reason()), cause -> new ArrayList<>())
                    .add(ofTask);
        }
        byCause.values().stream()
                .limit(MAX_FAILURE_CAUSES)
                .forEach(alike -> findings.add(
                        alike.size() == 1
                                ? failure(alike.get(0).get(0).attempt().task(), alike.get(0))
                                : similarFailures(alike)));
        int more = byCause.values().stream()
                .skip(MAX_FAILURE_CAUSES)
                .mapToInt(List::size)
                .sum();
        if (more > 0) {
            findings.add(Phrases.count(more, "more task") + " failed with other errors.");
        }
    }

    /** Describes several tasks whose latest failures are alike; each element has the failures of one task. */
    private static String similarFailures(List<List<JobHistoryEvent.AttemptEnded>> tasks) {
        List<JobHistoryEvent.AttemptEnded> latest =
                tasks.stream().map(task -> task.get(task.size() - 1)).toList();
        JobHistoryEvent.AttemptEnded example = latest.get(latest.size() - 1);
        String pattern = Phrases.pattern(example.reason());
        List<String> workers = tasks.stream()
                .flatMap(List::stream)
                .filter(ended -> Phrases.pattern(ended.reason()).equals(pattern))
                .map(ended -> ended.worker().worker().value())
                .toList();
        List<String> names = latest.stream()
                .limit(TASKS_NAMED)
                .map(ended -> Phrases.task(ended.attempt().task()))
                .toList();
        return tasks.size() + " tasks failed with the same kind of error, " + workers.size() + " times in total, on "
                + Phrases.and(List.copyOf(new TreeSet<>(workers))) + " (" + Phrases.list(names, tasks.size())
                + "). For example, " + example.attempt() + ": " + example.reason() + ".";
    }

    private String failure(TaskId task, List<JobHistoryEvent.AttemptEnded> failures) {
        JobHistoryEvent.AttemptEnded last = failures.get(failures.size() - 1);
        String outcome = job.task(task)
                .flatMap(Task::committed)
                .map(winner -> "; attempt " + winner.number() + " succeeded on " + winner.worker())
                .orElse("");
        return "Task " + Phrases.task(task) + " failed "
                + (failures.size() == 1 ? "once" : failures.size() + " times") + ", last on " + last.worker() + ": "
                + Phrases.sentence(last.reason() + outcome);
    }
}
