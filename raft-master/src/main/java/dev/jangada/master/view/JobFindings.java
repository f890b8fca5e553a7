package dev.jangada.master.view;

import dev.jangada.api.JobId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.policy.Exclusion;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.AttemptState;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.HistoryEntry;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.JobHistoryEvent;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.Task;
import dev.jangada.core.state.TermRecord;
import dev.jangada.core.state.Worker;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.StringJoiner;
import java.util.TreeSet;

/**
 * Derives findings from a job's history and attempts, in sentences: failovers and what they cost, what was lost with
 * workers, what failed. Each claim is looked up in the attempts, not assumed. Used once.
 */
final class JobFindings {
    private static final int FAILED_TASKS_NAMED = 20;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

    private final Job job;
    private final JobWithSteps whole;
    private final ClusterState state;
    private final ZoneId zone;
    private final List<Task> tasks = new ArrayList<>();
    private final List<String> findings = new ArrayList<>();

    JobFindings(Job job, ClusterState state, ZoneId zone) {
        this.job = job;
        this.state = state;
        this.zone = zone;
        this.whole = JobWithSteps.of(job, state);
        for (Job step : whole.known()) {
            for (Stage stage : step.stages()) {
                for (int i = 0; i < stage.size(); i++) {
                    stage.task(i).ifPresent(tasks::add);
                }
            }
        }
    }

    List<String> all() {
        List<HistoryEntry> history = job.history();
        for (HistoryEntry entry : history) {
            if (entry.what() instanceof JobHistoryEvent.LeaderChanged change) {
                findings.add(failover(entry, change));
            }
        }
        steps(history);
        findings.addAll(CheckpointFindings.of(job, history));
        losses(history).values().forEach(loss -> findings.add(loss.sentence()));
        failures(history);
        skips();
        storageRetries();
        if (whole.isUnsettled()) {
            findings.add(
                    "A loop ended with its last round, not by its condition: its result has not settled. Allow more rounds.");
        }
        findings.addAll(new BackupFindings(whole, this::at).all(history));
        exclusions();
        if (job.historyDropped() > 0) {
            findings.add(
                    job.historyDropped() + " entries of its history are not kept; what they told is missing here.");
        }
        job.verdict().ifPresent(verdict -> findings.add("It ends without a result: " + verdict.sentence() + "."));
        return findings;
    }

    /** Where it is among its steps, and what it has cost that results were lost after theirs. */
    private void steps(List<HistoryEntry> history) {
        whole.steps()
                .filter(steps -> !job.isEnded() && !steps.getCall().isEmpty() && steps.getAll() != 1)
                .ifPresent(steps -> findings.add(
                        whole.step().steps().writesCheckpoint()
                                ? "A checkpoint is being written (" + steps.getId() + ")."
                                : "Step " + steps.getNumber() + " (" + steps.getId() + ") computes " + steps.getCall()
                                        + "."));
        int first = 1;
        int last = 1;
        for (HistoryEntry entry : history) {
            if (entry.what() instanceof JobHistoryEvent.StepBegan began) {
                last = Step.number(began.step());
            } else if (entry.what() instanceof JobHistoryEvent.StepsUndone undone) {
                String where = CheckpointFindings.target(undone)
                        .map(to -> "went back to " + to + ",")
                        .orElse("began again from its inputs");
                int again = undone.rollback()
                        .map(JobHistoryEvent.Rollback::undoneSteps)
                        .orElse(last - first);
                findings.add("The job " + where + " at " + at(entry.timeMillis()) + ", for a result that it"
                        + " still needed was lost (" + undone.cause() + "): "
                        + Sentences.count(again, "finished step") + " had to be done once more.");
                first = last + 1;
            }
        }
    }

    private void skips() {
        List<String> skipped = new ArrayList<>();
        for (Task task : tasks) {
            task.caution().skips().forEach(record -> skipped.add(Sentences.task(task.id()) + ": " + record.where()));
        }
        if (!skipped.isEmpty()) {
            findings.add(Sentences.count(skipped.size(), "record") + " skipped, at each of which two attempts failed ("
                    + Sentences.list(skipped, skipped.size()) + ").");
        }
    }

    private void storageRetries() {
        Map<String, Long> counters = whole.counters().values();
        long throttled = counters.getOrDefault("jangada.storage.throttled", 0L);
        long failed = counters.getOrDefault("jangada.storage.failed", 0L);
        if (throttled + failed > 0) {
            findings.add("Finished tasks repeated requests to their storage, " + throttled + " after throttling and "
                    + failed
                    + " after a broken connection or a server error; the pauses add up to "
                    + Sentences.seconds(counters.getOrDefault("jangada.storage.waited.millis", 0L)) + ".");
        }
    }

