package dev.jangada.simulator;

import dev.jangada.core.AttemptId;
import dev.jangada.core.JobId;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.decide.Decision;
import dev.jangada.core.event.Event;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.ReduceLayout;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.plan.StepSpec;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.MeasuredSize;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.simulator.check.Coverage;
import dev.jangada.simulator.check.SimCheck;
import dev.jangada.simulator.event.EventQueue;
import dev.jangada.simulator.model.DataPlane;
import dev.jangada.simulator.schedule.SimJobPlan;
import dev.jangada.simulator.schedule.SimSizing;
import dev.jangada.worker.shuffle.MapOutputTable;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks multi-step jobs. It tracks each job's running step, the results that the step may read, and the workers that
 * store them. The {@link ShadowState} passes it every event.
 */
final class StepChecker {
    private static final long DELETED_WITHIN = 200 * EventQueue.MILLI;

    private final Simulation sim;
    private final ShadowState shadow;

    private final Map<JobId, StepSpec> live = new LinkedHashMap<>();

    private final Map<JobId, Integer> numbers = new HashMap<>();

    /** The step of each job that runs or ran last. After a roll forward it does not have the highest number. */
    private final Map<JobId, StepId> current = new HashMap<>();

    private final Map<JobId, Undone> undone = new LinkedHashMap<>();

    /** The position of the step that each job last kept in a rollback. */
    private final Map<JobId, Integer> furthest = new HashMap<>();

    private final Map<StepId, PlanSummary> plans = new HashMap<>();

    private final Map<StepId, Integer> reduceTasks = new HashMap<>();

    private final Map<StepId, Result> results = new HashMap<>();
    private final Map<String, Long> releasedAt = new HashMap<>();

    StepChecker(Simulation sim, ShadowState shadow) {
        this.sim = sim;
        this.shadow = shadow;
    }

    /** A step that was rolled back, and the results that it read. */
    private record Undone(StepSpec step, Map<StepId, Result> results) {}

    private record Part(int attempt, WorkerRef holder, boolean isStored) {}

    private record Result(TaskKind madeBy, int size, Map<Integer, Part> parts) {}

    /** Processes an event. It must be called before the shadow state itself is updated. */
    void onEvent(Event event) {
        if (event instanceof Event.StepPlanned planned) {
            planned(planned);
        } else if (event instanceof Event.ReducesSized sized) {
            sized(sized.step(), sized.input(), sized.layout());
        } else if (event instanceof Event.AttemptCommitted committed) {
            committed(committed.attempt(), shadow.holder(committed.attempt()));
        } else if (event instanceof Event.OutputStored stored) {
            stored(stored.output().task());
        } else if (event instanceof Event.MapOutputsLost lost) {
            lost.maps().forEach(map -> lose(new TaskId(lost.step(), TaskKind.MAP, map)));
        } else if (event instanceof Event.ReduceOutputsLost lost) {
            lost.reduces().forEach(reduce -> lose(new TaskId(lost.step(), TaskKind.REDUCE, reduce)));
            sim.cover(Coverage.RESULT_RECOMPUTED);
        } else if (event instanceof Event.ReduceVoided voided) {
            lose(voided.attempt().task());
        } else if (event instanceof Event.StepBegan began) {
            began(began.step());
        } else if (event instanceof Event.OfRecovery recovery) {
            recover(recovery);
        } else if (event instanceof Event.StepsUndone rollback) {
            live.remove(rollback.job());
            sim.cover(Coverage.STEPS_UNDONE);
            SimCheck.RESULTS_ARE_KEPT.require(
                    !sim.schedule().isFaultFree(), "a run without faults had the rollback " + rollback);
        } else if (event instanceof Event.ResultReleased released) {
            results.remove(released.step());
            releasedAt.put(released.step().value(), sim.events().now());
        } else if (event instanceof Event.JobStateChanged moved && !moved.to().isWorking()) {
            live.remove(moved.job());
            // The job's own tasks run under its first step, so workers may keep that one until the job ends.
            releasedAt.remove(StepId.first(moved.job()).value());
        }
    }

