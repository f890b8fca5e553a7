package dev.jangada.core.policy;

import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.command.Command;
import dev.jangada.core.decide.ResourceLedger;
import dev.jangada.core.lifecycle.StepState;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Task;
import dev.jangada.core.state.Worker;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Selects stragglers for speculative execution on another worker. An attempt is selected in three cases:
 *
 * <ul>
 *   <li>It has made no progress for a while.
 *   <li>Its progress rate is well below that of its stage, and a new attempt would finish first (LATE: Zaharia et al.,
 *       OSDI 2008). The number of these is capped, and the longest remaining time comes first.
 *   <li>Its stage is nearly finished, and it has taken longer than the others (backup tasks: Dean and Ghemawat, OSDI
 *       2004).
 * </ul>
 *
 * <p>Speculative attempts use only capacity that no ready task needs, and never run on a slow worker. An instance
 * serves one call.
 */
public final class Speculation {
    /** LATE's SpeculativeCap: the maximum fraction of slots for speculating slow attempts. */
    private static final double CAP_SHARE = 0.1;
    /** Lets even a small cluster speculate both attempts of a slow worker with two slots at once. */
    private static final int MIN_CAP = 2;
    /** If this many speculative attempts have not helped a task, another one will not. */
    private static final int MAX_SPECULATIVE_PER_TASK = 3;

    private final ClusterState state;
    private final AttemptActivity.Source activity;
    private final Set<TaskId> inFlight;
    private final Exclusion exclusion;
    private final Map<Stage, List<Attempt>> byStage = new LinkedHashMap<>();
    private final ResourceLedger ledger;
    private final NavigableSet<Candidate> candidates = new TreeSet<>(
            Comparator.comparingInt((Candidate candidate) -> -candidate.free()).thenComparingInt(Candidate::order));

    /** For each stage, the candidate up to which none can serve it. A candidate only loses capacity and moves back. */
    private final Map<Stage, Candidate> unsuitableUpTo = new LinkedHashMap<>();

    private final Set<WorkerId> suspects = new LinkedHashSet<>();
    private int speculativeAttempts;
    private int slots;

    private Speculation(
            ClusterState state, AttemptActivity.Source activity, Set<TaskId> inFlight, Exclusion exclusion) {
        this.exclusion = exclusion;
        this.state = state;
        this.activity = activity;
        this.inFlight = inFlight;
        // The core also counts the attempts of earlier proposals and those that are stopping, and may refuse one.
        this.ledger = new ResourceLedger(state, Long.MAX_VALUE);
    }

    /**
     * Returns the speculative assignments to propose.
     *
     * @param spare the capacity that is left after regular placement
     * @param waiting the number of ready tasks that are not placed; that much capacity is reserved for them
     * @param inFlight the tasks whose assignment is proposed but not yet committed
     * @param exclusion the excluded workers
     */
    public static List<Command.AssignAttempt> speculativeAttempts(
            ClusterState state,
            List<Placement.FreeCapacity> spare,
            int waiting,
            AttemptActivity.Source activity,
            Set<TaskId> inFlight,
            Exclusion exclusion) {
        int free = spare.stream().mapToInt(Placement.FreeCapacity::free).sum() - waiting;
        if (free <= 0) {
            return List.of();
        }
        Speculation speculation = new Speculation(state, activity, inFlight, exclusion);
        speculation.scan(spare);
        return speculation.choose(free);
    }

    /** Returns whether tasks of this kind can be speculated. */
    static boolean supportsSpeculation(TaskKind kind) {
        return kind == TaskKind.MAP || kind == TaskKind.REDUCE;
    }

    private void scan(List<Placement.FreeCapacity> spare) {
        for (Placement.FreeCapacity open : spare) {
            if (open.free() > 0) {
                candidates.add(new Candidate(open.worker(), open.free(), candidates.size()));
            }
        }
        for (Worker worker : state.workers()) {
            slots += worker.isTrusted() ? worker.profile().slots() : 0;
            for (Attempt attempt : worker.live()) {
                speculativeAttempts += attempt.isSpeculative() ? 1 : 0;
                TaskId task = attempt.task().id();
                if (supportsSpeculation(task.kind())) {
                    stageOf(task)
                            .ifPresent(stage -> byStage.computeIfAbsent(stage, first -> new ArrayList<>())
                                    .add(attempt));
                }
            }
        }
    }

