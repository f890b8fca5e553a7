package dev.jangada.core.state;

import dev.jangada.api.internal.JobId;
import dev.jangada.core.AttemptId;
import dev.jangada.core.Blob;
import dev.jangada.core.CounterSet;
import dev.jangada.core.EntryPosition;
import dev.jangada.core.Limits;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.command.JobSpec;
import dev.jangada.core.command.PlanSummary;
import dev.jangada.core.command.ShuffleSize;
import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.value.Checkpoints;
import dev.jangada.core.value.FailedAttempt;
import dev.jangada.core.value.FailureCause;
import dev.jangada.core.value.FetchFailure;
import dev.jangada.core.value.JobCounts;
import dev.jangada.core.value.MapOutputChange;
import dev.jangada.core.value.ReduceLayout;
import dev.jangada.core.value.ResumeState;
import dev.jangada.core.value.ShuffleState;
import dev.jangada.core.value.StateBytes;
import dev.jangada.core.value.Step;
import dev.jangada.core.value.StepsTaken;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A job, or one step of a multi-step job, with its tasks, counters and history. Mutable and owned by its
 * {@link ClusterState}. Only {@link EventApplier} changes it.
 */
public final class Job {
    private final JobId id;
    private final String token;
    private JobSpec spec;
    private final long submittedMillis;
    private final String incarnation;
    private final Map<TaskKind, Stage> stages = new EnumMap<>(TaskKind.class);
    private final CounterTable counters;
    private final JobHistory history;
    private final MapOutputLog changes = new MapOutputLog();
    private final ArrayDeque<FailedAttempt> failures = new ArrayDeque<>();
    private final ArrayList<Blob> splits = new ArrayList<>();
    private final FetchFailures fetchFailureLog = new FetchFailures();
    private long specBytes;
    private long splitBytes;
    private long failureBytes;
    private JobState state = JobState.SUBMITTED;
    private @Nullable FailureCause failureCause;
    private @Nullable PlanSummary plan;
    private long startedMillis;
    private long endedMillis;
    private long mapOutputsVersion;
    private ShuffleState shuffle = ShuffleState.NONE;
    private int failovers;
    private int skips;
    private JobCounts counts = JobCounts.NONE;
    private JobSteps steps = new JobSteps(null);
    private ResumeState resume = ResumeState.NONE;

    Job(JobId id, String token, JobSpec spec, long submittedMillis, String incarnation) {
        this(id, token, spec, submittedMillis, incarnation, new CounterTable(), new JobHistory());
    }

    private Job(
            JobId id,
            String token,
            JobSpec spec,
            long submittedMillis,
            String incarnation,
            CounterTable counters,
            JobHistory history) {
        this.id = id;
        this.token = token;
        this.spec = spec;
        this.submittedMillis = submittedMillis;
        this.incarnation = incarnation;
        this.counters = counters;
        this.history = history;
        this.specBytes = StateBytes.of(spec);
    }

    /** Creates a later step of the job {@code first}. */
    static Job of(Step step, Job first, long millis) {
        Job job = new Job(step.id(), "", first.spec, millis, first.incarnation);
        job.steps = new JobSteps(step);
        job.counters.registerNames(first.counters().values().keySet());
        return job;
    }

    static Job of(ClusterImage.JobImage image) {
        Job job = new Job(
                image.id(),
                image.token(),
                image.spec(),
                image.submittedMillis(),
                image.incarnation(),
                CounterTable.of(image),
                JobHistory.of(image.history(), image.historyDropped()));
        job.state = image.state();
        job.failureCause = image.failureCause().orElse(null);
        job.plan = image.plan().orElse(null);
        job.startedMillis = image.startedMillis();
        job.endedMillis = image.endedMillis();
        job.shuffle = image.shuffle();
        job.failovers = image.failovers();
        job.counts = image.counts();
        job.steps = JobSteps.of(image.steps());
        job.resume = image.resume();
        image.recentFailures().forEach(job::remember);
        image.splits().forEach(job::addSplit);
        image.stages().forEach(stage -> job.stages.put(stage.kind(), Stage.of(image.id(), stage)));
        job.mapOutputsVersion = image.mapOutputsVersion();
        image.fetchFailures().forEach(job.fetchFailureLog::add);
        job.rebuildDerivedState();
        job.markMapStage();
        return job;
    }

    /** Rebuilds the counter sums, the skip count and the map output log from the tasks. */
    private void rebuildDerivedState() {
        changes.resetTo(mapOutputsVersion);
        for (Stage stage : stages.values()) {
            for (int i = 0; i < stage.size(); i++) {
                Task task = stage.taskOrNull(i);
                if (task != null) {
                    skips += task.restrictions().skips().size();
                    task.committed().ifPresent(attempt -> counters.add(attempt.counters()));
                    if (task.lastChange() > 0) {
                        changes.set(task.lastChange(), i);
                    }
                }
            }
        }
    }