    private void recover(Event.OfRecovery event) {
        if (event instanceof Event.OutputsRestored restored) {
            restored.outputs().forEach(output -> committed(output, restored.holder()));
        } else if (event instanceof Event.UndoneStepsKept) {
            StepSpec step = Objects.requireNonNull(live.get(event.job()));
            Map<StepId, Result> read = new HashMap<>();
            step.reads().forEach(id -> read.put(id, Objects.requireNonNull(results.get(id))));
            undone.put(event.job(), new Undone(step, read));
            furthest.put(event.job(), position(step));
        } else if (event instanceof Event.RolledForward) {
            Undone to = Objects.requireNonNull(undone.remove(event.job()));
            results.putAll(to.results());
            live.put(event.job(), to.step());
            current.put(event.job(), to.step().id());
            sim.cover(Coverage.ROLLED_FORWARD);
        } else {
            undone.remove(event.job());
        }
    }

    /** Checks that a job does not go on repeating steps once all workers have returned with their disks. */
    void onDecision(Decision decision) {
        boolean areAllBack = decision.events().stream().anyMatch(Event.WorkerReturned.class::isInstance)
                && sim.costs().areAllBack();
        for (Event event : decision.events()) {
            if (event instanceof Event.UndoneStepsReleased released && areAllBack) {
                checkNotAhead(released.job());
            }
        }
        if (areAllBack) {
            undone.keySet().forEach(this::checkNotAhead);
        }
    }

    private void checkNotAhead(JobId job) {
        StepSpec step = live.get(job);
        SimCheck.RETURNED_OUTPUTS_ARE_USED.require(
                step == null || position(step) >= furthest.getOrDefault(job, 0),
                job + " repeats steps although their results are back");
    }

    static int position(StepSpec step) {
        String from = new String(step.from().toByteArray(), StandardCharsets.UTF_8);
        return from.isEmpty() ? 1 : Integer.parseInt(from);
    }

    boolean isPlanned(StepId step) {
        return plans.containsKey(step);
    }

    private void planned(Event.StepPlanned event) {
        int reduces = event.plan().reduces();
        plans.put(event.step(), event.plan());
        reduceTasks.put(event.step(), reduces);
        if (event.next().isPresent()) {
            TaskKind madeBy = reduces > 0 ? TaskKind.REDUCE : TaskKind.MAP;
            int size = reduces > 0 ? reduces : event.plan().maps();
            results.put(event.step(), new Result(madeBy, size, new HashMap<>()));
        }
    }

    /** Checks that a step gets the reduce tasks that it would get in a run without faults. */
    private void sized(StepId step, ShuffleSize input, ReduceLayout layout) {
        reduceTasks.put(step, layout.tasks());
        results.computeIfPresent(step, (id, result) -> new Result(result.madeBy, layout.tasks(), result.parts));
        SimJobPlan job = Objects.requireNonNull(shadow.job(step.job())).plan();
        StepSpec later = live.get(step.job());
        int position = later == null ? 1 : position(later);
        MeasuredSize size =
                SimSizing.size(job, DataPlane.reference(job).shuffled().get(position - 1));
        ReduceLayout expected = ReduceLayout.of(
                job.reduces(),
                Objects.requireNonNull(plans.get(step)).sizing().orElseThrow(),
                new ShuffleSize(size.getBytes(), new TreeMap<>(size.getHotPartitionsMap())));
        SimCheck.REDUCES_IGNORE_FAULTS.require(
                (input.bytes() == size.getBytes() && layout.equals(expected)) || !job.isDeterministic(),
                step + " gets " + layout + " for " + input.bytes() + " bytes instead of " + expected + " for "
                        + size.getBytes());
        if (layout.ranges() < layout.partitions()) {
            sim.cover(Coverage.PARTITIONS_COALESCED);
        }
    }