    /**
     * Returns the task's stage if speculation is allowed there now. A reduce that waits for a missing map output would
     * wait on any worker.
     */
    private Optional<Stage> stageOf(TaskId task) {
        return state.step(task.step())
                .filter(step -> step.state() == StepState.RUNNING
                        && step.job().spec().options().speculation())
                .filter(step -> task.kind() == TaskKind.MAP || step.isCommitted(TaskKind.MAP))
                .flatMap(step -> step.stage(task.kind()));
    }

    private List<Command.AssignAttempt> choose(int free) {
        List<StragglerDetector.Straggler> slow = new ArrayList<>();
        byStage.forEach((stage, live) -> findStragglers(stage, live, slow));
        slow.sort(Comparator.comparingDouble((StragglerDetector.Straggler each) -> -each.remainingMillis())
                .thenComparing(each -> each.attempt().id()));
        List<Command.AssignAttempt> chosen = new ArrayList<>();
        for (StragglerDetector.Straggler each : slow) {
            boolean isOverCap = each.isCapped() && speculativeAttempts >= Math.max(MIN_CAP, (int) (CAP_SHARE * slots));
            Task task = each.attempt().task();
            if (!isOverCap && chosen.size() < free && maySpeculate(task)) {
                candidateFor(each.attempt()).ifPresent(candidate -> {
                    useSlot(candidate, task.id());
                    chosen.add(new Command.AssignAttempt(task.id(), candidate.worker(), each.reason(), true));
                });
            }
        }
        return chosen;
    }

    private void useSlot(Candidate chosen, TaskId task) {
        candidates.remove(chosen);
        if (chosen.free() > 1) {
            candidates.add(new Candidate(chosen.worker(), chosen.free() - 1, chosen.order()));
        }
        ledger.addProposed(task, chosen.worker());
        speculativeAttempts++;
    }

    private void findStragglers(Stage stage, List<Attempt> live, List<StragglerDetector.Straggler> slow) {
        StragglerDetector pace = new StragglerDetector(stage, live, activity);
        for (Attempt attempt : live) {
            Optional<StragglerDetector.Straggler> straggler =
                    activity.of(attempt.id()).flatMap(observed -> pace.classify(attempt, observed));
            if (straggler.isPresent()) {
                slow.add(straggler.get());
                if (straggler.get().isSuspect()) {
                    suspects.add(attempt.worker().worker());
                }
            }
        }
    }

    private boolean maySpeculate(Task task) {
        if (ledger.isAtLimit(task.stage()) || state.deaths(task.id()).isSuspect()) {
            return false;
        }
        if (task.attempts().stream().anyMatch(Attempt::holdsCommitRight)) {
            return false;
        }
        int before = 0;
        for (Attempt attempt : task.attempts()) {
            before += attempt.isSpeculative() ? 1 : 0;
        }
        return before < MAX_SPECULATIVE_PER_TASK && task.liveAttempts().size() == 1 && !inFlight.contains(task.id());
    }

    /**
     * Returns the worker with the most free capacity that is not slow and on which the task neither runs nor has
     * failed. A worker that cannot serve the stage is tried only for its first straggler.
     */
    private Optional<Candidate> candidateFor(Attempt attempt) {
        Task task = attempt.task();
        Candidate skipped = unsuitableUpTo.get(task.stage());
        boolean areAllUnsuitable = true;
        for (Candidate candidate : skipped == null ? candidates : candidates.tailSet(skipped, false)) {
            WorkerId worker = candidate.worker().worker();
            boolean isSuitable = isSuitable(candidate, task.id());
            if (isSuitable && !worker.equals(attempt.worker().worker()) && !task.hasFailedOn(worker)) {
                return Optional.of(candidate);
            }
            areAllUnsuitable &= !isSuitable;
            if (areAllUnsuitable) {
                unsuitableUpTo.put(task.stage(), candidate);
            }
        }
        return Optional.empty();
    }

    private boolean isSuitable(Candidate candidate, TaskId task) {
        WorkerId worker = candidate.worker().worker();
        return !suspects.contains(worker)
                && exclusion.diskSpace().fits(state, task, worker, candidate.free())
                && ledger.fits(task, candidate.worker(), List.of())
                && exclusion.from(task.job(), worker).isEmpty();
    }

    /** A worker with its free capacity. The order breaks ties. */
    private record Candidate(WorkerRef worker, int free, int order) {}
}
