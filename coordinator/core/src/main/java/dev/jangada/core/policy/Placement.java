package dev.jangada.core.policy;

import dev.jangada.api.Resources;
import dev.jangada.core.JobId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.command.Command;
import dev.jangada.core.decide.FairShares;
import dev.jangada.core.decide.ResourceLedger;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.report.Failure;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.CleanupPlacement;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Task;
import dev.jangada.core.state.Worker;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The fair scheduler. It assigns ready tasks to workers.
 *
 * <p>The highest tier of {@link FairShares} is served first. Within a tier it is the submitter with the fewest live
 * attempts, and submitters with equally many take turns. A submitter's jobs that are ending go first, then those of a
 * higher priority, then those with the fewest live attempts.
 * Within a job the order is cleanup, publishing, planning, reduces, maps. Maps go by {@link Affinity} or by index.
 *
 * <p>The worker with the most free capacity is chosen. A worker on which the task has failed is a last resort. For
 * tasks that cannot be speculated, so is a worker that was a straggler in the same job. Excluded workers get no tasks,
 * {@link DiskSpace} keeps large tasks from workers with little free space, and {@link CleanupPlacement} restricts where
 * a cleanup runs.
 *
 * <p>A job that has no attempt for lack of resources goes first within its tier and priority. A task that is suspected
 * of killing workers goes before all others, and waits until the least busy worker is empty.
 *
 * <p>A call visits each offered worker at most once for each stage that it cannot serve. Apart from that, an assignment
 * visits one task and one worker, and those workers on which the task has failed. Tasks that are in flight or wait for
 * a retry are skipped one by one.
 */
public final class Placement {
    private static final List<TaskKind> ORDER =
            List.of(TaskKind.ABORT, TaskKind.PUBLISH, TaskKind.CHECK, TaskKind.PLAN, TaskKind.REDUCE, TaskKind.MAP);
    private static final long FIRST_BACK_OFF_MILLIS = 100;
    private static final long LONGEST_BACK_OFF_MILLIS = 10_000;
    private static final long LONGEST_USER_BACK_OFF_MILLIS = 60_000;
    private static final int MAX_DOUBLINGS = 7;
    private static final int MAX_FAILURES_ON_ONE_WORKER = 2;

    private final ClusterState state;
    private final Set<TaskId> inFlight;
    private final long nowMillis;
    private final Exclusion exclusion;
    private final ShareTracker tracker;
    private final ResourceLedger ledger;
    private final NavigableSet<Candidate> candidates =
            new TreeSet<>(Comparator.comparingInt((Candidate candidate) -> -candidate.free)
                    .thenComparing(candidate -> candidate.worker));
    private final PriorityQueue<SubmitterQueue> submitters = new PriorityQueue<>(
            Comparator.comparing((SubmitterQueue share) -> share.key.tier(), Comparator.reverseOrder())
                    .thenComparingLong(share -> share.jobs.element().starvingSince)
                    .thenComparingInt(share -> share.live)
                    .thenComparingLong(share -> share.lastTurn)
                    .thenComparingInt(share -> share.jobs.element().order));
    private final Map<WorkerRef, Candidate> candidateByWorker = new LinkedHashMap<>();
    private final Set<JobId> jobsWithResources = new LinkedHashSet<>();
    private final List<Command.AssignAttempt> assigned = new ArrayList<>();

    private Placement(
            ClusterState state, Set<TaskId> inFlight, long nowMillis, Exclusion exclusion, ShareTracker tracker) {
        this.tracker = tracker;
        this.ledger = tracker.ledger(state, nowMillis);
        this.state = state;
        this.inFlight = inFlight;
        this.nowMillis = nowMillis;
        this.exclusion = exclusion;
    }

    /** The number of additional attempts that a worker can take now. */
    public record FreeCapacity(WorkerRef worker, int free) {}

