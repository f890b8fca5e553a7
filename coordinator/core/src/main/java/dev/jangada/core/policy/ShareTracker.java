package dev.jangada.core.policy;

import dev.jangada.core.AttemptId;
import dev.jangada.core.JobId;
import dev.jangada.core.Limits;
import dev.jangada.core.TaskId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.decide.ResourceLedger;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Task;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * What a leader remembers between rounds of {@link Placement}: whose turn it is, how long jobs have waited to preempt,
 * and which slots are reserved. It has at most one entry of each kind for each live job or proposal.
 *
 * <p>Not replicated and not thread-safe. A new leader starts without this knowledge, which only delays a preemption.
 */
public final class ShareTracker {
    /** A job waits this long before it preempts. If the tasks in the slots are short, nothing has to be stopped. */
    static final long WAIT_MILLIS = 1_000;

    /**
     * A job that has preempted keeps its slots for this long after its attempts end. Otherwise it would lose them at
     * the end of each stage, and stop the same tasks again for the next one.
     */
    static final long RESERVATION_MILLIS = 2_000;

    /** A job without attempts waits this long for resources before it keeps other jobs from taking them. */
    static final long STARVATION_MILLIS = 5_000;

    private final Map<String, Long> lastTurns = new LinkedHashMap<>();
    private final Map<JobId, Reservation> reservations = new LinkedHashMap<>();
    private final Map<JobId, Integer> slotsInFlight = new LinkedHashMap<>();
    private final Map<TaskId, WorkerRef> proposed = new LinkedHashMap<>();
    private final Map<JobId, Long> starvingSince = new LinkedHashMap<>();
    private final Affinity affinity = new Affinity();
    private Map<JobId, Long> waitingSince = new LinkedHashMap<>();
    private Map<JobId, Long> waitedBefore = Map.of();
    private Set<Attempt> ending = Set.of();
    private long turns;
    private long visits;
    private long nowMillis;

    private record Reservation(int slots, long untilMillis) {}

    /**
     * Prepares a round. The state may already include some of the commands in flight.
     *
     * @param assigning the tasks with an assignment in flight
     * @param endingAttempts the attempts that a command in flight ends
     * @param monotonicMillis the time on the leader's monotonic clock
     */
    public void update(ClusterState state, Set<TaskId> assigning, Set<AttemptId> endingAttempts, long monotonicMillis) {
        nowMillis = monotonicMillis;
        ending = new LinkedHashSet<>();
        slotsInFlight.clear();
        proposed.keySet().retainAll(assigning);
        for (TaskId task : assigning) {
            if (state.task(task).filter(Task::hasLiveAttempt).isEmpty()) {
                slotsInFlight.merge(task.job(), 1, Integer::sum);
            } else {
                proposed.remove(task);
            }
        }
        for (AttemptId id : endingAttempts) {
            state.attempt(id).filter(Attempt::isLive).ifPresent(attempt -> {
                ending.add(attempt);
                slotsInFlight.merge(id.task().job(), -1, Integer::sum);
            });
        }
        starvingSince.keySet().removeIf(id -> state.job(id).map(Job::isEnded).orElse(true));
        reservations.keySet().removeIf(id -> state.job(id).map(Job::isEnded).orElse(true));
        reservations.replaceAll((id, old) -> {
            int slots = slots(state.job(id).orElseThrow());
            return slots >= old.slots || nowMillis >= old.untilMillis
                    ? new Reservation(slots, nowMillis + RESERVATION_MILLIS)
                    : old;
        });
    }

    /** Returns how many live attempts a job will have if all commands in flight are accepted. */
    int slots(Job job) {
        return job.counts().live() + slotsInFlight.getOrDefault(job.id(), 0);
    }

    /** Returns the use of resources with the commands in flight. */
    ResourceLedger ledger(ClusterState state, long logMillis) {
        ResourceLedger ledger = new ResourceLedger(state, logMillis);
        proposed.forEach(ledger::addProposed);
        ending.forEach(ledger::addEnding);
        return ledger;
    }

    /** Records an assignment that later ledgers must count while it is in flight. */
    void recordProposal(TaskId task, WorkerRef worker) {
        proposed.put(task, worker);
    }

    Affinity affinity() {
        return affinity;
    }

    void countVisit() {
        visits++;
    }

    /** Returns how many tasks and workers all rounds have tried. It measures their cost without a clock. */
    long visits() {
        return visits;
    }

    /** Records that a job without attempts found no free resources. Returns whether it may claim some. */
    boolean recordStarving(Job job) {
        return nowMillis - starvingSince.computeIfAbsent(job.id(), first -> nowMillis) >= STARVATION_MILLIS;
    }

    /** Returns since when a job has found no free resources, or the maximum if it is not waiting for any. */
    long starvingSince(Job job) {
        return starvingSince.getOrDefault(job.id(), Long.MAX_VALUE);
    }

    boolean isEnding(Attempt attempt) {
        return ending.contains(attempt);
    }

    /** Returns how many slots a job may keep even if it has no tasks for them. */
    int reservedSlots(Job job) {
        Reservation reservation = reservations.get(job.id());
        return reservation == null ? 0 : reservation.slots;
    }

    /** Returns a number that is higher the more recently a user got a slot. */
    long lastTurn(String submitter) {
        return lastTurns.getOrDefault(submitter, 0L);
    }

    void recordTurn(JobId job, String submitter) {
        starvingSince.remove(job);
        lastTurns.remove(submitter);
        lastTurns.put(submitter, ++turns);
        if (lastTurns.size() > Limits.LIVE_JOBS) {
            lastTurns.remove(lastTurns.keySet().iterator().next());
        }
    }

    /** Begins a round of preemption. A job that could not preempt in the previous round starts to wait again. */
    void beginPreemption() {
        waitedBefore = waitingSince;
        waitingSince = new LinkedHashMap<>();
    }

    /** Records that a job could preempt now. Returns whether it has waited long enough to do so. */
    boolean requestPreemption(Job job) {
        long since = waitedBefore.getOrDefault(job.id(), nowMillis);
        waitingSince.put(job.id(), since);
        boolean isDue = nowMillis - since >= WAIT_MILLIS;
        if (isDue) {
            reservations.putIfAbsent(job.id(), new Reservation(0, nowMillis));
        }
        return isDue;
    }
}
