package dev.jangada.master.leader;

import dev.jangada.core.AttemptId;
import dev.jangada.core.Limits;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.policy.Availability;
import dev.jangada.core.policy.Protection;
import dev.jangada.core.policy.StallDetector;
import dev.jangada.core.state.ClusterState;
import dev.jangada.master.replication.NodeClocks;
import dev.jangada.protocol.v1.ClockReading;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.RefusedCalls;
import dev.jangada.protocol.v1.WorkerMetrics;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The leader's unreplicated state: worker contacts, metrics, progress and log tails. It is rebuilt from worker reports
 * in each term. Written by the leader loop; any thread may read it.
 */
public final class SoftState {
    private static final int METRICS_BYTES = 2_048;
    private static final SoftState NONE = new SoftState(0, () -> 0, new NodeClocks("", () -> 0, () -> 0), false);

    private final long readyAtMillis;
    private final LongSupplier logClock;
    private final NodeClocks clocks;
    private final boolean isSchedulingStopped;
    private final BlockingQueue<Refused> refusals = new LinkedBlockingQueue<>(1_000);
    private final Map<WorkerId, Contact> contacts = new ConcurrentHashMap<>();
    private final Map<WorkerId, WorkerMetrics> metrics = new ConcurrentHashMap<>();
    private final Map<AttemptId, Double> progress = new ConcurrentHashMap<>();
    /** The log tails of live attempts, a few KB each. */
    private final Map<AttemptId, String> logs = new ConcurrentHashMap<>();

    private volatile Map<WorkerId, Protection> protections = Map.of();
    private volatile Availability availability = Availability.ALL;
    private volatile List<StallDetector.Stall> stalls = List.of();

    /**
     * The leader's latest contact with a worker.
     *
     * @param isAttached whether the worker has a session
     * @param heardMillis the time of its last message, on the leader's monotonic clock
     */
    public record Contact(boolean isAttached, long heardMillis) {}

    SoftState(long readyAtMillis, LongSupplier logClock, NodeClocks clocks, boolean isSchedulingStopped) {
        this.isSchedulingStopped = isSchedulingStopped;
        this.logClock = logClock;
        this.clocks = clocks;
        this.readyAtMillis = readyAtMillis;
    }

    /** Returns the empty soft state that a follower uses. */
    public static SoftState none() {
        return NONE;
    }

    /** Returns whether this leader was started with scheduling stopped. */
    public boolean isSchedulingStopped() {
        return isSchedulingStopped;
    }

    /** Returns the current log time. On a follower, it is the time of {@code state}. */
    public long nowMillis(ClusterState state) {
        return Math.max(state.timeMillis(), logClock.getAsLong());
    }

    /**
     * Returns by how many milliseconds the clock of each running master and attached worker is ahead of their median,
     * by event subject. It is empty on a follower.
     */
    public Map<String, Long> clockErrors(List<MasterInfo> masters) {
        List<String> nodes = new ArrayList<>();
        masters.stream().filter(MasterInfo::getAlive).forEach(master -> nodes.add("master/" + master.getId()));
        metrics.keySet().forEach(worker -> nodes.add("worker/" + worker));
        return equals(NONE) ? Map.of() : clocks.errors(nodes);
    }

    /** Returns the latest contact with {@code worker} in this term. */
    public Optional<Contact> contact(WorkerId worker) {
        return Optional.ofNullable(contacts.get(worker));
    }

    /** Returns whether {@code worker} has a session. */
    public boolean isAttached(WorkerId worker) {
        return contact(worker).map(Contact::isAttached).orElse(false);
    }

    /** Returns the latest metrics of an attached worker. */
    public Optional<WorkerMetrics> metrics(WorkerId worker) {
        return Optional.ofNullable(metrics.get(worker));
    }

    /** Returns the protection of each worker that has been attached in this term. A change gives another map. */
    public Map<WorkerId, Protection> protections() {
        return protections;
    }