    /**
     * Returns the assignments to propose.
     *
     * @param open the workers with free capacity; workers that are not active are ignored
     * @param inFlight the tasks whose assignment is proposed but not yet committed
     * @param limit the maximum number of assignments
     * @param nowMillis the leader's wall clock, as in log entries
     * @param exclusion the excluded workers
     * @param tracker updated for this round
     */
    public static List<Command.AssignAttempt> assign(
            ClusterState state,
            List<FreeCapacity> open,
            Set<TaskId> inFlight,
            int limit,
            long nowMillis,
            Exclusion exclusion,
            ShareTracker tracker) {
        Placement placement = new Placement(state, inFlight, nowMillis, exclusion, tracker);
        placement.addCandidates(open);
        placement.placeIsolated(limit);
        placement.queueJobs(true);
        placement.run(
                limit,
                queue -> placement.placeNearData(queue) || placement.placeNext(queue) || placement.reserve(queue));
        return placement.assigned;
    }

    /** Like {@link #assign}, but returns only the cleanups of jobs that have failed or were cancelled. */
    public static List<Command.AssignAttempt> assignCleanups(
            ClusterState state,
            List<FreeCapacity> open,
            Set<TaskId> inFlight,
            int limit,
            long nowMillis,
            Exclusion exclusion,
            ShareTracker tracker) {
        Placement placement = new Placement(state, inFlight, nowMillis, exclusion, tracker);
        placement.addCandidates(open);
        placement.queueJobs(false);
        placement.run(limit, queue -> queue.job.state().isStopping() && placement.placeNext(queue));
        return placement.assigned;
    }

    /**
     * Returns assignments that take the place of other attempts, as {@link Preemption} chooses them. Call it regularly,
     * after {@link #assign} has used the free capacity. The other parameters are those of that method.
     *
     * @param workers the workers that can be given tasks, whether or not they have free capacity
     */
    public static List<Command.AssignAttempt> preempt(
            ClusterState state,
            List<WorkerRef> workers,
            Set<TaskId> inFlight,
            int limit,
            long nowMillis,
            Exclusion exclusion,
            ShareTracker tracker) {
        Placement placement = new Placement(state, inFlight, nowMillis, exclusion, tracker);
        placement.addCandidates(
                workers.stream().map(worker -> new FreeCapacity(worker, 1)).toList());
        placement.queueJobs(false);
        Preemption preemption = new Preemption(state, placement.candidateByWorker.keySet(), tracker);
        placement.run(limit, queue -> placement.placeInstead(queue, preemption));
        return placement.assigned;
    }

    /**
     * Returns the earliest time at which a task may be retried. The back-off is 100 ms after the first failure and
     * doubles up to 10 s. After a failure of user code, which may call a service that is down, it quadruples up to a
     * minute. There is none if the last attempt ended without failing.
     */
    public static long notBefore(Task task) {
        List<Attempt> attempts = task.attempts();
        Attempt last = attempts.get(0);
        int failures = 0;
        for (Attempt attempt : attempts) {
            failures += attempt.state() == AttemptState.FAILED ? 1 : 0;
            last = attempt.endedMillis() >= last.endedMillis() ? attempt : last;
        }
        if (last.state() != AttemptState.FAILED) {
            return 0;
        }
        if (last.failure().equals(Optional.of(Failure.Kind.USER_CODE))) {
            int steps = Math.min(Math.max(0, task.failures() - 1), MAX_DOUBLINGS);
            return last.endedMillis() + Math.min(FIRST_BACK_OFF_MILLIS << (2 * steps), LONGEST_USER_BACK_OFF_MILLIS);
        }
        long delay = FIRST_BACK_OFF_MILLIS << Math.min(failures - 1, MAX_DOUBLINGS);
        return last.endedMillis() + Math.min(delay, LONGEST_BACK_OFF_MILLIS);
    }

    private void addCandidates(List<FreeCapacity> open) {
        for (FreeCapacity each : open) {
            boolean active = state.trusted(each.worker())
                    .map(Worker::state)
                    .filter(WorkerState.ACTIVE::equals)
                    .isPresent();
            if (active && each.free() > 0) {
                Candidate candidate = new Candidate(each.worker(), each.free());
                candidates.add(candidate);
                candidateByWorker.put(candidate.worker, candidate);
            }
        }
    }

    private void placeIsolated(int limit) {
        for (Job job : state.liveJobs()) {
            for (TaskId task : job.suspects()) {
                Stage stage = job.stage(task.kind()).orElseThrow();
                boolean isDue = job.deaths(task).isIsolated()
                        && stage.state(task.index()) == TaskState.READY
                        && !inFlight.contains(task)
                        && mayRetry(stage, task)
                        && state.isAssignable(job, stage.kind());
                if (isDue && (assigned.size() >= limit || ledger.isAtLimit(stage) || !isolate(job, task))) {
                    break; // A job empties one worker at a time.
                }
            }
        }
    }