    private void exclusions() {
        if (job.isEnded()) {
            return;
        }
        Exclusion exclusion = Exclusion.of(state, state.timeMillis());
        for (Worker worker : state.workers()) {
            exclusion
                    .from(whole.step().id(), worker.id())
                    .ifPresent(reason -> findings.add("Worker " + worker.id() + " gets no tasks: " + reason + "."));
        }
    }

    private String at(long millis) {
        String time = TIME.format(Instant.ofEpochMilli(millis).atZone(zone));
        return zone.equals(ZoneOffset.UTC)
                ? time + " UTC"
                : time
                        + DateTimeFormatter.ofPattern(" xxx")
                                .format(Instant.ofEpochMilli(millis).atZone(zone));
    }

    private String failover(HistoryEntry entry, JobHistoryEvent.LeaderChanged change) {
        String before = leaderBefore(entry.term()).orElse("");
        StringBuilder text = new StringBuilder(
                        before.equals(change.leader())
                                ? "Leader " + before + " was elected again"
                                : "Leader changed " + (before.isEmpty() ? "" : "from " + before + " ") + "to "
                                        + change.leader())
                .append(" in term ")
                .append(entry.term())
                .append(" at ")
                .append(at(entry.timeMillis()))
                .append(": no leader for ")
                .append(Sentences.outage(change.outageMillis()));
        OptionalLong next = tasks.stream()
                .flatMap(task -> task.attempts().stream())
                .filter(attempt -> attempt.term() == entry.term())
                .mapToLong(Attempt::assignedMillis)
                .min();
        next.ifPresent(millis -> text.append(", next task assigned ")
                .append(Sentences.seconds(Math.max(0, millis - entry.timeMillis())))
                .append(" after"));
        return text.append("; ").append(costOf(entry.timeMillis())).append('.').toString();
    }

    private Optional<String> leaderBefore(long term) {
        String leader = null;
        for (TermRecord record : state.terms()) {
            if (record.term() >= term) {
                break;
            }
            leader = record.leader();
        }
        return Optional.ofNullable(leader);
    }

    /** Which finished tasks have an attempt from after the failover though their output was there; and who went on. */
    private String costOf(long failoverMillis) {
        List<String> again = new ArrayList<>();
        int wentOn = 0;
        for (Task task : tasks) {
            boolean wasFinished = false;
            boolean isAgain = false;
            for (Attempt attempt : task.attempts()) {
                boolean endedBefore = attempt.endedMillis() > 0 && attempt.endedMillis() <= failoverMillis;
                wasFinished |= endedBefore && attempt.state() == AttemptState.COMMITTED;
                boolean assignedBefore = attempt.assignedMillis() < failoverMillis;
                isAgain |= !assignedBefore && wasFinished;
                boolean isGood = attempt.isLive() || attempt.state() == AttemptState.COMMITTED;
                wentOn += assignedBefore && !endedBefore && isGood ? 1 : 0;
            }
            if (isAgain) {
                again.add(Sentences.task(task.id()));
            }
        }
        String running = wentOn == 0 ? "" : Sentences.count(wentOn, "running attempt") + " went on across it; ";
        return running
                + (again.isEmpty()
                        ? "no finished task ran again because of it"
                        : Sentences.count(again.size(), "finished task") + " ran again: "
                                + Sentences.list(again, again.size()));
    }

    /** Holds the losses of one log entry with one worker. */
    private final class Loss {
        private final WorkerRef worker;
        private final long timeMillis;
        private final String cause;
        private final TreeSet<TaskId> lost = new TreeSet<>();
        private int outputs;
        private int attempts;

        private Loss(WorkerRef worker, long timeMillis, String cause) {
            this.worker = worker;
            this.timeMillis = timeMillis;
            String told = "worker " + worker + " was fenced: ";
            this.cause = cause.startsWith(told) ? cause.substring(told.length()) : cause;
        }

