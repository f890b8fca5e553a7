package dev.jangada.core.policy;

import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Failure;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.CleanupPlacement;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Task;
import dev.jangada.core.state.Worker;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The fair scheduler. It assigns ready tasks to workers.
 *
 * <p>The submitter with the fewest live attempts is served first, and within a submitter the job with the fewest.
 * Within a job the order is cleanup, publishing, planning, reduces, maps. Maps go by {@link Affinity} or by index.
 *
 * <p>The worker with the most free capacity is chosen. A worker on which the task has failed is a last resort. For
 * tasks that cannot be speculated, so is a worker that was a straggler in the same job. Excluded workers get no tasks,
 * {@link DiskSpace} keeps large tasks from workers with little free space, and {@link CleanupPlacement} restricts where
 * a cleanup runs.
 *
 * <p>A call takes O((jobs + assignments + waiting tasks) log (jobs + workers)) time, plus a scan of the job's tasks for
 * each task that cannot be speculated.
 */
public final class Placement {
    private static final List<TaskKind> ORDER =
            List.of(TaskKind.ABORT, TaskKind.PUBLISH, TaskKind.CHECK, TaskKind.PLAN, TaskKind.REDUCE, TaskKind.MAP);
    private static final long FIRST_BACK_OFF_MILLIS = 100;
    private static final long LONGEST_BACK_OFF_MILLIS = 10_000;
    private static final int MAX_DOUBLINGS = 7;
    private static final int MAX_FAILURES_ON_ONE_WORKER = 2;

    private final ClusterState state;
    private final Set<TaskId> inFlight;
    private final long nowMillis;
    private final Exclusion exclusion;
    private final PriorityQueue<Candidate> candidates =
            new PriorityQueue<>(Comparator.comparingInt((Candidate candidate) -> -candidate.free)
                    .thenComparing(candidate -> candidate.worker));
    private final PriorityQueue<SubmitterQueue> submitters =
            new PriorityQueue<>(Comparator.comparingInt((SubmitterQueue share) -> share.live)
                    .thenComparingInt(share -> share.jobs.element().order));
    private final Map<WorkerRef, Candidate> candidateByWorker = new LinkedHashMap<>();
    private final List<Command.AssignAttempt> assigned = new ArrayList<>();