    /**
     * Assigns a task to an empty worker. If there is none, keeps other tasks from one worker and returns false.
     *
     * <p>It prefers a worker on which the task has not been lost. Otherwise:
     *
     * <ol>
     *   <li>The host of w1 crashes every minute, so w1 is always the least busy worker.
     *   <li>A long task is isolated there, and its job fails for the deaths.
     * </ol>
     */
    private boolean isolate(Job job, TaskId task) {
        List<Attempt> attempts = job.task(task).map(Task::attempts).orElse(List.of());
        Optional<WorkerRef> leastBusy = state.workers().stream()
                .filter(worker -> worker.state() == WorkerState.ACTIVE && !ledger.isTaken(worker, List.of()))
                .filter(worker -> ResourceLedger.fits(state.needs(task), worker, List.of()))
                .filter(worker -> canRun(job, task, worker.ref()))
                .min(Comparator.comparingLong((Worker worker) -> lossesOn(attempts, worker.id()))
                        .thenComparingInt(worker -> worker.live().size()))
                .map(Worker::ref);
        Candidate candidate = leastBusy.map(candidateByWorker::get).orElse(null);
        if (candidate == null) {
            return false;
        }
        boolean isEmpty = ledger.fits(task, candidate.worker, List.of());
        if (isEmpty) {
            assigned.add(new Command.AssignAttempt(
                    task, candidate.worker, new AssignmentReason.Placed(AssignmentReason.Rule.ISOLATED)));
            tracker.recordProposal(task, candidate.worker);
            holdResources(task, candidate.worker);
        }
        candidates.remove(candidate);
        candidate.free = 0;
        return isEmpty;
    }

    private static long lossesOn(List<Attempt> attempts, WorkerId worker) {
        return attempts.stream()
                .filter(attempt -> attempt.state() == AttemptState.LOST)
                .filter(attempt -> attempt.worker().worker().equals(worker))
                .count();
    }

    private void queueJobs(boolean usesAffinity) {
        if (candidates.isEmpty()) {
            return;
        }
        Map<FairShares.Share, SubmitterQueue> bySubmitter = new LinkedHashMap<>();
        int order = 0;
        for (Job job : state.liveJobs()) {
            JobQueue queue = new JobQueue(
                    job,
                    order++,
                    tracker.slots(job),
                    job.isSuspended() || !usesAffinity
                            ? new LinkedHashMap<>()
                            : tracker.affinity().preferredWorkers(state, job.currentStep()));
            SubmitterQueue share = bySubmitter.computeIfAbsent(
                    FairShares.Share.of(job), key -> new SubmitterQueue(key, tracker.lastTurn(key.submitter())));
            share.live += queue.live;
            queue.starvingSince = tracker.starvingSince(job);
            if (!queue.readyStages.isEmpty() || queue.live < tracker.reservedSlots(job)) {
                share.jobs.add(queue);
            }
        }
        bySubmitter.values().stream().filter(share -> !share.jobs.isEmpty()).forEach(submitters::add);
    }

    /** Offers one slot at a time to the job whose turn it is. {@code takesSlot} returns false if the job takes none. */
    private void run(int limit, Predicate<JobQueue> takesSlot) {
        while (assigned.size() < limit && !candidates.isEmpty() && !submitters.isEmpty()) {
            SubmitterQueue share = submitters.remove();
            JobQueue queue = share.jobs.remove();
            if (!isAtLimit(queue) && takesSlot.test(queue)) {
                tracker.recordTurn(queue.job.id(), share.key.submitter());
                share.lastTurn = tracker.lastTurn(share.key.submitter());
                share.live++;
                queue.live++;
                queue.starvingSince = Long.MAX_VALUE;
                share.jobs.add(queue);
            }
            if (!share.jobs.isEmpty()) {
                submitters.add(share);
            }
        }
    }

    private boolean isAtLimit(JobQueue queue) {
        for (Stage stage : queue.readyStages) {
            if (ledger.isAtLimit(stage)) {
                return true;
            }
        }
        return false;
    }

