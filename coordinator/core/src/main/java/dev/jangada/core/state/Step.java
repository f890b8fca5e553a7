package dev.jangada.core.state;

import dev.jangada.api.Resources;
import dev.jangada.core.Blob;
import dev.jangada.core.CounterSet;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.collection.FetchFailures;
import dev.jangada.core.collection.MapOutputChange;
import dev.jangada.core.collection.MapOutputLog;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.lifecycle.StepState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.plan.NextStep;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.ReduceLayout;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.plan.ShuffleState;
import dev.jangada.core.plan.StepLabel;
import dev.jangada.core.plan.StepSpec;
import dev.jangada.core.progress.FinishedWork;
import dev.jangada.core.progress.JobCounts;
import dev.jangada.core.retry.FetchFailure;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A step of a job: one plan, its map and reduce tasks, and their counters. Mutable and owned by its {@link Job}. Only
 * {@link EventApplier} changes it.
 */
public final class Step {
    private final Job job;
    private final StepSpec spec;
    private final long beganMillis;
    private final Map<TaskKind, Stage> stages = new EnumMap<>(TaskKind.class);
    private final ArrayList<Blob> splits = new ArrayList<>();
    private final CounterTable counters = new CounterTable();
    private final FetchFailures fetchFailureLog = new FetchFailures();
    private StepState state = StepState.PLANNING;
    private @Nullable PlanSummary plan;
    private @Nullable NextStep next;
    private long startedMillis;
    private long mapOutputsVersion;
    private ShuffleState shuffle = ShuffleState.NONE;
    private JobCounts counts = JobCounts.NONE;

    /** The following fields are derived from the others, and from the job's current step. */
    private final MapOutputLog changes = new MapOutputLog();

    private long splitBytes;
    private int skips;
    private boolean isResultNeeded;

    /** Creates a step with a ready PLAN task. The limit on {@code counterNames} applies to all steps together. */
    Step(Job job, StepSpec spec, long beganMillis, Iterable<String> counterNames) {
        this.job = job;
        this.spec = spec;
        this.beganMillis = beganMillis;
        counters.registerNames(counterNames);
        addStage(TaskKind.PLAN, 1, TaskState.READY);
    }

    static Step of(Job job, ClusterImage.StepImage image) {
        Step step = new Step(job, image.spec(), image.beganMillis(), image.counterNames());
        step.state = image.state();
        step.plan = image.plan().orElse(null);
        step.next = image.next().orElse(null);
        step.startedMillis = image.startedMillis();
        step.mapOutputsVersion = image.mapOutputsVersion();
        step.shuffle = image.shuffle();
        step.counts = image.counts();
        image.splits().forEach(step::addSplit);
        image.stages().forEach(stage -> step.stages.put(stage.kind(), Stage.of(step.id(), stage)));
        image.fetchFailures().forEach(step.fetchFailureLog::add);
        step.rebuildDerivedState();
        step.markMapStage();
        return step;
    }

    /** Rebuilds the counter sums, the skip count and the map output log from the tasks. */
    private void rebuildDerivedState() {
        changes.resetTo(mapOutputsVersion);
        for (Stage stage : stages.values()) {
            for (Task task : stage.assigned()) {
                skips += task.restrictions().skips().size();
                task.committed().ifPresent(attempt -> counters.add(attempt.counters()));
                if (task.lastChange() > 0) {
                    changes.set(task.lastChange(), task.index());
                }
            }
        }
    }

    ClusterImage.StepImage image() {
        return new ClusterImage.StepImage(
                spec,
                state,
                beganMillis,
                startedMillis,
                plan(),
                next(),
                splits,
                stages.values().stream().map(Stage::image).toList(),
                mapOutputsVersion,
                counters.names(),
                counts,
                shuffle,
                List.copyOf(fetchFailureLog.all()));
    }

    /** Returns a copy of a step that has ended, with empty stages. */
    Step withoutTasks() {
        Step copy = new Step(job, spec, beganMillis, List.of());
        copy.state = state;
        copy.plan = plan;
        copy.startedMillis = startedMillis;
        stages.keySet().forEach(kind -> copy.addStage(kind, 0, TaskState.BLOCKED));
        return copy;
    }

    public Job job() {
        return job;
    }

    public StepId id() {
        return spec.id();
    }

