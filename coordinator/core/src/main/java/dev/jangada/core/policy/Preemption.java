package dev.jangada.core.policy;

import dev.jangada.api.Priority;
import dev.jangada.core.AttemptId;
import dev.jangada.core.TaskId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.command.Command;
import dev.jangada.core.decide.FairShares;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Worker;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Chooses the attempts to stop for a task that finds no free slot. {@link FairShares} says which attempts qualify. An
 * instance serves one round.
 *
 * <p>Speculative duplicates go first. Then comes the lowest tier, the user with the most slots, and that user's lowest
 * priority. In any other order, the job that lost the slot could take one in turn, and two attempts would be stopped
 * for one task. Among the rest, the attempt that has run for the shortest time is stopped.
 */
final class Preemption {
    /** Planning goes last: a whole job waits for it, and a stopped planner restricts where the job is cleaned up. */
    private static final Comparator<Victim> BY_LOST_WORK = Comparator.comparing((Victim victim) ->
                    !Speculation.supportsSpeculation(victim.attempt.task().kind()))
            .thenComparing(Victim::hasNeeds) // It may have waited long for its resources.
            .thenComparing(victim -> victim.attempt.startedMillis() > 0)
            .thenComparingLong(victim -> -victim.attempt.startedMillis())
            .thenComparingLong(victim -> -victim.attempt.assignedMillis())
            .thenComparing(victim -> victim.attempt.id(), Comparator.reverseOrder());

    private final ClusterState state;
    private final Collection<WorkerRef> workers;
    private final ShareTracker tracker;
    private final FairShares shares;
    private final Comparator<Victim> order;
    private final Map<Group, Job> holders = new LinkedHashMap<>();
    private final Map<Group, NavigableSet<Victim>> victims = new LinkedHashMap<>();
    /** The number of attempts that each worker holds in addition to those in its slots. */
    private final Map<WorkerRef, Integer> queued = new LinkedHashMap<>();

    /** The jobs of one user with one priority. A waiting job may take slots from all of them or from none. */
    private record Group(String submitter, Priority priority) {
        static Group of(Job job) {
            return new Group(job.spec().origin().submitter(), FairShares.priority(job));
        }
    }

    private record Victim(Attempt attempt, Job job, boolean hasNeeds) {
        boolean isOnlyAttempt() {
            return !attempt.isSpeculative() || attempt.task().liveAttempts().size() == 1;
        }
    }

    /** Prepares a round in which only attempts on {@code workers} are stopped. */
    Preemption(ClusterState state, Collection<WorkerRef> workers, ShareTracker tracker) {
        this.state = state;
        this.workers = workers;
        this.tracker = tracker;
        this.shares = new FairShares(state, tracker::slots);
        this.order = Comparator.comparing(Victim::isOnlyAttempt)
                .thenComparing(victim -> FairShares.Share.of(victim.job).tier())
                .thenComparingInt(victim -> -shares.slots(victim.job))
                .thenComparing(victim -> FairShares.priority(victim.job))
                .thenComparing(BY_LOST_WORK);
        state.liveJobs().forEach(job -> holders.putIfAbsent(Group.of(job), job));
        tracker.beginPreemption();
    }

    /** Returns the assignment of a task in the place of other attempts, or empty if the task has to wait. */
    Optional<Command.AssignAttempt> makeRoom(Job job, TaskId task, Predicate<Attempt> makesRoom) {
        Optional<Victim> first = cheapest(job, makesRoom);
        if (first.isEmpty() || !tracker.requestPreemption(job)) {
            return Optional.empty();
        }
        WorkerRef worker = first.get().attempt.worker();
        List<AttemptId> stopped = new ArrayList<>(List.of(take(first.get())));
        // A queued attempt would take the freed slot before the new attempt does, so the queue is emptied too.
        while (queued.getOrDefault(worker, 0) > 0) {
            Optional<Victim> next = cheapest(job, other -> other.worker().equals(worker));
            if (next.isEmpty()) {
                break;
            }
            stopped.add(take(next.get()));
            queued.merge(worker, -1, Integer::sum);
        }
        shares.add(job, 1);
        return Optional.of(new Command.AssignAttempt(
                task, worker, new AssignmentReason.Preempting(stopped.get(0)), false, stopped));
    }

    private Optional<Victim> cheapest(Job waiting, Predicate<Attempt> makesRoom) {
        return holders.values().stream()
                .filter(holder -> shares.mayTake(waiting, holder))
                .flatMap(holder -> victimsOf(holder).stream()
                        .filter(victim -> makesRoom.test(victim.attempt)
                                && FairShares.protection(victim.attempt, victim.job, waiting)
                                        .isEmpty())
                        .findFirst()
                        .stream())
                .min(order);
    }

    private AttemptId take(Victim victim) {
        victimsOf(victim.job).remove(victim);
        shares.add(victim.job, -1);
        return victim.attempt.id();
    }

    /** Returns the attempts of a job's group, the cheapest first. Most rounds never need to list any. */
    private NavigableSet<Victim> victimsOf(Job holder) {
        if (queued.isEmpty()) {
            workers.forEach(worker -> list(state.trusted(worker).orElseThrow()));
        }
        return group(holder);
    }

    private void list(Worker worker) {
        queued.put(worker.ref(), -worker.profile().slots());
        for (Attempt attempt : worker.live()) {
            if (!tracker.isEnding(attempt)) {
                Job job = state.job(attempt.id().task().job()).orElseThrow();
                boolean hasNeeds = !state.needs(attempt.id().task()).amounts().isEmpty();
                group(job).add(new Victim(attempt, job, hasNeeds));
                queued.merge(worker.ref(), 1, Integer::sum);
            }
        }
    }

    private NavigableSet<Victim> group(Job job) {
        return victims.computeIfAbsent(
                Group.of(job),
                first -> new TreeSet<>(
                        Comparator.comparing(Victim::isOnlyAttempt).thenComparing(BY_LOST_WORK)));
    }
}