    /** Leaves a slot free if it is reserved for the job. */
    private boolean reserve(JobQueue queue) {
        boolean isReserved = queue.live < tracker.reservedSlots(queue.job);
        if (isReserved) {
            useSlot(candidates.first());
        }
        return isReserved;
    }

    private boolean placeInstead(JobQueue queue, Preemption preemption) {
        TaskId task = next(queue);
        Optional<Command.AssignAttempt> found = task == null
                ? Optional.empty()
                : preemption.makeRoom(queue.job, task, victim -> canReplace(queue.job, task, victim));
        found.ifPresent(this::propose);
        return found.isPresent();
    }

    private boolean canReplace(Job job, TaskId task, Attempt victim) {
        return canRun(job, task, victim.worker()) && ledger.fits(task, victim.worker(), List.of(victim.id()));
    }

    /** Returns whether {@link #place} could choose a worker if it had a free slot. */
    private boolean canRun(Job job, TaskId task, WorkerRef worker) {
        if (task.kind() == TaskKind.ABORT) {
            return !CleanupPlacement.isTooEarly(state, job, nowMillis)
                    && CleanupPlacement.requiredWorker(state, job)
                            .map(worker::equals)
                            .orElseGet(() -> isLastResort(job, task, worker.worker()));
        }
        return isLastResort(job, task, worker.worker()) && exclusion.diskSpace().fits(state, task, worker.worker(), 0);
    }

    private boolean placeNext(JobQueue queue) {
        TaskId task = next(queue);
        return task != null && place(queue, task);
    }

    /**
     * Keeps the rest of this round from taking what a starving job needs on one worker. Otherwise tasks that need one
     * GPU would take each that becomes free, and a task that needs four would never run.
     */
    private void claim(Job job, TaskId task) {
        Resources needs = state.needs(task);
        boolean isIdle = tracker.slots(job) == 0 && !jobsWithResources.contains(job.id());
        if (!needs.amounts().isEmpty() && isIdle && tracker.recordStarving(job)) {
            state.workers().stream()
                    .filter(worker -> worker.state() == WorkerState.ACTIVE && canRun(job, task, worker.ref()))
                    .filter(worker -> ResourceLedger.fits(needs, worker, List.of()))
                    .findFirst()
                    .ifPresent(worker -> holdResources(task, worker.ref()));
        }
    }

    /**
     * Assigns a task that has not run yet to its preferred worker, if no other worker has more free capacity. Otherwise
     * it assigns the last such task to any worker. A worker without preferred tasks thus takes the same partitions in
     * every job and caches them too.
     */
    private boolean placeNearData(JobQueue queue) {
        TaskId last = null;
        for (var preferred : queue.preferred.entrySet()) {
            TaskId task = preferred.getKey();
            if (inFlight.contains(task)
                    || queue.job.task(task).isPresent()
                    || queue.job.deaths(task).isSuspect()) {
                continue;
            }
            Candidate candidate = candidateByWorker.get(preferred.getValue());
            if (candidate != null
                    && candidate.free == candidates.first().free
                    && isSuitable(candidate, task)
                    && exclusion.from(queue.job.id(), candidate.worker.worker()).isEmpty()) {
                assign(queue.takeEarly(task), candidate, AssignmentReason.Rule.NEAR_DATA);
                return true;
            }
            last = task;
        }
        return last != null && placeAnywhere(queue, queue.takeEarly(last));
    }

    /** Returns the job's next task that can be assigned now, or null if there is none. */
    private @Nullable TaskId next(JobQueue queue) {
        for (Stage stage = queue.stage(); stage != null; stage = queue.stage()) {
            int index = stage.nextReady(queue.index);
            if (index < 0 || !state.isAssignable(queue.job, stage.kind())) {
                queue.nextStage();
                continue;
            }
            tracker.countVisit();
            queue.index = index + 1;
            TaskId task = stage.id(index);
            if (!inFlight.contains(task)
                    && !queue.placedEarly.contains(task)
                    && !queue.job.deaths(task).isIsolated()
                    && mayRetry(stage, task)) {
                queue.preferred.remove(task);
                return task;
            }
        }
        return null;
    }