    /** Returns where the step starts and what it may read. */
    public StepSpec spec() {
        return spec;
    }

    public StepState state() {
        return state;
    }

    /** Returns when the step was created. */
    public long beganMillis() {
        return beganMillis;
    }

    /** Returns when its first attempt was assigned, or 0 if none has been. */
    public long startedMillis() {
        return startedMillis;
    }

    /** Returns the step that follows according to the plan. It is dropped when this step ends. */
    public Optional<NextStep> next() {
        return Optional.ofNullable(next);
    }

    /** Returns the label of the plan, if there is one. */
    public Optional<StepLabel> label() {
        return plan().flatMap(PlanSummary::label);
    }

    /** Returns whether the job's current step may read this step's result. */
    public boolean isResultNeeded() {
        return isResultNeeded;
    }

    /**
     * Returns whether workers must keep the step's description and files. They also need the first step while the job
     * has a task of its own to run, because such a task runs under that description.
     */
    public boolean isNeededOnWorkers() {
        boolean runsJobTask = !job.state().isWorking() || job.resume().pending().isPresent();
        return !job.isEnded() && (state.isWorking() || isResultNeeded || (id().isFirst() && runsJobTask));
    }

    /** Returns the numbers of started, failed, lost and live attempts of this step's tasks. */
    public JobCounts counts() {
        return counts;
    }

    /** Returns the committed map and reduce tasks. */
    FinishedWork work() {
        return stages.values().stream()
                .filter(stage -> stage.kind() != TaskKind.PLAN)
                .map(stage -> new FinishedWork(
                        stage.count(TaskState.COMMITTED), stage.totals().runMillis()))
                .reduce(FinishedWork.NONE, FinishedWork::plus);
    }

    /** Returns the sums of the counters of the committed attempts. */
    public CounterSet counters() {
        return counters.totals();
    }

    /** Returns the stages in the order of {@link TaskKind}. Only the PLAN stage exists before the plan is committed. */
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

    /** Returns the size that counts against the memory quota. */
    long stateBytes() {
        long planBytes = plan == null ? 0 : plan.bytes();
        long nextBytes = next == null ? 0 : next.from().size();
        long bytes = spec.from().size() + splitBytes + planBytes + nextBytes + shuffle.bytes();
        for (Stage stage : stages.values()) {
            bytes += StateBytes.STAGE + StateBytes.WAITING_TASK * stage.size();
        }
        return bytes + Math.max(reservedBytes(), usedBytes());
    }

    /** Returns what the plan has reserved for the tasks. A step that has ended keeps only what it uses. */
    long reservedBytes() {
        long tasks = 0;
        for (Stage stage : stages.values()) {
            tasks += stage.size();
        }
        return state.isWorking() ? StateBytes.RESERVED_PER_TASK * tasks : 0;
    }

    /** Returns the estimated heap size of what grows while the tasks run. */
    long usedBytes() {
        long bytes = counters.stateBytes() + StateBytes.SKIP * skips;
        for (Stage stage : stages.values()) {
            bytes += stage.usedBytes();
        }
        return bytes;
    }

    /** Returns the plan, once there is one. Its shared data is dropped when the maps and reduces are done. */
    public Optional<PlanSummary> plan() {
        return Optional.ofNullable(plan);
    }

    /** Returns the splits added so far. They are dropped when the maps and reduces are done. */
    public List<Blob> splits() {
        return Collections.unmodifiableList(splits);
    }

    /** Returns a version number that increases whenever a map output is committed or lost. */
    public long mapOutputsVersion() {
        return mapOutputsVersion;
    }

    /** Returns a counter of a committed attempt, or 0 if the attempt has no counter of that name. */
    public long counter(Attempt attempt, String name) {
        return counters.of(attempt.counters(), name);
    }

