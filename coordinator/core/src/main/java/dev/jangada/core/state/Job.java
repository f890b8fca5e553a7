package dev.jangada.core.state;

import dev.jangada.api.Priority;
import dev.jangada.core.AttemptId;
import dev.jangada.core.CounterSet;
import dev.jangada.core.EntryPosition;
import dev.jangada.core.JobId;
import dev.jangada.core.Limits;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.cause.FailureCause;
import dev.jangada.core.collection.JobHistory;
import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.StepState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.StepSpec;
import dev.jangada.core.progress.Checkpoint;
import dev.jangada.core.progress.Checkpoints;
import dev.jangada.core.progress.FinishedWork;
import dev.jangada.core.progress.JobCounts;
import dev.jangada.core.progress.OutputTotals;
import dev.jangada.core.progress.ResumeState;
import dev.jangada.core.progress.StepsTaken;
import dev.jangada.core.report.PartMetadata;
import dev.jangada.core.retry.DeathCount;
import dev.jangada.core.retry.FailedAttempt;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.summary.SlowLine;
import dev.jangada.core.summary.StepSummaries;
import dev.jangada.core.summary.TimeUse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A job with its steps, checkpoints and history, and with the tasks that publish, abort and check it. A job runs one
 * step at a time. Mutable and owned by its {@link ClusterState}. Only {@link EventApplier} changes it.
 */
public final class Job {
    private final JobId id;
    private final String token;
    private final long submittedMillis;
    private final String incarnation;
    private final NavigableMap<Integer, Step> steps = new TreeMap<>();
    private final Map<TaskKind, Stage> stages = new EnumMap<>(TaskKind.class);
    private final ArrayDeque<FailedAttempt> failures = new ArrayDeque<>();
    private final TaskDeaths deaths = new TaskDeaths();
    private JobSpec spec;
    private JobState state = JobState.SUBMITTED;
    private @Nullable FailureCause failureCause;
    private long startedMillis;
    private long endedMillis;
    private int failovers;
    private JobCounts counts = JobCounts.NONE;
    private JobHistory history = new JobHistory();
    private StepsTaken taken = StepsTaken.NONE;
    private Checkpoints checkpoints = Checkpoints.NONE;
    private StepSummaries summaries = StepSummaries.NONE;
    private ResumeState resume = ResumeState.NONE;
    private @Nullable OutputTotals summarized;
    private @Nullable UndoneSteps undone;
    private List<SlowLine> slowLines = List.of();
    private @Nullable TimeUse timeUse;

    /** The following sizes are derived from the other fields. */
    private long specBytes;

    private long failureBytes;
    private long summaryBytes;

    /** The size of a summarized job, which no longer changes. There are thousands, and each submission adds them up. */
    private long finalBytes;

    /** Creates a job with its first step. */
    Job(JobId id, String token, JobSpec spec, long submittedMillis, String incarnation) {
        this.id = id;
        this.token = token;
        this.spec = spec;
        this.submittedMillis = submittedMillis;
        this.incarnation = incarnation;
        this.specBytes = StateBytes.of(spec);
        steps.put(1, new Step(this, StepSpec.first(id), submittedMillis, List.of()));
    }

    static Job of(ClusterImage.JobImage image) {
        Job job = new Job(image.id(), image.token(), image.spec(), image.submittedMillis(), image.incarnation());
        job.state = image.state();
        job.failureCause = image.failureCause().orElse(null);
        job.startedMillis = image.startedMillis();
        job.endedMillis = image.endedMillis();
        job.failovers = image.failovers();
        job.counts = image.counts();
        job.history = JobHistory.of(image.history(), image.historyDropped());
        job.taken = image.taken();
        job.checkpoints = image.checkpoints();
        job.setSummaries(image.summaries());
        job.resume = image.resume();
        job.slowLines = image.slowLines();
        job.timeUse = image.timeUse().orElse(null);
        job.summarized = image.summarized().orElse(null);
        job.undone = image.undone().map(steps -> UndoneSteps.of(job, steps)).orElse(null);
        image.recentFailures().forEach(job::remember);
        job.deaths.restore(image.deaths());
        image.stages().forEach(stage -> job.stages.put(stage.kind(), Stage.of(StepId.first(job.id), stage)));
        image.steps().forEach(step -> job.steps.put(step.spec().id().number(), Step.of(job, step)));
        if (job.currentStep().state().isWorking()) {
            job.results(job.currentStep()).forEach(result -> result.setResultNeeded(true));
        }
        job.finalBytes = job.measure();
        return job;
    }

