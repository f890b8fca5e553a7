package dev.jangada.core.state;

import dev.jangada.core.EntryPosition;
import dev.jangada.core.Limits;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.report.WorkerProfile;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A worker in its current epoch. Mutable and owned by its {@link ClusterState}. Only {@link EventApplier} changes it.
 */
public final class Worker {
    private WorkerRef ref;
    private String incarnation;
    private WorkerProfile profile;
    private WorkerState state = WorkerState.ACTIVE;
    private long sinceMillis;
    private Optional<WorkerLoss> loss = Optional.empty();
    private boolean isDrained;
    private final ArrayDeque<String> superseded = new ArrayDeque<>();

    /** Derived from the tasks: the worker's live attempts, and the needed outputs that only it holds. */
    private final Set<Attempt> live = new LinkedHashSet<>();

    private final Map<StepId, Map<TaskKind, HeldOutputs>> outputs = new LinkedHashMap<>();

    Worker(WorkerRef ref, String incarnation, WorkerProfile profile, long sinceMillis) {
        this.ref = ref;
        this.incarnation = incarnation;
        this.profile = profile;
        this.sinceMillis = sinceMillis;
    }

    static Worker of(ClusterImage.WorkerImage image) {
        Worker worker = new Worker(image.ref(), image.incarnation(), image.profile(), image.sinceMillis());
        worker.state = image.state();
        worker.loss = image.loss();
        worker.isDrained = image.isDrained();
        worker.superseded.addAll(image.superseded());
        return worker;
    }

    ClusterImage.WorkerImage image() {
        return new ClusterImage.WorkerImage(
                ref, incarnation, profile, state, sinceMillis, loss, List.copyOf(superseded), isDrained);
    }

    public WorkerId id() {
        return ref.worker();
    }

    /** Returns the id and the current epoch. */
    public WorkerRef ref() {
        return ref;
    }

    /** Returns the random id of the worker's current process. */
    public String incarnation() {
        return incarnation;
    }

    public WorkerProfile profile() {
        return profile;
    }

    public WorkerState state() {
        return state;
    }

    /** Returns whether the worker counts as running, so that its reports are accepted and its outputs may be read. */
    public boolean isTrusted() {
        return state.isTrusted();
    }

    /** Returns whether the worker's lease has expired, while its outputs are kept. */
    public boolean isSuspected() {
        return state == WorkerState.SUSPECTED;
    }

    /** Returns when the worker entered its current state. */
    public long sinceMillis() {
        return sinceMillis;
    }

    /** Returns why the worker is suspected or was fenced. It is empty for other workers. */
    public Optional<WorkerLoss> loss() {
        return loss;
    }

    /** Returns whether the incarnation {@code process} has been replaced by a newer one. */
    public boolean wasSuperseded(String process) {
        return superseded.contains(process);
    }

    /** Returns the live attempts, in no particular order. */
    public Collection<Attempt> live() {
        return Collections.unmodifiableSet(live);
    }

    /** Returns a copy of the live attempts, sorted by id. */
    public List<Attempt> liveById() {
        List<Attempt> sorted = new ArrayList<>(live);
        sorted.sort((one, other) -> one.id().compareTo(other.id()));
        return sorted;
    }

    /** Returns the maximum number of live attempts. */
    public int capacity() {
        return profile.slots() * Limits.ATTEMPTS_PER_SLOT;
    }

    /** Returns the number of committed outputs on this worker that jobs still need and that are not stored. */
    public int neededOutputs() {
        int sum = 0;
        for (StepId step : outputs.keySet()) {
            sum += neededOutputs(step);
        }
        return sum;
    }

    /** Returns the number of committed outputs on this worker that {@code step} still needs and that are not stored. */
    public int neededOutputs(StepId step) {
        return outputs(step, TaskKind.MAP).size()
                + outputs(step, TaskKind.REDUCE).size();
    }

    /** Returns whether {@code step} needs an output of a task of this kind that only this worker has. */
    public boolean holds(Step step, TaskKind kind) {
        return outputs(step.id(), kind).size() > 0;
    }

    /** Returns whether {@code step} may read a part of an earlier result that only this worker has. */
    public boolean holdsInputOf(Step step) {
        return step.spec().reads().stream().anyMatch(outputs::containsKey);
    }

    /** Returns the steps that need an output which only this worker has. The order may differ between replicas. */
    public Set<StepId> stepsWithOutputs() {
        return Collections.unmodifiableSet(outputs.keySet());
    }

    /** Returns the needed outputs of a stage that only this worker has. */
    public HeldOutputs outputs(StepId step, TaskKind kind) {
        return outputs.getOrDefault(step, Map.of()).getOrDefault(kind, HeldOutputs.NONE);
    }

    void register(WorkerRef next, String process, WorkerProfile reported) {
        if (!process.equals(incarnation)) {
            if (superseded.size() == Limits.SUPERSEDED) {
                superseded.removeFirst();
            }
            superseded.addLast(incarnation);
        }
        ref = next;
        incarnation = process;
        profile = reported;
    }

    void changeProfile(WorkerProfile reported) {
        profile = reported;
    }

    /**
     * Returns whether the worker is GONE because it was drained. Its process gets no tasks from any leader until it is
     * resumed.
     */
    public boolean isDrained() {
        return isDrained;
    }

    void transitionTo(WorkerState to, Optional<WorkerLoss> why, EntryPosition now) {
        isDrained = state == WorkerState.DRAINING && to == WorkerState.GONE;
        state = to;
        loss = why;
        sinceMillis = now.timeMillis();
    }

    void addLive(Attempt attempt) {
        live.add(attempt);
    }

    void removeLive(Attempt attempt) {
        live.remove(attempt);
    }

    void addOutput(StepId step, Attempt output) {
        outputs.computeIfAbsent(step, first -> new EnumMap<>(TaskKind.class))
                .computeIfAbsent(output.task().kind(), first -> new HeldOutputs())
                .add(output);
    }

    void removeOutput(StepId step, Attempt output) {
        outputs(step, output.task().kind()).remove(output);
        if (neededOutputs(step) == 0) {
            outputs.remove(step);
        }
    }

    void releaseOutputs(StepId step) {
        outputs.remove(step);
    }

    @Override
    public String toString() {
        return ref.toString();
    }
}