    /** Returns whether a counter of the step or of its job would not fit in a {@code long} with these values added. */
    public boolean wouldOverflow(String name, LongStream values) {
        BigInteger sum = values.mapToObj(BigInteger::valueOf).reduce(counters.total(name), BigInteger::add);
        long earlier = job.taken().counters().values().getOrDefault(name, 0L);
        return Math.max(sum.bitLength(), sum.add(BigInteger.valueOf(earlier)).bitLength()) >= Long.SIZE;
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

    /** Returns the pairs of workers between which a fetch failed, oldest first. */
    public Collection<FetchFailure> fetchFailures() {
        return fetchFailureLog.all();
    }

    /** Returns the committed attempts that wrote an output part, in part order. These are the parts to publish. */
    public List<Attempt> committedParts() {
        return Stream.of(TaskKind.MAP, TaskKind.REDUCE)
                .flatMap(kind -> committed(kind).stream())
                .filter(winner -> winner.part().isPresent())
                .toList();
    }

    /** Returns the committed attempts of one stage, in task order. The caller may change the list. */
    List<Attempt> committed(TaskKind kind) {
        List<Attempt> winners = new ArrayList<>();
        stage(kind)
                .ifPresent(stage ->
                        stage.assigned().forEach(task -> task.committed().ifPresent(winners::add)));
        return winners;
    }

    /** Returns the retained attempts of all stages, in task order. The caller may change the list. */
    List<Attempt> attempts() {
        List<Attempt> attempts = new ArrayList<>();
        stages().forEach(stage -> stage.assigned().forEach(task -> attempts.addAll(task.attempts())));
        return attempts;
    }

    /**
     * Returns whether a reduce task may still read the map outputs. If another step follows, they are needed until this
     * step ends, because a reduce may have to be rerun.
     */
    public boolean needsMapOutputs() {
        Stage reduces = stages.get(TaskKind.REDUCE);
        if (state != StepState.RUNNING || reduces == null) {
            return false;
        }
        return !reduces.isCommitted() || next != null;
    }

    /** Returns whether rerunning a map gives the same output. It is true until the step is planned. */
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

    /** Returns the measured sizes of the step and the layout of its reduce tasks. */
    public ShuffleState shuffle() {
        return shuffle;
    }

    void countSkip() {
        skips++;
    }

    FetchFailures fetchFailureLog() {
        return fetchFailureLog;
    }

    CounterTable counterTable() {
        return counters;
    }

    private void markMapStage() {
        if (plan != null && plan.reduces() > 0) {
            stage(TaskKind.MAP).ifPresent(Stage::markFeedsReduces);
        }
    }

    /** Counts the output of a task that is about to commit, unless it has committed before. */
    void measure(Task task, ShuffleSize size) {
        boolean isResult = task.kind() == StepResult.producerKind(this);
        if (!size.equals(ShuffleSize.NONE) && !task.hasCommittedSince(isResult ? shuffle.resultSinceMillis() : 0)) {
            shuffle = shuffle.plus(size, isResult);
        }
    }

    void forgetResultSize(long nowMillis) {
        shuffle = shuffle.withoutResult(nowMillis);
    }

    void setNext(@Nullable NextStep following) {
        next = following;
    }

    /** Replaces the planned reduce tasks, none of which has been assigned. */
    void sizeReduces(ReduceLayout layout) {
        shuffle = shuffle.with(layout);
        addStage(TaskKind.REDUCE, layout.tasks(), TaskState.BLOCKED);
    }

    void addSplit(Blob split) {
        splits.add(split);
        splitBytes += StateBytes.SPLIT + split.size();
    }

    void dropSplits() {
        splits.clear();
        splits.trimToSize();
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

    void markStarted(long millis) {
        if (startedMillis == 0) {
            startedMillis = millis;
        }
    }

    void setNeeds(List<Resources> needs) {
        plan = plan == null ? null : plan.withNeeds(needs);
    }

    void planned(PlanSummary found, @Nullable NextStep following) {
        state = StepState.RUNNING;
        plan = found;
        next = following;
        addStage(TaskKind.MAP, found.maps(), TaskState.READY);
        addStage(TaskKind.REDUCE, found.reduces(), TaskState.BLOCKED);
        markMapStage();
    }

    void end(StepState to) {
        state = to;
        next = null;
        dropSplits();
    }

    /** Resets the budgets and skipped records of the tasks that are not committed. */
    void forgetFailures() {
        stages.values().forEach(stage -> skips -= stage.forgetFailures());
    }

    void setResultNeeded(boolean byCurrentStep) {
        isResultNeeded = byCurrentStep;
    }

    void setCounts(JobCounts changed) {
        counts = changed;
    }

    private void addStage(TaskKind kind, int size, TaskState initial) {
        stages.put(kind, new Stage(id(), kind, size, initial));
    }

    @Override
    public String toString() {
        return id().value();
    }
}