    private boolean mayRetry(Stage stage, TaskId task) {
        return stage.task(task.index()).map(Placement::notBefore).orElse(0L) <= nowMillis;
    }

    /** Assigns a task. Returns false if no worker with free capacity may run it. */
    private boolean place(JobQueue queue, TaskId task) {
        Job job = queue.job;
        if (task.kind() == TaskKind.ABORT && CleanupPlacement.isTooEarly(state, job, nowMillis)) {
            return false;
        }
        Optional<WorkerRef> only =
                task.kind() == TaskKind.ABORT ? CleanupPlacement.requiredWorker(state, job) : Optional.empty();
        return only.isPresent() ? placeAt(only.get(), task) : placeAnywhere(queue, task);
    }

    private boolean placeAt(WorkerRef only, TaskId task) {
        Optional<Candidate> candidate =
                Optional.ofNullable(candidateByWorker.get(only)).filter(open -> open.free > 0);
        candidate.ifPresent(chosen -> assign(task, chosen, AssignmentReason.Rule.WHERE_PLANNED));
        return candidate.isPresent();
    }

    private boolean placeAnywhere(JobQueue queue, TaskId task) {
        Job job = queue.job;
        Optional<Task> tried = job.task(task);
        Candidate skipped = queue.unsuitableUpTo.get(task.kind());
        Candidate lastResort = null;
        boolean areAllUnsuitable = true;
        for (Candidate next : skipped == null ? candidates : candidates.tailSet(skipped, false)) {
            WorkerId worker = next.worker.worker();
            boolean isSuitable = isSuitable(next, task);
            boolean mayRun = isSuitable && exclusion.from(job.id(), worker).isEmpty();
            boolean hasFailed = tried.isPresent() && failedOn(tried.get(), worker);
            if (mayRun && !hasFailed && (Speculation.supportsSpeculation(task.kind()) || !wasOvertaken(job, worker))) {
                assign(
                        task,
                        next,
                        next == candidates.first()
                                ? AssignmentReason.Rule.MAX_FREE_SLOTS
                                : AssignmentReason.Rule.MAX_FREE_SLOTS_OF_SUITABLE);
                return true;
            }
            lastResort = lastResort == null && isSuitable && isLastResort(job, task, worker) ? next : lastResort;
            areAllUnsuitable &= !mayRun;
            if (areAllUnsuitable) {
                queue.unsuitableUpTo.put(task.kind(), new Candidate(next.worker, next.free));
            }
        }
        if (lastResort == null) {
            claim(job, task);
            return false;
        }
        assign(task, lastResort, AssignmentReason.Rule.LAST_RESORT);
        return true;
    }

    private boolean isSuitable(Candidate candidate, TaskId task) {
        tracker.countVisit();
        WorkerId worker = candidate.worker.worker();
        return ledger.fits(task, candidate.worker, List.of())
                && exclusion.diskSpace().fits(state, task, worker, candidate.free);
    }

    /** Returns whether a worker may get a task when no better worker has free capacity. */
    private boolean isLastResort(Job job, TaskId task, WorkerId worker) {
        if (task.kind() == TaskKind.ABORT) {
            // Cleanup needs neither disk space nor other workers, and a job must be able to end when all disks are
            // full.
            return exclusion.forFailures(job.id(), worker).isEmpty()
                    && exclusion.forStorageOrLink(job.id(), worker).isEmpty();
        }
        return exclusion.from(job.id(), worker).isEmpty()
                && job.task(task)
                        .filter(tried -> shouldWaitForAnother(job, tried, worker))
                        .isEmpty();
    }

    /**
     * A worker that cannot reach the storage fails fast and therefore always has free capacity. It must not use up the
     * task's whole budget while the other workers are busy.
     */
    private boolean shouldWaitForAnother(Job job, Task task, WorkerId worker) {
        long failures = task.attempts().stream()
                .filter(attempt -> attempt.worker().worker().equals(worker)
                        && attempt.failure()
                                .filter(kind -> kind == Failure.Kind.ENVIRONMENT || kind == Failure.Kind.UNSHARED)
                                .isPresent())
                .count();
        int allowed = Math.min(MAX_FAILURES_ON_ONE_WORKER, job.spec().options().failureBudget() - 1);
        return failures >= Math.max(1, allowed)
                && state.workers().stream()
                        .anyMatch(other -> other.state() == WorkerState.ACTIVE
                                && !failedOn(task, other.id())
                                && exclusion
                                        .diskSpace()
                                        .shortage(job.currentStep(), other)
                                        .isEmpty()
                                && exclusion.from(job.id(), other.id()).isEmpty());
    }