    private void committed(AttemptId attempt, @Nullable WorkerRef holder) {
        Result result = results.get(attempt.task().step());

        if (result != null && holder != null && result.madeBy == attempt.task().kind()) {
            result.parts.put(attempt.task().index(), new Part(attempt.number(), holder, false));
        }
    }

    private void stored(TaskId task) {
        Result result = results.get(task.step());
        if (result != null && result.madeBy == task.kind()) {
            result.parts.computeIfPresent(task.index(), (index, part) -> new Part(part.attempt, part.holder, true));
        }
    }

    private void lose(TaskId task) {
        Result result = results.get(task.step());
        if (result != null && result.madeBy == task.kind()) {
            result.parts.remove(task.index());
        }
    }

    private void began(StepSpec step) {
        sim.cover(Coverage.STEP_BEGAN);
        int last = numbers.getOrDefault(step.id().job(), 1);
        SimCheck.ONE_LIVE_STEP.require(step.id().number() > last, step.id() + " begins after step " + last);
        StepId before = last(step.id().job());
        ShadowState.ShadowStep account = shadow.step(before);
        boolean isOver = account != null && account.state().isEnded() && !account.runs();
        SimCheck.ONE_LIVE_STEP.require(isOver, step.id() + " begins while " + before + " is still running");
        for (StepId read : step.reads()) {
            boolean isOwn = read.job().equals(step.id().job());
            SimCheck.RESULTS_ARE_OF_ONE_JOB.require(isOwn, step.id() + " reads the result of " + read);
        }
        numbers.put(step.id().job(), step.id().number());
        current.put(step.id().job(), step.id());
        live.put(step.id().job(), step);
        shadow.open(step);
    }

    /**
     * Checks that every result that a running step may read is complete, and is stored or on workers with a valid
     * epoch.
     */
    void checkResults() {
        for (StepSpec step : live.values()) {
            for (StepId read : step.reads()) {
                Result result = results.get(read);
                boolean isWhole = result != null
                        && result.parts.size() == result.size
                        && result.parts.values().stream()
                                .allMatch(part -> part.isStored || shadow.keepsOutputs(part.holder));
                SimCheck.STEPS_READ_WHOLE_RESULTS.require(isWhole, step.id() + " may read " + read + ": " + result);
            }
        }
    }

    /** Checks that the location sent to a worker matches the log, if the step is still running. */
    void checkReadLocation(String step, MapOutputTable.Location place) {
        boolean isLive =
                live.values().stream().anyMatch(other -> other.id().value().equals(step));
        AttemptRef part = place.attempt();
        Result result = results.get(StepId.parse(part.getJob()));
        if (isLive && result != null) {
            @Nullable Part known = result.parts.get(part.getIndex());
            WorkerToken holder = place.holder().getWorker();
            boolean isRight = known != null
                    && known.attempt == part.getNumber()
                    && known.holder.worker().value().equals(holder.getWorker())
                    && known.holder.epoch() == holder.getEpoch();
            SimCheck.RESULTS_ARE_OF_ONE_JOB.require(
                    isRight, step + " is told to read " + place + " instead of " + known);
        }
    }

    /** Checks that workers soon delete released results. It applies only to runs without faults. */
    void checkReleased() {
        if (!sim.schedule().isFaultFree()) {
            return;
        }
        for (SimWorker worker : sim.workers()) {
            for (String job : worker.jobsKept()) {
                long since = sim.events().now()
                        - releasedAt.getOrDefault(job, sim.events().now());
                SimCheck.RESULTS_ARE_RELEASED.require(
                        since < DELETED_WITHIN, worker.id() + " still keeps the result of " + job);
            }
        }
    }

    /** Returns the job's last step, which produces its output. */
    StepId last(JobId job) {
        return current.getOrDefault(job, StepId.first(job));
    }

    /** Returns the number of map tasks in a step's plan. */
    int maps(StepId step) {
        return Optional.ofNullable(plans.get(step)).map(PlanSummary::maps).orElse(0);
    }

    /** Returns the number of reduce tasks of a step. */
    int reduces(StepId step) {
        return reduceTasks.getOrDefault(step, 0);
    }
}
