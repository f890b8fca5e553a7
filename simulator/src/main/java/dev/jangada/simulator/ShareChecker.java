package dev.jangada.simulator;

import dev.jangada.api.Priority;
import dev.jangada.api.Resources;
import dev.jangada.core.AttemptId;
import dev.jangada.core.JobId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.command.Command;
import dev.jangada.core.event.Event;
import dev.jangada.core.event.StopCause;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.simulator.check.Coverage;
import dev.jangada.simulator.check.SimCheck;
import dev.jangada.simulator.event.EventQueue;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Checks priorities and fair shares against a model that is built from the events, without the core's rules. */
final class ShareChecker {
    private static final long ENFORCED_WITHIN = 3 * EventQueue.SECOND;

    private final Simulation sim;
    private final ShadowState shadow;
    private final Map<JobId, Priority> priorities = new HashMap<>();
    private final Map<JobId, String> users = new HashMap<>();
    private final Set<AttemptId> granted = new HashSet<>();
    private final Set<TaskId> released = new HashSet<>();
    private final Set<TaskId> preempted = new HashSet<>();
    private Map<JobId, Long> entitledSince = new HashMap<>();

    ShareChecker(Simulation sim, ShadowState shadow) {
        this.sim = sim;
        this.shadow = shadow;
    }

    /** Call this before the event is applied to the shadow state. */
    void onEvent(Command command, Event event) {
        if (event instanceof Event.JobSubmitted submitted) {
            priorities.put(submitted.job(), submitted.spec().origin().priority());
            users.put(submitted.job(), submitted.spec().origin().submitter());
        } else if (event instanceof Event.PriorityChanged changed) {
            priorities.put(changed.job(), changed.priority());
        } else if (event instanceof Event.CommitGranted grant) {
            granted.add(grant.attempt());
        } else if (event instanceof Event.AttemptStopped stopped && command instanceof Command.AssignAttempt assign) {
            sim.cover(Coverage.ATTEMPT_PREEMPTED);
            AttemptId victim = stopped.attempt();
            String what = victim + " was stopped for " + assign.task();
            SimCheck.PUBLISHER_IS_NOT_PREEMPTED.require(!isPublishing(victim), what);
            SimCheck.PREEMPTION_IS_JUSTIFIED.require(
                    isEntitled(assign.task().job(), victim.task().job()), what);
            preempted.add(victim.task());
        } else if (event instanceof Event.AttemptStopped stopped && stopped.kind() == StopCause.RELEASED) {
            released.add(stopped.attempt().task());
        }
    }

    /** Checks the state of the most advanced replica. Call this a few times a second. */
    void check(ClusterState state) {
        Map<Object, Long> used = new HashMap<>();
        state.workers().stream().flatMap(worker -> worker.live().stream()).forEach(attempt -> {
            TaskId task = attempt.id().task();
            Resources needs = state.needs(task);
            long gpus = used.merge(attempt.worker(), needs.amounts().getOrDefault("gpu", 0L), Long::sum);
            long ofStage = used.merge(List.of(task.step(), task.kind()), 1L, Long::sum);
            boolean fits = gpus <= 2 && (needs.maxTasks() == 0 || ofStage <= needs.maxTasks());
            SimCheck.NEVER_OVERSUBSCRIBED.require(fits, attempt + " is one too many");
        });
        for (TaskId id : preempted) {
            boolean isCharged = !released.contains(id)
                    && state.task(id).filter(task -> task.releases() > 0).isPresent();
            SimCheck.PREEMPTION_SPARES_BUDGETS.require(!isCharged, id + " was charged");
        }
        if (!sim.schedule()
                .withFaults(sim.schedule().faults().stream()
                        .filter(fault -> !fault.kind().isContention())
                        .toList())
                .isFaultFree()) {
            return;
        }
        Map<JobId, Long> since = new HashMap<>();
        for (Job job : state.liveJobs()) {
            if (isReady(job) && shadow.liveAttempts().anyMatch(attempt -> couldYield(attempt, job.id()))) {
                long first = entitledSince.getOrDefault(job.id(), sim.events().now());
                SimCheck.SHARE_IS_ENFORCED.require(
                        sim.events().now() - first < ENFORCED_WITHIN, job + " still waits for a slot");
                since.put(job.id(), first);
            }
        }
        entitledSince = since;
    }

    private static boolean isReady(Job job) {
        return job.state().isWorking()
                && !job.isSuspended()
                && job.stages().stream().anyMatch(stage -> stage.count(TaskState.READY) > 0);
    }

    private boolean couldYield(AttemptId attempt, JobId waiting) {
        JobId holder = attempt.task().job();
        boolean runsOnce = account(holder).plan().limits().failureBudget() == 1 && isSameUser(waiting, holder);
        return !isPublishing(attempt) && !runsOnce && isEntitled(waiting, holder);
    }

    private boolean isPublishing(AttemptId attempt) {
        TaskKind kind = attempt.task().kind();
        return kind == TaskKind.PUBLISH || kind == TaskKind.ABORT || granted.contains(attempt);
    }

    private boolean isEntitled(JobId waiting, JobId holder) {
        if (tier(waiting) != tier(holder)) {
            return tier(waiting) > tier(holder);
        }
        return isSameUser(waiting, holder)
                ? priorities.get(waiting) == Priority.HIGH && priorities.get(holder) != Priority.HIGH
                : slots(holder) - slots(waiting) > 1;
    }

    private int tier(JobId job) {
        JobState state = account(job).state();
        return switch (Objects.requireNonNull(priorities.get(job))) {
            case LOW -> state == JobState.PUBLISHING || state.isStopping() ? 1 : 0;
            case NORMAL, HIGH -> 1;
            case URGENT -> 2;
        };
    }

    private long slots(JobId of) {
        return shadow.liveAttempts()
                .map(attempt -> attempt.task().job())
                .filter(job -> isSameUser(job, of) && tier(job) == tier(of))
                .count();
    }

    private boolean isSameUser(JobId one, JobId other) {
        return Objects.equals(users.get(one), users.get(other));
    }

    private ShadowState.ShadowJob account(JobId job) {
        return Objects.requireNonNull(shadow.job(job));
    }
}