    ClusterImage.JobImage image() {
        return new ClusterImage.JobImage(
                id,
                token,
                spec,
                state,
                failureCause(),
                submittedMillis,
                incarnation,
                startedMillis,
                endedMillis,
                steps.values().stream().map(Step::image).toList(),
                stages.values().stream().map(Stage::image).toList(),
                failovers,
                counts,
                List.copyOf(failures),
                history.entries(),
                history.dropped(),
                taken,
                checkpoints,
                summaries,
                resume,
                summarized(),
                undone().map(UndoneSteps::image),
                deaths.image(),
                slowLines,
                timeUse());
    }

    public JobId id() {
        return id;
    }

    /**
     * Returns the name of the cluster incarnation in which the job was submitted, or an empty string if it had none.
     */
    public String incarnation() {
        return incarnation;
    }

    /** Returns the idempotency token with which the client submitted the job. */
    public String token() {
        return token;
    }

    public JobSpec spec() {
        return spec;
    }

    public JobState state() {
        return state;
    }

    public boolean isEnded() {
        return state.isEnded();
    }

    /** Returns why the job is failing, has failed or was cancelled. */
    public Optional<FailureCause> failureCause() {
        return Optional.ofNullable(failureCause);
    }

    public long submittedMillis() {
        return submittedMillis;
    }

    /** Returns when the first attempt was assigned, or 0 if none has been. */
    public long startedMillis() {
        return startedMillis;
    }

    /** Returns when the job reached a final state, or 0 if it has not. */
    public long endedMillis() {
        return endedMillis;
    }

    /** Returns the number of leader changes while the job was live. */
    public int failovers() {
        return failovers;
    }

    /** Returns the numbers of started, failed, lost and live attempts, in all steps. */
    public JobCounts counts() {
        return counts;
    }

    /** Returns the most recent failed attempts, and lost attempts that have a log tail, oldest first. */
    public Collection<FailedAttempt> recentFailures() {
        return Collections.unmodifiableCollection(failures);
    }

    /** Returns a copy of the history, oldest first. It may have a gap; see {@link #historyDropped}. */
    public List<HistoryEntry> history() {
        return history.entries();
    }

    /** Returns how many history entries were dropped after the first {@link Limits#HISTORY_HEAD}. */
    public long historyDropped() {
        return history.dropped();
    }

    /** Returns the size that counts against the memory quota. */
    public long stateBytes() {
        return isSummarized() ? finalBytes : measure();
    }

    private long measure() {
        long bytes = StateBytes.JOB
                + specBytes
                + history.stateBytes()
                + failureBytes
                + deaths.stateBytes()
                + resume.bytes()
                + slowLines.stream()
                        .mapToLong(each -> StateBytes.of(each.line()))
                        .sum()
                + resume.pending()
                        .map(next -> StateBytes.of(next.request().applyTo(spec)))
                        .orElse(0L)
                + undoneBytes()
                + checkpoints.latest().map(Checkpoint::bytes).orElse(0L);
        for (Step step : steps.values()) {
            bytes += step.stateBytes();
        }
        for (Stage stage : stages.values()) {
            bytes += StateBytes.STAGE + stage.usedBytes();
        }
        return bytes;
    }

    /** Returns the part of {@link #stateBytes} that a summary would free. It is 0 unless the job has ended. */
    public long reclaimableBytes() {
        return isEnded() && !isSummarized()
                ? steps.values().stream().mapToLong(Step::usedBytes).sum()
                : 0;
    }

    /** Returns the part of {@link #stateBytes} that has grown without a reservation, mostly through retries. */
    public long unreservedBytes() {
        Step step = currentStep();
        return history.stateBytes()
                + failureBytes
                + deaths.stateBytes()
                + Math.max(0, step.usedBytes() - step.reservedBytes());
    }

    /** Returns the part of {@link #stateBytes} that is in the steps to which the job may roll forward. */
    public long undoneBytes() {
        return undone == null ? 0 : undone.stateBytes();
    }

    /**
     * Returns the steps that are still in the state, oldest first: the first step, the steps whose results may still be
     * read, and the current step. A loop can have thousands of steps, so the others have only {@link #summaries}.
     */
    public Collection<Step> steps() {
        return Collections.unmodifiableCollection(steps.values());
    }

