package dev.jangada.core.decide;

import dev.jangada.api.Resources;
import dev.jangada.core.AttemptId;
import dev.jangada.core.TaskId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.report.Failure;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Task;
import dev.jangada.core.state.Worker;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides whether the needs of a task are met. It derives all use from the attempts, so a new leader counts the same.
 *
 * @param nowMillis the log time
 * @param proposed the assignments that count although they are not in the state yet
 * @param ending the live attempts whose resources count as free
 */
public record ResourceLedger(
        ClusterState state, long nowMillis, Map<TaskId, WorkerRef> proposed, Set<AttemptId> ending) {
    /** A worker kills an attempt that has not stopped after 2 s. The rest is for the delivery of the instruction. */
    public static final long STOP_MILLIS = 5_000;

    /** Returns whether a worker has the resources for a task once it has stopped the {@code preempted} attempts. */
    public boolean fits(TaskId task, WorkerRef worker, List<AttemptId> preempted) {
        Resources needs = state.needs(task);
        if (needs.amounts().isEmpty()) {
            return true;
        }
        Worker known = state.trusted(worker).orElseThrow();
        Stream<TaskId> live = known.live().stream()
                .filter(attempt -> !ending.contains(attempt.id()) && !preempted.contains(attempt.id()))
                .map(attempt -> attempt.id().task());
        Stream<TaskId> coming = proposed.keySet().stream().filter(other -> worker.equals(proposed.get(other)));
        return fits(needs, known, Stream.concat(live, coming).map(state::needs));
    }

    /** Returns whether a worker has enough for {@code needs} beside the resources that are {@code held}. */
    public static boolean fits(Resources needs, Worker worker, Stream<Resources> held) {
        Map<String, Long> free = new TreeMap<>(worker.profile().resources().amounts());
        held.forEach(other -> other.amounts().forEach((name, amount) -> free.merge(name, -amount, Long::sum)));
        return needs.amounts().entrySet().stream()
                .allMatch(need -> need.getValue() <= free.getOrDefault(need.getKey(), 0L));
    }

    /** Returns whether a stage has as many attempts as it may. Only a limited stage that is not full is scanned. */
    public boolean isAtLimit(Stage stage) {
        int limit = state.needs(stage.id(0)).maxTasks();
        long count = 0;
        for (int i = 0; stage.count(TaskState.RUNNING) < limit && i < stage.size(); i++) {
            List<Attempt> attempts = stage.task(i).map(Task::attempts).orElse(List.of());
            count += attempts.stream().filter(this::mayRun).count() + (proposed.containsKey(stage.id(i)) ? 1 : 0);
        }
        return limit > 0 && Math.max(count, stage.count(TaskState.RUNNING)) >= limit;
    }

    /**
     * An attempt that the masters have ended counts for a while longer. Otherwise an attempt that times out on w1 would
     * still call a service while its successor starts on w2. Workers guard their own resources until an attempt ends.
     */
    private boolean mayRun(Attempt attempt) {
        boolean wasEnded = attempt.state() == AttemptState.STOPPED
                || attempt.state() == AttemptState.LOST
                || attempt.failure().equals(Optional.of(Failure.Kind.TIMED_OUT));
        return attempt.isLive() || (wasEnded && nowMillis < attempt.endedMillis() + STOP_MILLIS);
    }

    /** Returns a clause with the remedy if none of the workers could meet the needs even when it is idle. */
    public static Optional<String> unmet(Resources needs, Stream<Worker> workers) {
        return needs.amounts().isEmpty() || workers.anyMatch(worker -> fits(needs, worker, Stream.empty()))
                ? Optional.empty()
                : Optional.of("a task needs " + needs + ", but no worker has that much: lower the need, or start a"
                        + " worker or an embedded run with --resource " + needs);
    }
}
