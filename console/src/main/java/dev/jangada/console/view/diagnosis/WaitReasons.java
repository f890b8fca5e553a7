package dev.jangada.console.view.diagnosis;

import dev.jangada.api.Priority;
import dev.jangada.api.Resources;
import dev.jangada.console.view.Problems;
import dev.jangada.core.cause.Unavailability;
import dev.jangada.core.decide.FairShares;
import dev.jangada.core.decide.ResourceLedger;
import dev.jangada.core.journal.EventKind;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.policy.DiskSpace;
import dev.jangada.core.policy.OutputWait;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.Worker;
import dev.jangada.master.leader.SoftState;
import dev.jangada.master.text.CauseText;
import dev.jangada.master.text.Phrases;
import dev.jangada.master.view.StepViews;
import dev.jangada.protocol.v1.Problem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Explains why the tasks of a job are waiting and which jobs occupy the slots. An instance is valid for one read of the
 * state.
 */
public final class WaitReasons {
    /** A job is reported as waiting after this long without a slot. */
    private static final long WAIT_THRESHOLD_MILLIS = 10_000;

    private static final int HOLDERS_NAMED = 3;

    private final ClusterState state;
    private final SoftState soft;
    private final long nowMillis;

    /**
     * The number of slots that each job occupies. A worker runs its attempts in the order in which they were assigned.
     */
    private final Map<Job, Integer> holders = new LinkedHashMap<>();

    public WaitReasons(ClusterState state, SoftState soft, long nowMillis) {
        this.state = state;
        this.soft = soft;
        this.nowMillis = nowMillis;
        for (Worker worker : state.workers()) {
            worker.live().stream()
                    .limit(worker.profile().slots())
                    .flatMap(attempt -> state.job(attempt.id().task().job()).stream())
                    .forEach(job -> holders.merge(job, 1, Integer::sum));
        }
    }

    public List<String> reasons(Job job) {
        Optional<Job> predecessor = job.isEnded() ? Optional.empty() : state.predecessor(job);
        if (predecessor.isPresent()) {
            return List.of(
                    "The job is waiting for the cleanup of " + predecessor.get() + ", which has the same output.");
        }
        Optional<Worker> awaited = state.suspected().stream()
                .filter(worker -> !job.isEnded() && OutputWait.isHeldUpBy(state, job, worker))
                .findFirst();
        if (awaited.isPresent()) {
            return List.of("The job is waiting for worker " + awaited.get().id()
                    + ", which has finished outputs that it needs ("
                    + CauseText.of(awaited.get().loss().orElseThrow())
                    + "). If the worker does not return soon, another worker computes them again.");
        }
        long ready = ready(job);
        if (ready == 0) {
            return List.of();
        }
        List<String> reasons = new ArrayList<>();
        reasons.add("The job has " + Phrases.count(ready, "task") + " waiting to run: "
                + diskShortage(job).orElseGet(() -> reason(job)) + "." + diskUse(job));
        if (!others(job).isEmpty()) {
            reasons.add(heldBy(others(job)));
        }
        return reasons;
    }

    /** Returns the number of waiting tasks. If the job has no slot, this includes tasks that are queued on a worker. */
    private long ready(Job job) {
        if (job.isEnded() || soft == SoftState.none()) {
            return 0;
        }
        boolean runs = holders.containsKey(job);
        return StepViews.stages(job).stream()
                .filter(stage -> state.isAssignable(job, stage.kind()))
                .mapToLong(stage -> (long) stage.count(TaskState.READY) + (runs ? 0 : stage.count(TaskState.RUNNING)))
                .sum();
    }

    /** Returns a problem if the job has had no slot for longer than the threshold. */
    Optional<Problem> problem(Job job) {
        if (holders.containsKey(job) || ready(job) == 0 || soft.isSchedulingStopped()) {
            return Optional.empty();
        }
        Step step = job.currentStep();
        long since = job.stages().stream()
                .mapToLong(stage -> stage.totals().lastEndedMillis())
                .reduce(step.beganMillis(), Math::max);
        if (nowMillis - since < WAIT_THRESHOLD_MILLIS) {
            return Optional.empty();
        }
        Optional<String> shortage = diskShortage(job);
        if (shortage.isPresent()) {
            return Optional.of(Problems.of(
                    EventKind.JOB_WAITING,
                    "job/" + job,
                    Phrases.job(job) + " is waiting for disk space: " + shortage.get() + "." + diskUse(job),
                    "Free some space or add a worker. For smaller tasks, run the job with more --reduce-tasks or a"
                            + " smaller --split-size. To see the free space:",
                    "jangada status"));
        }
        List<Job> others = others(job);
        if (hasFreeSlots()) {
            return Optional.of(Problems.of(
                    EventKind.JOB_WAITING,
                    "job/" + job,
                    Phrases.job(job) + " has tasks that are ready, but none is running: " + reason(job) + ".",
                    "More workers may not help. Check whether workers are excluded and why attempts failed:",
                    "jangada jobs explain " + job));
        }
        return Optional.of(Problems.of(
                EventKind.JOB_WAITING,
                "job/" + job,
                Phrases.job(job) + " is waiting for a slot: " + reason() + "." + diskUse(job)
                        + (others.isEmpty() ? "" : " " + heldBy(others)),
                others.isEmpty()
                        ? "Start a worker, or resume one:"
                        : "The job gets a slot when a task ends. Add a worker or, "
                                + "if it cannot wait, let an operator take slots from other jobs:",
                others.isEmpty() ? "jangada workers list" : commandToTakeSlots(job, others.get(0))));
    }