    /** Returns a step of this job, if it is still in the state. */
    public Optional<Step> step(StepId step) {
        return step.job().equals(id) ? Optional.ofNullable(steps.get(step.number())) : Optional.empty();
    }

    /**
     * Returns the first step. It stays in the state, because its PLAN task creates the staging directory, and its plan
     * says whether the job publishes.
     */
    public Step firstStep() {
        return steps.firstEntry().getValue();
    }

    /** Returns the step that is running or ran last. */
    public Step currentStep() {
        return steps.lastEntry().getValue();
    }

    /** Returns the steps whose results {@code reader} may read from workers, oldest first. */
    public List<Step> results(Step reader) {
        return reader.spec().reads().stream()
                .flatMap(read -> step(read).stream())
                .toList();
    }

    /** Returns the position of the current step as users see it, from 1. Steps that were rolled back do not count. */
    public int position() {
        return taken.counted();
    }

    /** Returns the totals of the steps so far. */
    public StepsTaken taken() {
        return taken;
    }

    public Checkpoints checkpoints() {
        return checkpoints;
    }

    /** Returns the steps that the job left in a rollback, for as long as it may return to them. */
    public Optional<UndoneSteps> undone() {
        return Optional.ofNullable(undone);
    }

    /** Returns the summaries of the steps that have ended. */
    public StepSummaries summaries() {
        return summaries;
    }

    /** Returns the lines of its code in which its committed attempts spent the most time, the slowest first. */
    public List<SlowLine> slowLines() {
        return slowLines;
    }

    void addSlowLines(List<SlowLine> lines) {
        slowLines = SlowLine.sum(slowLines, lines);
    }

    /** Returns what {@link TimeMeter} had found when the job was summarized. */
    Optional<TimeUse> timeUse() {
        return Optional.ofNullable(timeUse);
    }

    void setTimeUse(TimeUse measured) {
        timeUse = measured;
    }

    /** Returns the size that counts against {@link Limits#SUMMARY_BYTES}. */
    public long summaryBytes() {
        return summaryBytes;
    }

    /** Returns the counters of the committed attempts of all steps that were not rolled back or discarded. */
    public CounterSet counters() {
        Step current = currentStep();
        boolean isSettled = current.state() == StepState.FINISHED || current.state() == StepState.DISCARDED;
        return isSettled ? taken.counters() : taken.counters().plus(current.counters());
    }

    /** Returns whether the single task of a tentative plan has asked for ordinary steps. */
    public boolean hasOutgrownOneTask() {
        Step first = firstStep();
        return first.plan().filter(PlanSummary::isTentative).isPresent()
                && first.isCommitted(TaskKind.REDUCE)
                && taken.last() > 1;
    }

    /** Returns the stages of the current step and then the job's own stages, in the order of {@link TaskKind}. */
    public List<Stage> stages() {
        List<Stage> all = new ArrayList<>(currentStep().stages());
        all.addAll(stages.values());
        return all;
    }

    /** Returns the stages of all steps that are still in the state, oldest first, and then the job's own stages. */
    public List<Stage> allStages() {
        List<Stage> all = new ArrayList<>();
        steps.values().forEach(step -> all.addAll(step.stages()));
        all.addAll(stages.values());
        return all;
    }

    /** Returns the job's own stage of {@code kind} or that of its current step, if it exists yet. */
    public Optional<Stage> stage(TaskKind kind) {
        return kind.belongsToJob()
                ? Optional.ofNullable(stages.get(kind))
                : currentStep().stage(kind);
    }

    /** Returns the stage that tasks with this step and kind belong to, if it is in the state. */
    public Optional<Stage> stage(StepId step, TaskKind kind) {
        return kind.belongsToJob() && step.isFirst() ? stage(kind) : step(step).flatMap(found -> found.stage(kind));
    }

    /** Returns the task, if it is in the state and has been assigned at least once. */
    public Optional<Task> task(TaskId task) {
        return stage(task.step(), task.kind())
                .filter(stage -> task.index() < stage.size())
                .flatMap(stage -> stage.task(task.index()));
    }

    /** Returns the attempt, if it is still retained. */
    public Optional<Attempt> attempt(AttemptId attempt) {
        return task(attempt.task()).flatMap(task -> task.attempt(attempt.number()));
    }

    /** Returns the deaths of workers that count against a task of the current step, or of the job itself. */
    public DeathCount deaths(TaskId task) {
        return deaths.isEmpty() ? DeathCount.NONE : deaths.of(place(task));
    }

