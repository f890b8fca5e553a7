package dev.jangada.core.state;

import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.lifecycle.TransitionListener;
import dev.jangada.core.lifecycle.Transitions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The tasks of one kind in a step or a job. A task takes one byte until it is first assigned, when it gets a
 * {@link Task} object. Mutable and owned by its {@link Step} or {@link Job}. Only {@link EventApplier} changes it.
 */
@SuppressWarnings("EnumOrdinal") // One byte per task. Ordinals are neither stored nor sent.
public final class Stage {
    private static final TaskState[] STATES = TaskState.values();
    private static final int BLOCK_TASKS = 256;

    private final StepId step;
    private final TaskKind kind;
    private final byte[] states;
    private final @Nullable Task[] tasks;
    private final int[] counts = new int[STATES.length];
    private final BitSet ready;

    /** The tasks that their first attempt has committed. */
    private final BitSet plain = new BitSet();

    /** For each block of tasks, a time after which none of its plain tasks has ended. It is derived from the tasks. */
    private final long[] plainUntilMillis;

    private final StageTotals totals = new StageTotals();

    /** One copy of each value that many attempts have in common. */
    private final Map<Object, Object> shared = new LinkedHashMap<>();

    /** No task below this index is ready. It saves a search through the finished tasks. */
    private int readyFrom;

    private int assignedTasks;

    /** No task at or above this index has been assigned. */
    private int assignedUntil;

    private int stored;
    private boolean feedsReduces;
    private long visits;

    Stage(StepId step, TaskKind kind, int size, TaskState initial) {
        this.step = step;
        this.kind = kind;
        this.states = new byte[size];
        this.tasks = new Task[size];
        this.ready = new BitSet(size);
        this.plainUntilMillis = new long[size / BLOCK_TASKS + 1];
        Arrays.fill(states, (byte) initial.ordinal());
        counts[initial.ordinal()] = size;
        ready.set(0, size, initial == TaskState.READY);
    }

    static Stage of(StepId step, ClusterImage.StageImage image) {
        Stage stage = new Stage(step, image.kind(), image.states().size(), TaskState.BLOCKED);
        for (int i = 0; i < image.states().size(); i++) {
            stage.set(i, image.states().get(i));
        }
        for (ClusterImage.TaskImage task : image.tasks()) {
            stage.tasks[task.index()] = Task.of(stage, task);
            stage.assignedTasks++;
            stage.assignedUntil = Math.max(stage.assignedUntil, task.index() + 1);
            stage.updatePlain(task.index());
            stage.stored += task.attempts().stream().anyMatch(ClusterImage.AttemptImage::isStored) ? 1 : 0;
        }
        return stage;
    }

    /** Returns a copy with one more task. The stage must have no live attempts, because workers refer to them. */
    Stage withReadyTask() {
        ClusterImage.StageImage image = image();
        List<TaskState> more = new ArrayList<>(image.states());
        more.add(TaskState.READY);
        return of(step, new ClusterImage.StageImage(kind, more, image.tasks()));
    }

    ClusterImage.StageImage image() {
        return new ClusterImage.StageImage(
                kind,
                IntStream.range(0, size()).mapToObj(this::state).toList(),
                assigned().stream().map(Task::image).toList());
    }

    /** Returns the step that the ids of the tasks name. */
    public StepId step() {
        return step;
    }

    public TaskKind kind() {
        return kind;
    }

    /** Returns the number of tasks. */
    public int size() {
        return states.length;
    }

    /** Returns the state of the task at {@code index}. */
    public TaskState state(int index) {
        visits++;
        return STATES[states[index]];
    }

    /** Returns the number of tasks in {@code state}. */
    public int count(TaskState state) {
        return counts[state.ordinal()];
    }

    /** Returns the sums over the attempts. */
    public StageTotals totals() {
        return totals;
    }

    /** Returns the estimated heap size of the tasks that have been assigned, and of their attempts. */
    long usedBytes() {
        return StateBytes.ASSIGNED_TASK * assignedTasks + totals.stateBytes();
    }

    /** Returns a value that equals {@code value}, and that the attempts of this stage share. */
    <T> T shared(Class<T> type, T value) {
        return type.cast(shared.computeIfAbsent(value, first -> first));
    }

    /** Returns the number of committed tasks whose output is stored. */
    public int stored() {
        return stored;
    }

    void addStored(int change) {
        stored += change;
    }

    /** Returns whether this is the map stage of a step that has reduce tasks. It is derived from the plan. */
    boolean feedsReduces() {
        return feedsReduces;
    }

    void markFeedsReduces() {
        feedsReduces = true;
    }

    /** Returns whether all tasks are committed. This is true for an empty stage. */
    public boolean isCommitted() {
        return count(TaskState.COMMITTED) == states.length;
    }

    /** Returns the lowest index of a READY task that is at least {@code from}, or -1 if there is none. */
    public int nextReady(int from) {
        return ready.nextSetBit(Math.max(from, readyFrom));
    }

    /** Returns the task at {@code index}, if it has been assigned at least once. */
    public Optional<Task> task(int index) {
        visits++;
        return Optional.ofNullable(tasks[index]);
    }