    private Placement(ClusterState state, Set<TaskId> inFlight, long nowMillis, Exclusion exclusion) {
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
     */
    public static List<Command.AssignAttempt> assign(
            ClusterState state,
            List<FreeCapacity> open,
            Set<TaskId> inFlight,
            int limit,
            long nowMillis,
            Exclusion exclusion) {
        Placement placement = new Placement(state, inFlight, nowMillis, exclusion);
        placement.addCandidates(open);
        placement.queueJobs();
        placement.run(limit);
        return placement.assigned;
    }

    /**
     * Returns the earliest time at which a task may be retried. The back-off is 100 ms after the first failure and
     * doubles up to 10 s. There is none if the last attempt ended without failing.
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

    private void queueJobs() {
        if (candidates.isEmpty()) {
            return;
        }
        Map<String, SubmitterQueue> bySubmitter = new LinkedHashMap<>();
        int order = 0;
        for (Job job : state.liveJobs()) {
            JobQueue queue = new JobQueue(
                    job,
                    order++,
                    job.isSuspended() ? new LinkedHashMap<>() : Affinity.preferredWorkers(state, job.currentStep()));
            SubmitterQueue share =
                    bySubmitter.computeIfAbsent(job.spec().origin().submitter(), first -> new SubmitterQueue());
            share.live += queue.live;
            if (queue.hasReady()) {
                share.jobs.add(queue);
            }
        }
        for (TaskId proposed : inFlight) {
            state.job(proposed.job())
                    .map(job -> bySubmitter.get(job.spec().origin().submitter()))
                    .ifPresent(share -> share.live++);
        }
        bySubmitter.values().stream().filter(share -> !share.jobs.isEmpty()).forEach(submitters::add);
    }

    private void run(int limit) {
        while (assigned.size() < limit && !candidates.isEmpty() && !submitters.isEmpty()) {
            SubmitterQueue share = submitters.remove();
            JobQueue queue = share.jobs.remove();
            if (placeNearData(queue) || placeNext(queue)) {
                share.live++;
                queue.live++;
                share.jobs.add(queue);
            }
            if (!share.jobs.isEmpty()) {
                submitters.add(share);
            }
        }
    }

    private boolean placeNext(JobQueue queue) {
        TaskId task = next(queue);
        return task != null && place(queue.job, task);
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
            if (inFlight.contains(task) || queue.job.task(task).isPresent()) {
                continue;
            }
            Candidate candidate = candidateByWorker.get(preferred.getValue());
            if (candidate != null
                    && candidate.free == candidates.element().free
                    && isSuitable(candidate, task)
                    && exclusion.from(queue.job.id(), candidate.worker.worker()).isEmpty()) {
                candidates.remove(candidate);
                assign(queue.takeEarly(task), candidate, "it has or caches the input");
                return true;
            }
            last = task;
        }
        return last != null && placeAnywhere(queue.job, queue.takeEarly(last));
    }

    /** Returns the job's next task that can be assigned now, or null if there is none. */
    private @Nullable TaskId next(JobQueue queue) {
        for (Stage stage = queue.stage(); stage != null; stage = queue.stage()) {
            int index = stage.nextReady(queue.index);
            if (index < 0 || !state.isAssignable(queue.job, stage.kind())) {
                queue.nextStage();
                continue;
            }
            queue.index = index + 1;
            TaskId task = stage.id(index);
            Optional<Task> tried = stage.task(index);
            if (inFlight.contains(task)) {
                queue.live++;
            } else if (!queue.placedEarly.contains(task) && (tried.isEmpty() || notBefore(tried.get()) <= nowMillis)) {
                queue.preferred.remove(task);
                return task;
            }
        }
        return null;
    }

    /** Assigns a task. Returns false if no worker with free capacity may run it. */
    private boolean place(Job job, TaskId task) {
        if (task.kind() == TaskKind.ABORT && CleanupPlacement.isTooEarly(state, job, nowMillis)) {
            return false;
        }
        Optional<WorkerRef> only =
                task.kind() == TaskKind.ABORT ? CleanupPlacement.requiredWorker(state, job) : Optional.empty();
        return only.isPresent() ? placeAt(only.get(), task) : placeAnywhere(job, task);
    }

    private boolean placeAt(WorkerRef only, TaskId task) {
        Optional<Candidate> candidate =
                candidates.stream().filter(open -> open.worker.equals(only)).findFirst();
        candidate.ifPresent(chosen -> {
            candidates.remove(chosen);
            assign(task, chosen, "the job was planned there");
        });
        return candidate.isPresent();
    }

    private boolean placeAnywhere(Job job, TaskId task) {
        Optional<Task> tried = job.task(task);
        Set<WorkerId> overtaken = Speculation.supportsSpeculation(task.kind()) ? Set.of() : overtaken(job);
        List<Candidate> passed = new ArrayList<>();
        Candidate lastResort = null;
        Candidate chosen = null;
        while (chosen == null && !candidates.isEmpty()) {
            Candidate next = candidates.remove();
            WorkerId worker = next.worker.worker();
            boolean isSuitable = isSuitable(next, task);
            boolean mayRun = isSuitable && exclusion.from(job.id(), worker).isEmpty();
            boolean hasFailed = tried.isPresent() && failedOn(tried.get(), worker);
            if (mayRun && !hasFailed && !overtaken.contains(worker)) {
                chosen = next;
            } else {
                passed.add(next);
                lastResort = lastResort == null && isSuitable && isLastResort(job, task, worker) ? next : lastResort;
            }
        }
        candidates.addAll(passed);
        String reason = passed.isEmpty()
                ? "most free slots"
                : "most free slots among workers where it has not failed or lagged";
        if (chosen == null && lastResort != null) {
            candidates.remove(lastResort);
            chosen = lastResort;
            reason = "no better worker has a free slot";
        }
        if (chosen == null) {
            return false;
        }
        assign(task, chosen, reason);
        return true;
    }

    private boolean isSuitable(Candidate candidate, TaskId task) {
        WorkerId worker = candidate.worker.worker();
        return exclusion.diskSpace().fits(state, task, worker, candidate.free);
    }

    /** Returns whether a worker may get a task when no better worker has free capacity. */
    private boolean isLastResort(Job job, TaskId task, WorkerId worker) {
        if (task.kind() == TaskKind.ABORT) {
            // Cleanup needs neither disk space nor other workers, and a job must be able to end when all disks are
            // full.
            return exclusion.forFailures(job.id(), worker).isEmpty();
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
                        && attempt.failure().equals(Optional.of(Failure.Kind.ENVIRONMENT)))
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

    private void assign(TaskId task, Candidate chosen, String reason) {
        assigned.add(new Command.AssignAttempt(task, chosen.worker, reason));
        chosen.free--;
        if (chosen.free > 0) {
            candidates.add(chosen);
        }
    }

    /** Returns the workers on which an attempt of the job lost to a speculative attempt. */
    private static Set<WorkerId> overtaken(Job job) {
        Set<WorkerId> found = new LinkedHashSet<>();
        for (Stage stage : job.stages()) {
            for (int i = 0; i < stage.size(); i++) {
                Optional<Task> task = stage.task(i);
                if (task.flatMap(Task::committed).filter(Attempt::isSpeculative).isPresent()) {
                    for (Attempt attempt : task.get().attempts()) {
                        if (attempt.state() == AttemptState.STOPPED) {
                            found.add(attempt.worker().worker());
                        }
                    }
                }
            }
        }
        return found;
    }

    private static boolean failedOn(Task task, WorkerId worker) {
        for (Attempt attempt : task.attempts()) {
            boolean wasUnsuccessful =
                    attempt.state() == AttemptState.FAILED || attempt.state() == AttemptState.OUTPUT_LOST;
            if (wasUnsuccessful && attempt.worker().worker().equals(worker)) {
                return true;
            }
        }
        return false;
    }

    private static final class Candidate {
        private final WorkerRef worker;
        private int free;

        Candidate(WorkerRef worker, int free) {
            this.worker = worker;
            this.free = free;
        }
    }

    /** A submitter's jobs with ready tasks, and the number of live attempts of all of the submitter's jobs. */
    private static final class SubmitterQueue {
        private final PriorityQueue<JobQueue> jobs = new PriorityQueue<>(
                Comparator.comparingInt((JobQueue queue) -> queue.live).thenComparingInt(queue -> queue.order));
        private int live;
    }

    /** A cursor over a job's ready tasks, in scheduling order. */
    private static final class JobQueue {
        private final Job job;
        private final int order;
        private final Map<TaskId, WorkerRef> preferred;
        private final Set<TaskId> placedEarly = new LinkedHashSet<>();
        private int live;
        private int kind;
        private int index;

        JobQueue(Job job, int order, Map<TaskId, WorkerRef> preferred) {
            this.preferred = preferred;
            this.job = job;
            this.order = order;
            this.live = job.counts().live();
        }

        TaskId takeEarly(TaskId task) {
            preferred.remove(task);
            placedEarly.add(task);
            return task;
        }

        boolean hasReady() {
            for (Stage stage : job.stages()) {
                if (stage.count(TaskState.READY) > 0) {
                    return true;
                }
            }
            return false;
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