    /** Returns whether a worker is known to enforce the rights of users. */
    public boolean enforcesGrants(WorkerId worker) {
        return protections.getOrDefault(worker, Protection.NONE) != Protection.NONE;
    }

    void protects(WorkerId worker, Protection protection) {
        if (protections.get(worker) != protection) {
            Map<WorkerId, Protection> all = new HashMap<>(protections);
            all.keySet().retainAll(contacts.keySet());
            all.put(worker, protection);
            protections = Collections.unmodifiableMap(all);
        }
    }

    /** Calls that a worker refused at its data port. */
    public record Refused(WorkerId worker, RefusedCalls calls) {}

    /** Removes and returns the refusals that workers have reported since the last call. */
    public List<Refused> takeRefusals() {
        List<Refused> taken = new ArrayList<>();
        refusals.drainTo(taken);
        return taken;
    }

    void refused(WorkerId worker, RefusedCalls calls) {
        if (calls.getSerializedSize() <= METRICS_BYTES
                && calls.getReason().matches("unauthenticated|forbidden|connections")) {
            refusals.offer(new Refused(worker, calls));
        }
    }

    void measured(WorkerId worker, WorkerMetrics last) {
        if (last.getSerializedSize() <= METRICS_BYTES) {
            metrics.put(worker, last);
        }
    }

    /** Returns the stamp for a pong, which the worker returns with the readings of its clock. */
    public long stampMillis() {
        return clocks.stampMillis();
    }

    void readClock(WorkerId worker, ClockReading reading) {
        clocks.heard("worker/" + worker, reading.getClockMillis(), reading.getStampMillis());
    }

    /** Returns the broken links, and the workers that get no tasks because of broken links or full disks. */
    public Availability availability() {
        return availability;
    }

    void decided(Availability latest) {
        availability = latest;
    }

    /** Returns the jobs whose attempts keep failing without progress. */
    public List<StallDetector.Stall> stalls() {
        return stalls;
    }

    void stalled(List<StallDetector.Stall> latest) {
        stalls = List.copyOf(latest);
    }

    /**
     * Returns the summed progress of a job's running tasks of one kind. For each task, the most advanced attempt
     * counts.
     */
    public double progressOf(StepId step, TaskKind kind) {
        Map<TaskId, Double> best = new HashMap<>();
        progress.forEach((attempt, fraction) -> {
            TaskId task = attempt.task();
            if (task.kind() == kind && task.step().equals(step)) {
                best.merge(task, fraction, Math::max);
            }
        });
        return best.values().stream().mapToDouble(Double::doubleValue).sum();
    }

    /** Returns when the leader became ready, on its monotonic clock. */
    public long readyAtMillis() {
        return readyAtMillis;
    }

    void heard(WorkerId worker, boolean isAttached, long nowMillis) {
        contacts.put(worker, new Contact(isAttached, nowMillis));
        if (!isAttached) {
            metrics.remove(worker);
        }
    }

    void detached(WorkerId worker) {
        contact(worker).ifPresent(last -> heard(worker, false, last.heardMillis()));
    }

    /** Removes the contacts of unknown workers that have no session and were last heard before {@code beforeMillis}. */
    void dropContacts(Predicate<WorkerId> isUnknown, long beforeMillis) {
        contacts.entrySet()
                .removeIf(entry -> !entry.getValue().isAttached()
                        && entry.getValue().heardMillis() < beforeMillis
                        && isUnknown.test(entry.getKey()));
    }

    void progressed(AttemptId attempt, double fraction) {
        progress.put(attempt, Math.min(1.0, Math.max(0.0, fraction)));
    }

    /** Returns the log tail of a live attempt, or an empty string if none was reported. */
    public String log(AttemptId attempt) {
        return logs.getOrDefault(attempt, "");
    }

    void logged(AttemptId attempt, String tail) {
        logs.put(attempt, Limits.truncateStart(tail, Limits.LOST_LOG_LENGTH));
    }

    void ended(AttemptId attempt) {
        logs.remove(attempt);
        progress.remove(attempt);
    }
}