    /** Returns the tasks that have been assigned at least once, in order. */
    public List<Task> assigned() {
        return sample(size());
    }

    /** Returns at most {@code limit} of the tasks that have been assigned, evenly spaced and in order. */
    List<Task> sample(int limit) {
        int stride = assignedUntil <= limit ? 1 : (assignedUntil - 1) / limit + 1;
        List<Task> sample = new ArrayList<>();
        for (int i = 0; i < assignedUntil; i += stride) {
            visits++;
            Task task = tasks[i];
            if (task != null) {
                sample.add(task);
            }
        }
        return sample;
    }

    /** Returns the number of tasks up to the last one that has been assigned. */
    int assignedUntil() {
        return assignedUntil;
    }

    /** Returns the indexes of the tasks that are not committed or had several attempts, lazily and in order. */
    public IntStream unfinishedOrRetried() {
        return IntStream.iterate(
                plain.nextClearBit(0), index -> index < size(), index -> plain.nextClearBit(index + 1));
    }

    /**
     * Returns the first task at or after {@code from} that may have an attempt which is live, has lost its output, or
     * has ended since {@code sinceMillis}. Returns -1 if there is none.
     */
    public int nextChanged(int from, long sinceMillis) {
        int index = from;
        int other = -1;
        while (index < assignedUntil && index != other && plainUntilMillis[index / BLOCK_TASKS] < sinceMillis) {
            other = other < 0 ? plain.nextClearBit(index) : other;
            index = Math.min(other, (index / BLOCK_TASKS + 1) * BLOCK_TASKS);
        }
        return index < assignedUntil ? index : -1;
    }

    private void updatePlain(int index) {
        plain.set(index, isPlain(index));
        Task task = tasks[index];
        if (task != null && plain.get(index)) {
            long ended = task.committed().map(Attempt::endedMillis).orElse(0L);
            plainUntilMillis[index / BLOCK_TASKS] = Math.max(plainUntilMillis[index / BLOCK_TASKS], ended);
        }
    }

    /** Returns whether the index behind {@link #unfinishedOrRetried} is right. It visits all tasks. */
    boolean isIndexed() {
        return IntStream.range(0, size())
                .allMatch(i -> plain.get(i) == isPlain(i) && (tasks[i] == null || i < assignedUntil));
    }

    private boolean isPlain(int index) {
        Task task = tasks[index];
        return STATES[states[index]] == TaskState.COMMITTED && (task == null || task.started() <= 1);
    }

    /** Returns how often this master has looked at a task. It is not part of the state. Tests bound costs with it. */
    public long visits() {
        return visits;
    }

    void countVisits(int more) {
        visits += more;
    }

    @Nullable
    Task taskOrNull(int index) {
        return tasks[index];
    }

    Task taskForAssignment(int index) {
        Task task = tasks[index];
        if (task == null) {
            task = new Task(this, index);
            tasks[index] = task;
            assignedTasks++;
            assignedUntil = Math.max(assignedUntil, index + 1);
        }
        return task;
    }

    /** Returns the id of the task at {@code index}. */
    public TaskId id(int index) {
        return new TaskId(step, kind, index);
    }

    /** Resets the budgets of the tasks that are not committed, and returns how many records they had skipped. */
    int forgetFailures() {
        int skips = 0;
        for (Task task : tasks) {
            if (task != null && task.state() != TaskState.COMMITTED) {
                skips += task.restrictions().skips().size();
                task.forgetFailures();
            }
        }
        return skips;
    }

    /** Moves every task in the state {@code from} to the state {@code to}, and checks the transition. */
    void moveAll(TaskState from, TaskState to, TransitionListener listener) {
        for (int i = 0; count(from) > 0 && i < size(); i++) {
            if (state(i) == from) {
                move(i, to, listener);
            }
        }
    }

    /** Drops the tasks that are neither committed nor failed. */
    void dropUnfinished(TransitionListener listener) {
        moveAll(TaskState.BLOCKED, TaskState.DROPPED, listener);
        moveAll(TaskState.READY, TaskState.DROPPED, listener);
        moveAll(TaskState.RUNNING, TaskState.DROPPED, listener);
    }

    /** Changes a task's state, and checks the transition. */
    void move(int index, TaskState to, TransitionListener listener) {
        listener.onTransition(Transitions.TASK.edge(state(index), to, kind));
        set(index, to);
    }

    /** Sets a task's state without checking the transition. */
    private void set(int index, TaskState to) {
        counts[states[index]]--;
        counts[to.ordinal()]++;
        states[index] = (byte) to.ordinal();
        ready.set(index, to == TaskState.READY);
        updatePlain(index);
        if (to == TaskState.READY) {
            readyFrom = Math.min(readyFrom, index);
        } else if (index == readyFrom) {
            readyFrom = ready.isEmpty() ? size() : ready.nextSetBit(index);
        }
    }

    /** Keeps the outputs that were given up from being restored. */
    void forgetGivenUpOutputs() {
        assigned().forEach(task -> task.attempts().forEach(Attempt::loseForGood));
    }
}