    /** Returns those tasks of {@link #stages} that are suspected of killing workers. Some may not have run yet. */
    public List<TaskId> suspects() {
        List<TaskId> suspects = new ArrayList<>();
        for (Stage stage : deaths.isEmpty() ? List.<Stage>of() : stages()) {
            deaths.suspects(place(stage.id(0))).forEach(place -> suspects.add(stage.id(place.index())));
        }
        return suspects;
    }

    /** Returns those tasks of {@link #stages} against which a death counts. */
    public List<TaskId> tasksWithDeaths() {
        List<TaskId> tasks = new ArrayList<>();
        for (Stage stage : deaths.isEmpty() ? List.<Stage>of() : stages()) {
            deaths.counted(place(stage.id(0))).forEach(place -> tasks.add(stage.id(place.index())));
        }
        return tasks;
    }

    void retractDeath(TaskId task) {
        deaths.retract(place(task));
    }

    void countDeath(TaskId task) {
        deaths.count(place(task));
    }

    void clearDeaths(TaskId task) {
        deaths.clear(place(task));
    }

    private TaskDeaths.Place place(TaskId task) {
        TaskKind kind = task.kind();
        return kind.belongsToJob()
                ? new TaskDeaths.Place(0, kind, 0, task.index())
                : new TaskDeaths.Place(
                        position(), kind, stage(kind).map(Stage::size).orElse(0), task.index());
    }

    /** Returns whether the job has ended and its details were dropped. See {@link #summarize}. */
    public boolean isSummarized() {
        return summarized != null;
    }

    /** Returns the totals of the output of a summarized job, or empty if the job still has its details. */
    public Optional<OutputTotals> summarized() {
        return Optional.ofNullable(summarized);
    }

    /** Returns the totals of the output, which are 0 unless the job has succeeded. */
    public OutputTotals outputTotals() {
        if (summarized != null) {
            return summarized;
        }
        List<PartMetadata> parts = state != JobState.SUCCEEDED
                ? List.of()
                : currentStep().committedParts().stream()
                        .flatMap(attempt -> attempt.part().stream())
                        .toList();
        return new OutputTotals(
                parts.size(),
                parts.stream().mapToLong(PartMetadata::records).sum(),
                parts.stream().mapToLong(PartMetadata::bytes).sum());
    }

    /** Returns whether the job is paused or held, and how it was resumed. */
    public ResumeState resume() {
        return resume;
    }

    /** Returns whether the job is paused or held. */
    public boolean isSuspended() {
        return resume.suspension().isPresent();
    }

    /** Returns the log time at which a held job will be cleaned up, or empty if the job is not held. */
    public Optional<Long> heldUntilMillis() {
        long deadline = spec.options().deadlineMillis();
        return resume.suspension()
                .filter(suspension -> suspension.failure().isPresent())
                .map(held -> held.sinceMillis() + spec.options().hold().forMillis())
                .map(end -> deadline == 0 ? end : Math.min(end, submittedMillis + deadline));
    }

    /** Returns the hash of the spec with which the job was submitted. Resuming a job can change its spec. */
    public long submittedHash() {
        return resume.revision().map(ResumeState.Revision::submittedHash).orElseGet(() -> spec.hash());
    }

    void setPriority(Priority priority) {
        spec = spec.with(spec.origin().with(priority));
    }

    void setResume(ResumeState changed) {
        resume = changed;
    }

    /** Replaces the spec and forgets the failures, which say nothing about the new code or the workers. */
    void revise(JobSpec revised) {
        spec = revised;
        specBytes = StateBytes.of(revised);
        slowLines = List.of();
        failures.clear();
        failureBytes = 0;
        deaths.clear();
        steps.values().forEach(Step::forgetFailures);
        stages.values().forEach(Stage::forgetFailures);
    }

    void addCheck() {
        if (stages.computeIfPresent(TaskKind.CHECK, (kind, checks) -> checks.withReadyTask()) == null) {
            addStage(TaskKind.CHECK, 1, TaskState.READY);
        }
    }

    void addStage(TaskKind kind, int size, TaskState initial) {
        stages.put(kind, new Stage(StepId.first(id), kind, size, initial));
    }

    /** Adds the next step, which replaces the current one if that was discarded. */
    Step begin(StepSpec next, long millis) {
        if (currentStep().state() == StepState.DISCARDED) {
            remove(currentStep());
        }
        taken = taken.begun(next.id());
        Step step = new Step(this, next, millis, taken.counters().values().keySet());
        steps.put(next.id().number(), step);
        return step;
    }