    ClusterImage.JobImage image() {
        List<ClusterImage.StageImage> stageImages = new ArrayList<>();
        stages.values().forEach(stage -> stageImages.add(stage.image()));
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
                plan(),
                splits,
                stageImages,
                mapOutputsVersion,
                counters.names(),
                failovers,
                counts,
                List.copyOf(failures),
                history.entries(),
                history.dropped(),
                shuffle,
                List.copyOf(fetchFailureLog.all()),
                steps.image(),
                resume);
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

    /** Returns the plan, once there is one. Its shared data is dropped when the maps and reduces are done. */
    public Optional<PlanSummary> plan() {
        return Optional.ofNullable(plan);
    }

    /** Returns the splits added so far. They are dropped when the maps and reduces are done. */
    public List<Blob> splits() {
        return Collections.unmodifiableList(splits);
    }

    /** Returns the total size of the splits. */
    public long splitBytes() {
        return splitBytes;
    }

    /** Returns the size that counts against {@link Limits#STATE_BYTES}. */
    public long stateBytes() {
        long shared = plan == null ? 0 : plan.shared().size() + plan.outline().bytes();
        long own = steps.isLaterStep() ? 0 : specBytes; // A later step shares the spec of the first.
        return own + splitBytes + shared + failureBytes + steps.bytes() + resume.bytes() + shuffle.bytes();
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

    /** Returns a version number that increases whenever a map output is committed or lost. */
    public long mapOutputsVersion() {
        return mapOutputsVersion;
    }

    /** Returns the number of leader changes while the job was live. */
    public int failovers() {
        return failovers;
    }

    /** Returns the numbers of started, failed, lost and live attempts. */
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

    /**
     * Returns the counters of the committed attempts. For a multi-step job, these are the sums over the completed steps
     * that were not rolled back.
     */
    public CounterSet counters() {
        return steps.taken().map(StepsTaken::counters).orElseGet(counters::totals);
    }

    /** Returns the counters of this step alone. */
    public CounterSet stepCounters() {
        return counters.totals();
    }

    /** Returns a counter of a committed attempt, or 0 if the attempt has no counter of that name. */
    public long counter(Attempt attempt, String name) {
        return counters.of(attempt.counters(), name);
    }

    /** Returns the state of a multi-step job. */
    public JobSteps steps() {
        return steps;
    }

    /** Returns whether the job is paused or held, and how it was resumed. Only the first step has this state. */
    public ResumeState resume() {
        return resume;
    }

    /** Returns when a held job will be cleaned up, or empty if the job is not held. */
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

    void setResume(ResumeState changed) {
        resume = changed;
    }

    /** Replaces the spec and forgets the failures, which say nothing about the new code or the workers. */
    void revise(JobSpec revised) {
        spec = revised;
        specBytes = StateBytes.of(revised);
        failures.clear();
        failureBytes = 0;
        for (Stage stage : stages.values()) {
            for (int i = 0; i < stage.size(); i++) {
                Task task = stage.taskOrNull(i);
                if (task != null && task.state() != TaskState.COMMITTED) {
                    skips -= task.restrictions().skips().size();
                    task.forgetFailures();
                }
            }
        }
    }

    void addCheck() {
        Stage checks = stages.get(TaskKind.CHECK);
        stages.put(
                TaskKind.CHECK,
                checks == null ? new Stage(id, TaskKind.CHECK, 1, TaskState.READY) : checks.withReadyTask());
    }

    /** Returns the number of distinct counter names. */
    public int counterNames() {
        return counters.size();
    }

    /** Returns whether any attempt has reported a counter of this name. */
    public boolean hasCounter(String name) {
        return counters.contains(name);
    }

    /** Returns the number of records that the tasks skip. */
    public int skips() {
        return skips;
    }

    void countSkip() {
        skips++;
    }

    /** Returns the pairs of workers between which a fetch failed, oldest first. */
    public Collection<FetchFailure> fetchFailures() {
        return fetchFailureLog.all();
    }

    FetchFailures fetchFailureLog() {
        return fetchFailureLog;
    }

    CounterTable counterTable() {
        return counters;
    }

    /**
     * Returns the stages in the order of {@link TaskKind}. The PLAN stage exists from the start, and the others are
     * added later.
     */
    public Collection<Stage> stages() {
        return Collections.unmodifiableCollection(stages.values());
    }

    /** Returns the stage of {@code kind}, if it exists yet. */
    public Optional<Stage> stage(TaskKind kind) {
        return Optional.ofNullable(stages.get(kind));
    }

    @Nullable
    Stage stageOrNull(TaskKind kind) {
        return stages.get(kind);
    }

    /** Returns the task, if it exists and has been assigned at least once. */
    public Optional<Task> task(TaskId task) {
        Stage stage = stages.get(task.kind());
        return stage == null || task.index() >= stage.size()
                ? Optional.empty()
                : Optional.ofNullable(stage.taskOrNull(task.index()));
    }

    /** Returns the attempt, if it is still retained. */
    public Optional<Attempt> attempt(AttemptId attempt) {
        return task(attempt.task()).flatMap(task -> task.attempt(attempt.number()));
    }

    /** Returns the committed attempts that wrote an output part, in part order. These are the parts to publish. */
    public List<Attempt> committedParts() {
        List<Attempt> winners = new ArrayList<>();
        for (TaskKind kind : List.of(TaskKind.MAP, TaskKind.REDUCE)) {
            Stage stage = stages.get(kind);
            for (int i = 0; stage != null && i < stage.size(); i++) {
                Task task = stage.state(i) == TaskState.COMMITTED ? stage.taskOrNull(i) : null;
                if (task != null) {
                    task.committed()
                            .filter(attempt -> attempt.part().isPresent())
                            .ifPresent(winners::add);
                }
            }
        }
        return winners;
    }

    /**
     * Returns whether a reduce task may still read the map outputs. If another step follows, they are needed until this
     * step ends, because a reduce may have to be rerun.
     */
    public boolean needsMapOutputs() {
        Stage reduces = stages.get(TaskKind.REDUCE);
        if (state != JobState.RUNNING || reduces == null) {
            return false;
        }
        return !reduces.isCommitted() || steps.hasNext();
    }

    /** Returns whether rerunning a map gives the same output. It is true until the job is planned. */
    public boolean isDeterministic() {
        return plan == null || plan.deterministic();
    }

    /** Returns whether the stage of {@code kind} exists and all of its tasks are committed. */
    public boolean isCommitted(TaskKind kind) {
        Stage stage = stages.get(kind);
        return stage != null && stage.isCommitted();
    }

    /** Returns the latest change of each map output that changed after {@code version}, in the order of the changes. */
    public List<MapOutputChange> mapOutputsSince(long version) {
        List<MapOutputChange> since = new ArrayList<>();
        Stage maps = stages.get(TaskKind.MAP);
        if (version >= mapOutputsVersion) {
            return since;
        }
        for (long at = Math.max(0, version) + 1; maps != null && at <= mapOutputsVersion; at++) {
            int map = changes.mapAt(at);
            Task task = map < 0 ? null : maps.taskOrNull(map);
            if (task != null && task.lastChange() == at) {
                task.lastCommitted()
                        .ifPresent(attempt -> since.add(new MapOutputChange(
                                map, attempt.number(), attempt.worker(), attempt.state() == AttemptState.OUTPUT_LOST)));
            }
        }
        return since;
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
        if (to != JobState.PLANNING && to != JobState.RUNNING) {
            steps.setNext(null);
            steps.updateCheckpoints(
                    Checkpoints::withoutLatest); // There is no checkpoint yet, or no step is left to need it.

            dropSplits();
        }
    }

    void markStarted(long millis) {
        if (startedMillis == 0) {
            startedMillis = millis;
        }
    }

    void planned(PlanSummary found) {
        plan = found;
        addStage(TaskKind.MAP, found.maps(), TaskState.READY);
        addStage(TaskKind.REDUCE, found.reduces(), TaskState.BLOCKED);
        addStage(TaskKind.PUBLISH, found.publishes() && !steps.isLaterStep() ? 1 : 0, TaskState.BLOCKED);
        markMapStage();
    }

    private void markMapStage() {
        if (plan != null && plan.reduces() > 0) {
            stage(TaskKind.MAP).ifPresent(Stage::markFeedsReduces);
        }
    }

    /** Returns whether the single task of a tentative plan has asked for ordinary steps. */
    public boolean hasOutgrownOneTask() {
        return plan != null
                && plan.isTentative()
                && isCommitted(TaskKind.REDUCE)
                && steps.taken().isPresent();
    }

    /** Returns the measured sizes of the step and the layout of its reduce tasks. */
    public ShuffleState shuffle() {
        return shuffle;
    }

    /** Counts the output of a task that is about to commit, unless it has committed before. */
    void measure(Task task, ShuffleSize size) {
        if (!size.equals(ShuffleSize.NONE) && !task.hasCommittedBefore()) {
            shuffle = shuffle.plus(size, task.kind() == StepResult.producerKind(this));
        }
    }

    /** Replaces the planned reduce tasks, none of which has been assigned. */
    void sizeReduces(ReduceLayout layout) {
        shuffle = shuffle.with(layout);
        addStage(TaskKind.REDUCE, layout.tasks(), TaskState.BLOCKED);
    }

    void addStage(TaskKind kind, int size, TaskState initial) {
        stages.put(kind, new Stage(id, kind, size, initial));
    }

    void addSplit(Blob split) {
        splits.add(split);
        splitBytes += split.size();
    }

    void dropSplits() {
        splits.clear();
        splitBytes = 0;
        if (plan != null && plan.shared().size() > 0) {
            plan = plan.withoutShared();
        }
    }

    void mapOutputChanged(Task map) {
        mapOutputsVersion++;
        map.changedAt(mapOutputsVersion);
        changes.append(map.index());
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