    private void assign(TaskId task, Candidate chosen, AssignmentReason.Rule rule) {
        propose(new Command.AssignAttempt(task, chosen.worker, new AssignmentReason.Placed(rule)));
        useSlot(chosen);
    }

    private void propose(Command.AssignAttempt assignment) {
        assigned.add(assignment);
        if (!state.needs(assignment.task()).equals(Resources.NONE)) {
            tracker.recordProposal(assignment.task(), assignment.worker());
            holdResources(assignment.task(), assignment.worker());
        }
    }

    private void holdResources(TaskId task, WorkerRef worker) {
        ledger.addProposed(task, worker);
        jobsWithResources.add(task.job());
    }

    private void useSlot(Candidate chosen) {
        candidates.remove(chosen); // Its place in the order changes.
        chosen.free--;
        if (chosen.free > 0) {
            candidates.add(chosen);
        }
    }

    /** Returns whether an attempt of the job on a worker lost to a speculative attempt. */
    private static boolean wasOvertaken(Job job, WorkerId worker) {
        return job.stages().stream().anyMatch(stage -> stage.totals().wasOvertaken(worker));
    }

    private static boolean failedOn(Task task, WorkerId worker) {
        return task.attempts().stream()
                .filter(attempt -> attempt.worker().worker().equals(worker))
                .anyMatch(each -> each.state() == AttemptState.FAILED || each.state() == AttemptState.OUTPUT_LOST);
    }

    private static final class Candidate {
        private final WorkerRef worker;
        private int free;

        Candidate(WorkerRef worker, int free) {
            this.worker = worker;
            this.free = free;
        }
    }

    /** The jobs of a share that want slots, and the number of live attempts of all of its jobs. */
    private static final class SubmitterQueue {
        private final PriorityQueue<JobQueue> jobs =
                new PriorityQueue<>(Comparator.comparing((JobQueue queue) -> !FairShares.isEnding(queue.job))
                        .thenComparing(queue -> FairShares.priority(queue.job), Comparator.reverseOrder())
                        .thenComparingLong(queue -> queue.starvingSince)
                        .thenComparingInt(queue -> queue.live)
                        .thenComparingInt(queue -> queue.order));
        private final FairShares.Share key;
        private int live;
        private long lastTurn;

        SubmitterQueue(FairShares.Share key, long lastTurn) {
            this.key = key;
            this.lastTurn = lastTurn;
        }
    }

    /** A cursor over a job's ready tasks, in scheduling order. */
    private static final class JobQueue {
        private final Job job;
        private final int order;
        private final List<Stage> readyStages;
        private final Map<TaskId, WorkerRef> preferred;
        private final Set<TaskId> placedEarly = new LinkedHashSet<>();

        /**
         * For each stage, a position in the order of the candidates up to which none can serve it. That stays true for
         * the round, because a candidate only loses capacity and moves back.
         */
        private final Map<TaskKind, Candidate> unsuitableUpTo = new EnumMap<>(TaskKind.class);

        private int live;
        private long starvingSince;
        private int kind;
        private int index;

        JobQueue(Job job, int order, int live, Map<TaskId, WorkerRef> preferred) {
            this.preferred = preferred;
            this.job = job;
            this.order = order;
            this.live = live;
            this.readyStages = job.stages().stream()
                    .filter(stage -> stage.count(TaskState.READY) > 0)
                    .toList();
        }

        TaskId takeEarly(TaskId task) {
            preferred.remove(task);
            placedEarly.add(task);
            return task;
        }

        @Nullable
        Stage stage() {
            while (kind < ORDER.size()) {
                Optional<Stage> stage = job.stage(ORDER.get(kind));
                if (stage.isPresent()) {
                    return stage.get();
                }
                nextStage();
            }
            return null;
        }

        void nextStage() {
            kind++;
            index = 0;
        }
    }
}