    /** Removes a step that nothing needs any more, unless it is the first. */
    void remove(Step step) {
        if (!step.id().isFirst()) {
            steps.remove(step.id().number());
        }
    }

    void finished(Step step) {
        taken = taken.done(step.counters(), step.skips(), step.work());
    }

    /** Adds the counters of the PUBLISH task, which commits after the last step has finished. */
    void published(CounterSet counters) {
        taken = new StepsTaken(
                taken.since(),
                taken.last(),
                taken.undone(),
                taken.counters().plus(counters),
                taken.skips(),
                taken.work());
    }

    /** Returns to the checkpoint, or to the beginning if there is none. */
    void rollBack(long millis) {
        taken = checkpoints.latest().map(taken::backTo).orElseGet(taken::undo);
        checkpoints = checkpoints.rolledBack(millis);
    }

    void setUndone(@Nullable UndoneSteps changed) {
        undone = changed;
    }

    /** Replaces the current step, which has been discarded, with the steps that the job left in a rollback. */
    void rollForward(UndoneSteps to) {
        remove(currentStep());
        to.steps().forEach(step -> steps.put(step.id().number(), step));
        taken = taken.forwardTo(to.taken());
        checkpoints = checkpoints.withLatestOf(to.checkpoints());
        setSummaries(summaries.before(to.current().id().number()));
        undone = null;
    }

    /** Keeps no steps, the steps of the checkpoint, or all finished steps. */
    void keepSteps(int kept) {
        if (kept == 0) {
            taken = taken.keeping(0, CounterSet.EMPTY, 0, FinishedWork.NONE);
            checkpoints = checkpoints.withoutLatest();
        } else if (kept == position() - 1) {
            taken = taken.keeping(kept, taken.counters(), taken.skips(), taken.work());
        } else {
            Checkpoint to = checkpoints.latest().orElseThrow();
            taken = taken.keeping(kept, to.counters(), to.skips(), to.work());
        }
    }

    /**
     * Drops the tasks and details of the steps, and all but the last failures and history entries. The
     * spec, the token, the outcome with its log tail, the counters and the totals of the steps remain.
     */
    void summarize() {
        summarized = outputTotals();
        taken = new StepsTaken(taken.since(), taken.last(), taken.undone(), counters(), taken.skips(), taken.work());
        steps.replaceAll((number, step) -> step.withoutTasks());
        setSummaries(new StepSummaries(summaries.steps(), List.of(), summaries.upcoming(), summaries.dropped())
                .within(Limits.SUMMARY_BYTES_PER_SUMMARIZED_JOB));
        history = history.last(Limits.HISTORY_OF_SUMMARIZED_JOB);
        while (failures.size() > Limits.FAILURES_OF_SUMMARIZED_JOB) {
            failureBytes -= StateBytes.of(failures.removeFirst().failure());
        }
        deaths.clear();
        finalBytes = measure();
    }

    void setCheckpoints(Checkpoints changed) {
        checkpoints = changed;
    }

    void setSummaries(StepSummaries changed) {
        summaries = changed;
        summaryBytes = changed.bytes();
    }

    void transitionTo(JobState to, @Nullable FailureCause why, long millis) {
        state = to;
        if (why != null || to == JobState.SUCCEEDED) {
            failureCause = why;
        }
        if (to.isEnded()) {
            endedMillis = millis;
        }
        if (to.isStopping()) {
            resume = resume.with(Optional.empty());
        }
        if (!to.isWorking()) {
            checkpoints = checkpoints.withoutLatest(); // No step is left to need it.
        }
    }

    void markStarted(long millis) {
        if (startedMillis == 0) {
            startedMillis = millis;
        }
    }

    void remember(EntryPosition now, JobHistoryEvent what) {
        history.add(new HistoryEntry(now.timeMillis(), now.term(), now.index(), what));
    }

    void remember(FailedAttempt failed) {
        if (failures.size() == Limits.RECENT_FAILURES) {
            failureBytes -= StateBytes.of(failures.removeFirst().failure());
        }
        failures.addLast(failed);
        failureBytes += StateBytes.of(failed.failure());
    }

    void countFailover() {
        failovers++;
    }

    void setCounts(JobCounts changed) {
        counts = changed;
    }

    @Override
    public String toString() {
        return id.value();
    }
}
