package dev.jangada.simulator;

import dev.jangada.core.AttemptId;
import dev.jangada.core.JobId;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.FailureCause;
import dev.jangada.core.cause.StopReason;
import dev.jangada.core.event.Event;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.simulator.check.Coverage;
import dev.jangada.simulator.check.SimCheck;
import dev.jangada.simulator.schedule.Schedule;
import dev.jangada.simulator.schedule.SimFault;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that a task that kills its workers is stopped, and that no other task is blamed. It follows the events, and
 * does not use the core's count of deaths. Owned by the simulation's thread.
 */
final class KillerChecker {
    private static final int MAX_DEATHS = 5;
    private static final int DEATHS_ALONE = 2;

    private final Simulation sim;
    private final Map<AttemptId, WorkerRef> live = new HashMap<>();
    private final Map<JobId, Integer> killsByJob = new HashMap<>();
    private final Map<Place, Integer> losses = new HashMap<>();
    private final Map<Place, Integer> lossesAlone = new HashMap<>();

    /** The losses after which the same process has returned. */
    private final Map<Place, Integer> lossesSurvived = new HashMap<>();

    private final Map<WorkerRef, String> incarnations = new HashMap<>();
    private final Map<WorkerRef, List<Place>> ranWhenLost = new HashMap<>();

    /** The number of attempts on the worker that was lost last. */
    private long company;

    /** A task without its step, which a rollback replaces. */
    private record Place(JobId job, TaskKind kind, int index) {
        Place(TaskId task) {
            this(task.job(), task.kind(), task.index());
        }
    }

    KillerChecker(Simulation sim) {
        this.sim = sim;
    }

    /** Records that an attempt kills its worker. Other faults can hide a death. */
    void kills(AttemptRef attempt) {
        int kills = killsByJob.merge(StepId.parse(attempt.getJob()).job(), 1, Integer::sum);
        Schedule schedule = sim.schedule();
        boolean isOnlyFault = schedule.rates().isEmpty()
                && schedule.choices().isEmpty()
                && schedule.faults().stream()
                        .allMatch(fault -> fault.kind() == SimFault.Kind.KILLER_TASK
                                || fault.kind().isContention());
        SimCheck.KILLERS_ARE_STOPPED.require(
                !isOnlyFault || kills <= MAX_DEATHS, attempt.getJob() + " has killed " + kills + " workers");
    }

    void onEvent(Event event) {
        if (event instanceof Event.AttemptAssigned assigned) {
            live.put(assigned.attempt(), assigned.worker());
        } else if (event instanceof Event.WorkerRegistered registered) {
            incarnations.put(registered.worker(), registered.incarnation());
        } else if (event instanceof Event.WorkerReturned returned) {
            returned(returned.worker(), returned.incarnation());
        } else if (event instanceof Event.WorkerSuspected suspected) {
            lost(suspected.worker());
        } else if (event instanceof Event.WorkerFenced fenced) {
            lost(fenced.worker());
        } else if (event instanceof Event.AttemptLost lost) {
            live.remove(lost.attempt());
            losses.merge(new Place(lost.attempt().task()), 1, Integer::sum);
            lossesAlone.merge(new Place(lost.attempt().task()), company == 1 ? 1 : 0, Integer::sum);
        } else if (event instanceof Event.AttemptCommitted committed) {
            live.remove(committed.attempt());
        } else if (event instanceof Event.AttemptFailed failed) {
            live.remove(failed.attempt());
        } else if (event instanceof Event.AttemptSuspected suspected) {
            live.remove(suspected.attempt());
        } else if (event instanceof Event.AttemptStopped stopped) {
            live.remove(stopped.attempt());
        } else if (event instanceof Event.JobStateChanged changed) {
            changed.failureCause().flatMap(FailureCause::task).ifPresent(this::checkBlame);
        } else if (event instanceof Event.JobSuspended suspended) {
            suspended.failure().flatMap(FailureCause::task).ifPresent(this::checkBlame);
            killsByJob.remove(suspended.job()); // A user who resumes the job asks for new attempts.
        }
    }

    private void lost(WorkerRef worker) {
        List<Place> ran = live.keySet().stream()
                .filter(attempt -> worker.equals(live.get(attempt)))
                .map(attempt -> new Place(attempt.task()))
                .toList();
        ranWhenLost.put(worker, ran);
        company = ran.size();
    }

    private void returned(WorkerRef worker, String incarnation) {
        if (incarnation.equals(incarnations.put(worker, incarnation))) {
            ranWhenLost.getOrDefault(worker, List.of()).forEach(place -> lossesSurvived.merge(place, 1, Integer::sum));
        }
    }

    private void checkBlame(StopReason.TaskFailed failed) {
        if (failed.limit() == StopReason.Limit.KILLED_WORKERS) {
            TaskId task = failed.attempt().task();
            int all = losses.getOrDefault(new Place(task), 0);
            int alone = lossesAlone.getOrDefault(new Place(task), 0);
            sim.cover(Coverage.TASK_KILLED_WORKERS);
            SimCheck.BYSTANDERS_ARE_SPARED.require(
                    all >= MAX_DEATHS && alone >= DEATHS_ALONE,
                    task + " is blamed for " + all + " deaths, of which " + alone + " were without other attempts");
            SimCheck.BYSTANDERS_ARE_SPARED.require(
                    lossesSurvived.getOrDefault(new Place(task), 0) < all,
                    task + " is blamed, although its workers have survived all of its " + all + " losses");
        }
    }
}