        private String sentence() {
            boolean isWorkerGone = attempts > 0 || state.trusted(worker).isEmpty();
            String what = Sentences.count(outputs, "finished map output") + " and "
                    + Sentences.count(attempts, "running attempt");
            String head = isWorkerGone
                    ? "Worker " + worker.worker() + " was lost at " + at(timeMillis) + " (" + cause + "): " + what
                            + " of this job were lost; "
                    : Sentences.count(outputs, "map output") + " on worker " + worker.worker()
                            + " could not be read at " + at(timeMillis) + " (" + cause + "); ";
            List<String> again = new ArrayList<>();
            List<String> open = new ArrayList<>();
            List<String> goOn = new ArrayList<>();
            List<String> over = new ArrayList<>();
            for (TaskId task : lost) {
                boolean isOver = state.job(task.job()).isEmpty();
                (isOver ? over : hasNewerAttempt(task) ? again : goesOn(task) ? goOn : open).add(Sentences.task(task));
            }
            StringJoiner text = new StringJoiner("; ", head, ".");
            add("these tasks ran again: ", again, text);
            add(job.isEnded() ? "not run again, for the job ended: " : "these are still to run again: ", open, text);
            add("these went on in another attempt: ", goOn, text);
            add("the steps of these are over: ", over, text);
            return text.toString();
        }

        private static void add(String fate, List<String> tasks, StringJoiner text) {
            if (!tasks.isEmpty()) {
                text.add(fate + Sentences.list(tasks, tasks.size()));
            }
        }

        /** Whether an attempt elsewhere, which was live at the time, is so still or has won since. */
        private boolean goesOn(TaskId task) {
            return whole.task(task).stream()
                    .flatMap(known -> known.attempts().stream())
                    .anyMatch(attempt -> attempt.assignedMillis() < timeMillis
                            && (attempt.isLive()
                                    || (attempt.state() == AttemptState.COMMITTED
                                            && attempt.endedMillis() >= timeMillis)));
        }

        private boolean hasNewerAttempt(TaskId task) {
            return whole.task(task).stream()
                    .flatMap(known -> known.attempts().stream())
                    .anyMatch(attempt -> attempt.assignedMillis() >= timeMillis);
        }
    }

    private record LossKey(long index, WorkerRef worker) {}

    private Map<LossKey, Loss> losses(List<HistoryEntry> history) {
        Map<LossKey, Loss> losses = new LinkedHashMap<>();
        for (HistoryEntry entry : history) {
            if (entry.what() instanceof JobHistoryEvent.OutputsLost lost) {
                Loss loss = losses.computeIfAbsent(
                        new LossKey(entry.index(), lost.holder()),
                        key -> new Loss(lost.holder(), entry.timeMillis(), lost.cause()));
                loss.outputs += lost.count();
                JobId step = lost.step().orElse(job.id());
                lost.maps().forEach(map -> loss.lost.add(new TaskId(step, TaskKind.MAP, map)));
                addUntold(lost, step, loss);
            } else if (entry.what() instanceof JobHistoryEvent.AttemptEnded ended
                    && ended.state() == AttemptState.LOST) {
                Loss loss = losses.computeIfAbsent(
                        new LossKey(entry.index(), ended.worker()),
                        key -> new Loss(ended.worker(), entry.timeMillis(), ended.why()));
                loss.attempts++;
                loss.lost.add(ended.attempt().task());
            }
        }
        return losses;
    }

    /** The history names the first 100 maps of an event only; the others are known by their attempts. */
    private void addUntold(JobHistoryEvent.OutputsLost event, JobId step, Loss loss) {
        int untold = event.count() - event.maps().size();
        for (Task task : tasks) {
            boolean isMap = task.id().kind() == TaskKind.MAP && task.id().job().equals(step);
            if (untold > 0 && isMap && hasLostOutput(task, event.holder())) {
                untold -= loss.lost.add(task.id()) ? 1 : 0;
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
            if (entry.what() instanceof JobHistoryEvent.AttemptEnded ended && ended.state() == AttemptState.FAILED) {
                failed.computeIfAbsent(ended.attempt().task(), task -> new ArrayList<>())
                        .add(ended);
            }
        }
        failed.entrySet().stream()
                .limit(FAILED_TASKS_NAMED)
                .forEach(task -> findings.add(failure(task.getKey(), task.getValue())));
        if (failed.size() > FAILED_TASKS_NAMED) {
            findings.add((failed.size() - FAILED_TASKS_NAMED) + " more tasks had failed attempts.");
        }
    }

    private String failure(TaskId task, List<JobHistoryEvent.AttemptEnded> failures) {
        JobHistoryEvent.AttemptEnded last = failures.get(failures.size() - 1);
        String outcome = whole.task(task)
                .flatMap(Task::committed)
                .map(winner -> "; attempt " + winner.number() + " succeeded on " + winner.worker())
                .orElse("");
        return "Task " + Sentences.task(task) + " failed "
                + (failures.size() == 1 ? "once" : failures.size() + " times") + ", last on " + last.worker() + ": "
                + last.why() + outcome + ".";
    }
}
