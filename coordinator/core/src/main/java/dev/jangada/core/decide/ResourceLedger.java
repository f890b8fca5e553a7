package dev.jangada.core.decide;

import dev.jangada.api.Resources;
import dev.jangada.core.AttemptId;
import dev.jangada.core.TaskId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Worker;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides whether the needs of a task are met. It derives all use from the attempts, so a new leader counts the same.
 * An instance serves one decision or one round of a policy, during which the state does not change.
 */
public final class ResourceLedger {
    /** A worker kills an attempt that has not stopped after 2 s. The rest is for the delivery of the instruction. */
    public static final long STOP_MILLIS = 5_000;

    private final ClusterState state;
    private final long nowMillis;
    private final Map<WorkerRef, List<Resources>> proposedByWorker = new LinkedHashMap<>();
    private final Set<Attempt> ending = new LinkedHashSet<>();

    /** The workers for which an isolated task is proposed. */
    private final Set<WorkerRef> taken = new LinkedHashSet<>();

    /** The proposed attempts of each stage, less those that are ending. */
    private final Map<Stage, Integer> changeByStage = new LinkedHashMap<>();

    /** Creates the ledger of a state at a log time. */
    public ResourceLedger(ClusterState state, long nowMillis) {
        this.state = state;
        this.nowMillis = nowMillis;
    }

    /** Counts an assignment that is not in the state yet. */
    public void addProposed(TaskId task, WorkerRef worker) {
        proposedByWorker.computeIfAbsent(worker, first -> new ArrayList<>()).add(state.needs(task));
        if (isIsolated(task)) {
            taken.add(worker);
        }
        state.job(task.job())
                .flatMap(job -> job.stage(task.step(), task.kind()))
                .ifPresent(stage -> changeByStage.merge(stage, 1, Integer::sum));
    }

    /**
     * Stops counting a live attempt whose end is not in the state yet. If the masters end it against its will, the core
     * refuses an assignment that this makes too early.
     */
    public void addEnding(Attempt attempt) {
        ending.add(attempt);
        changeByStage.merge(attempt.task().stage(), -1, Integer::sum);
    }

    /**
     * Returns whether a worker has the resources for a task once it has stopped the {@code preempted} attempts. It
     * visits only the attempts of that worker. A task that is suspected of killing workers needs the whole worker.
     */
    public boolean fits(TaskId task, WorkerRef worker, List<AttemptId> preempted) {
        Worker known = state.trusted(worker).orElseThrow();
        if (isTaken(known, preempted) || (isIsolated(task) && !isEmpty(known, preempted))) {
            return false;
        }
        Resources needs = state.needs(task);
        if (needs.amounts().isEmpty()) {
            return true;
        }
        List<Resources> held = new ArrayList<>(proposedByWorker.getOrDefault(worker, List.of()));
        for (Attempt attempt : known.live()) {
            AttemptId id = attempt.id();
            if (!ending.contains(attempt) && !preempted.contains(id)) {
                boolean isAlike =
                        id.task().kind() == task.kind() && id.task().step().equals(task.step());
                held.add(isAlike ? needs : state.needs(id.task()));
            }
        }
        return fits(needs, known, held);
    }

    private boolean isIsolated(TaskId task) {
        return state.deaths(task).isIsolated();
    }

    /** Returns whether an isolated task has a worker to itself. */
    public boolean isTaken(Worker worker, List<AttemptId> preempted) {
        if (taken.contains(worker.ref())) {
            return true;
        }
        return worker.live().size() == 1
                && isIsolated(worker.live().iterator().next().task().id())
                && !haveAllEnded(worker, preempted);
    }

    private boolean isEmpty(Worker worker, List<AttemptId> preempted) {
        return !proposedByWorker.containsKey(worker.ref()) && haveAllEnded(worker, preempted);
    }

    private boolean haveAllEnded(Worker worker, List<AttemptId> preempted) {
        return worker.live().stream().allMatch(attempt -> ending.contains(attempt) || preempted.contains(attempt.id()));
    }

    /** Returns whether a worker has enough for {@code needs} beside the resources that are {@code held}. */
    public static boolean fits(Resources needs, Worker worker, List<Resources> held) {
        for (Map.Entry<String, Long> need : needs.amounts().entrySet()) {
            long free = worker.profile().resources().amounts().getOrDefault(need.getKey(), 0L);
            for (Resources other : held) {
                free -= other.amounts().getOrDefault(need.getKey(), 0L);
            }
            if (need.getValue() > free) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns whether a stage has as many attempts as it may.
     *
     * <p>An attempt that the masters have ended counts for a while longer. Otherwise an attempt that times out on w1
     * would still call a service while its successor starts on w2. Workers guard their own resources until an attempt
     * ends.
     */
    public boolean isAtLimit(Stage stage) {
        int limit = state.needs(stage.id(0)).maxTasks();
        if (limit == 0) {
            return false;
        }
        int stopping = stage.totals().interruptedAfter(nowMillis - STOP_MILLIS);
        return stage.totals().live() + stopping + changeByStage.getOrDefault(stage, 0) >= limit;
    }

    /** Returns a clause with the remedy if none of the workers could meet the needs even when it is idle. */
    public static Optional<String> unmet(Resources needs, Stream<Worker> workers) {
        return needs.amounts().isEmpty() || workers.anyMatch(worker -> fits(needs, worker, List.of()))
                ? Optional.empty()
                : Optional.of("a task needs " + needs + ", but no worker has that much: lower the need, or start a"
                        + " worker or an embedded run with --resource " + needs);
    }
}
