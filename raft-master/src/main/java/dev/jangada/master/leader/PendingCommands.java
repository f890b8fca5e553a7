package dev.jangada.master.leader;

import dev.jangada.core.AttemptId;
import dev.jangada.core.TaskId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.command.Command;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Worker;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks commands in flight, so that policies do not propose them twice. Owned by the leader loop.
 *
 * <p>The state may already include a command whose result has not reached the loop. Queries therefore check the given
 * state, so that such a command is counted only once.
 */
final class PendingCommands {
    private final Map<TaskId, WorkerRef> assigning = new HashMap<>();
    private final Map<WorkerRef, Set<TaskId>> assigningTo = new HashMap<>();
    private final Set<AttemptId> ending = new HashSet<>();
    private final Map<WorkerRef, Set<AttemptId>> endingOf = new HashMap<>();
    private final Set<Object> proposed = new HashSet<>();
    /** These are not {@link #ending}: the core may refuse to preempt them, so their outcomes must still be proposed. */
    private final Set<AttemptId> preempted = new HashSet<>();

    /** Records that {@code command} is in flight. */
    void add(Command command) {
        if (command instanceof Command.AssignAttempt assign) {
            assigning.put(assign.task(), assign.worker());
            preempted.addAll(assign.preempted());
            assigningTo
                    .computeIfAbsent(assign.worker(), worker -> new LinkedHashSet<>())
                    .add(assign.task());
            return;
        }
        PendingOutcome ends = ends(command);
        if (ends != null) {
            ending.add(ends.attempt());
            endingOf.computeIfAbsent(ends.worker(), worker -> new LinkedHashSet<>())
                    .add(ends.attempt());
        } else if (isOfPolicy(command)) {
            proposed.add(key(command));
        }
    }

    /** Records that {@code command} has been decided. */
    void remove(Command command) {
        if (command instanceof Command.AssignAttempt assign) {
            assigning.remove(assign.task());
            assign.preempted().forEach(preempted::remove);
            Set<TaskId> tasks = assigningTo.get(assign.worker());
            if (tasks != null && tasks.remove(assign.task()) && tasks.isEmpty()) {
                assigningTo.remove(assign.worker());
            }
            return;
        }
        PendingOutcome ends = ends(command);
        if (ends != null) {
            ending.remove(ends.attempt());
            Set<AttemptId> attempts = endingOf.get(ends.worker());
            if (attempts != null && attempts.remove(ends.attempt()) && attempts.isEmpty()) {
                endingOf.remove(ends.worker());
            }
        } else {
            proposed.remove(key(command));
        }
    }

    /** Returns the tasks with an assignment in flight. */
    Set<TaskId> assigning() {
        return Collections.unmodifiableSet(assigning.keySet());
    }

    /** Returns a copy of the attempts whose outcome or preemption is in flight. */
    Set<AttemptId> endingOrPreempted() {
        Set<AttemptId> all = new HashSet<>(ending);
        all.addAll(preempted);
        return all;
    }

    /** Returns whether an outcome of {@code attempt} is in flight. */
    boolean isEnding(AttemptId attempt) {
        return ending.contains(attempt);
    }

    /** Returns whether a policy's command equivalent to {@code command} is in flight. */
    boolean isProposed(Command command) {
        return proposed.contains(key(command));
    }

    /**
     * Returns how many attempts {@code worker} will hold if all commands in flight are accepted. The cost is
     * proportional to the worker's commands in flight, not to its queue.
     */
    int heldBy(Worker worker, ClusterState state) {
        int held = worker.live().size();
        for (AttemptId attempt : endingOf.getOrDefault(worker.ref(), Set.of())) {
            if (isLiveOn(attempt, worker, state)) {
                held--;
            }
        }
        for (TaskId task : assigningTo.getOrDefault(worker.ref(), Set.of())) {
            if (!isLiveOn(task, worker, state)) {
                held++;
            }
        }
        return held;
    }

    private static boolean isLiveOn(AttemptId attempt, Worker worker, ClusterState state) {
        return state.attempt(attempt)
                .filter(known -> known.isLive() && known.worker().equals(worker.ref()))
                .isPresent();
    }

    private static boolean isLiveOn(TaskId task, Worker worker, ClusterState state) {
        return state.task(task)
                .filter(known -> known.attempts().stream()
                        .anyMatch(
                                attempt -> attempt.isLive() && attempt.worker().equals(worker.ref())))
                .isPresent();
    }

    /** An attempt with an outcome in flight, and the worker that reported it. */
    private record PendingOutcome(AttemptId attempt, WorkerRef worker) {}

    /** Returns the attempt that {@code command} ends if it is accepted, or null. */
    private static @Nullable PendingOutcome ends(Command command) {
        if (command instanceof Command.CommitAttempt commit) {
            return new PendingOutcome(commit.attempt(), commit.worker());
        }
        if (command instanceof Command.FailAttempt fail) {
            return new PendingOutcome(fail.attempt(), fail.worker());
        }
        return command instanceof Command.ReleaseAttempt release
                ? new PendingOutcome(release.attempt(), release.worker())
                : null;
    }

    /** Returns the key for detecting duplicates. Timeouts and suspicions name a duration that keeps growing. */
    private static Object key(Command command) {
        if (command instanceof Command.SuspectWorker suspect) {
            return suspect.worker();
        }
        return command instanceof Command.TimeOutAttempt timeOut ? timeOut.attempt() : command;
    }

    private static boolean isOfPolicy(Command command) {
        return command instanceof Command.SuspectWorker
                || command instanceof Command.GiveUpOutputs
                || command instanceof Command.FenceWorker
                || command instanceof Command.RegisterWorker
                || command instanceof Command.RetireWorker
                || command instanceof Command.ForgetWorker
                || command instanceof Command.DrainWorker
                || command instanceof Command.TimeOutAttempt
                || command instanceof Command.ExpireJob
                || command instanceof Command.EvictJob
                || command instanceof Command.ReclaimDisk
                || command instanceof Command.SetQuota
                || command instanceof Command.RaiseFormat
                || command instanceof Command.BeginIncarnation
                || command instanceof Command.SummarizeJob
                || command instanceof Command.ForgetJob;
    }
}