    private static String commandToTakeSlots(Job job, Job holder) {
        boolean isPreemptible = !FairShares.isEnding(holder) && FairShares.priority(holder) != Priority.URGENT;
        return isPreemptible && FairShares.priority(job) != Priority.URGENT
                ? "jangada jobs priority " + job + " urgent"
                : "jangada jobs cancel " + holder + (holder.state().isStopping() ? " --force" : "");
    }

    private String reason(Job job) {
        for (Stage stage : job.stages()) {
            Resources needs = stage.count(TaskState.READY) > 0 ? state.needs(stage.id(0)) : Resources.NONE;
            if (needs.maxTasks() > 0 && new ResourceLedger(state, nowMillis).isAtLimit(stage)) {
                return "its operator allows at most " + Phrases.count(needs.maxTasks(), "task") + " at once";
            } else if (!needs.amounts().isEmpty()) {
                return ResourceLedger.unmet(needs, state.workers().stream().filter(soft.availability()::getsTasks))
                        .orElse("each needs a free slot and " + needs + " on one worker");
            }
        }
        return reason();
    }

    /** Returns a clause if disk space keeps the job's tasks from every worker that has a free slot. */
    private Optional<String> diskShortage(Job job) {
        Step step = job.currentStep();
        DiskSpace space = soft.availability().diskSpace();
        if (!hasFreeSlots() || !withFreeSlots().allMatch(worker -> space.holdsBack(state, step, worker))) {
            return Optional.empty();
        }
        return Optional.of(withFreeSlots()
                .flatMap(worker -> space.shortage(step, worker).stream())
                .max(Comparator.comparingLong(DiskSpace.Shortage::freeBytes))
                .map(best -> "a task needs about " + Phrases.number(best.neededBytes() / 1_000_000)
                        + " MB of local disk, and worker " + best.worker() + " has only "
                        + Phrases.number(best.freeBytes() / 1_000_000) + " MB free")
                .orElse("the workers with free slots need their remaining disk space for running tasks"));
    }

    /** Names the jobs whose files take the space that {@code job} waits for, if it waits for any. */
    private String diskUse(Job job) {
        boolean isTooLarge = diskShortage(job).isPresent();
        return DiskUse.on(
                state,
                state.workers().stream()
                        .filter(worker -> isTooLarge
                                || soft.availability().unavailable().get(worker.id()) == Unavailability.DISK_FULL)
                        .toList());
    }

    private boolean hasFreeSlots() {
        return withFreeSlots().findAny().isPresent();
    }

    private Stream<Worker> withFreeSlots() {
        return state.workers().stream()
                .filter(worker -> soft.availability().getsTasks(worker)
                        && soft.isAttached(worker.id())
                        && worker.live().size() < worker.profile().slots());
    }

    private List<Job> others(Job job) {
        return holders.entrySet().stream()
                .sorted(Map.Entry.<Job, Integer>comparingByValue().reversed())
                .map(Map.Entry::getKey)
                .filter(other -> !other.equals(job))
                .toList();
    }

    private String heldBy(List<Job> others) {
        List<String> named = others.stream()
                .limit(HOLDERS_NAMED)
                .map(other -> Phrases.job(other) + " has " + holders.get(other))
                .toList();
        return "Slots in use: " + Phrases.list(named, others.size()) + ".";
    }

    private String reason() {
        if (soft.isSchedulingStopped()) {
            return "the leader was started with --stop-scheduling";
        }
        int attached = 0;
        int draining = 0;
        int slots = 0;
        int busy = 0;
        for (Worker worker : state.workers()) {
            if (!(worker.isTrusted() || worker.isDrained()) || !soft.isAttached(worker.id())) {
                continue;
            }
            attached++;
            if (worker.state() != WorkerState.ACTIVE) {
                draining++;
            } else if (soft.availability().getsTasks(worker)) {
                slots += worker.profile().slots();
                busy += Math.min(worker.live().size(), worker.profile().slots());
            }
        }
        if (attached == 0) {
            return "no worker is attached";
        }
        if (draining == attached) {
            return draining == 1
                    ? "the only worker is draining or drained"
                    : "all " + draining + " workers are draining or drained";
        }
        if (slots == 0) {
            return "every active worker has a full disk or is cut off";
        }
        return busy == slots
                ? "all slots are busy: " + busy + " of " + slots
                : "the leader has not assigned them, although " + (slots - busy) + " of " + slots + " slots are free";
    }
}
