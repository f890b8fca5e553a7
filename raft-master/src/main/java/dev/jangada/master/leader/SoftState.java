package dev.jangada.master.leader;

import dev.jangada.api.internal.JobId;
import dev.jangada.core.AttemptId;
import dev.jangada.core.Limits;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.policy.Availability;
import dev.jangada.core.policy.StallDetector;
import dev.jangada.protocol.v1.RefusedCalls;
import dev.jangada.protocol.v1.WorkerMetrics;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;

/** Holds the state that a leader does not replicate. Written by the leader's loop, read by anybody. */
public final class SoftState {
    private static final int METRICS_BYTES = 2_048;
    private static final SoftState NONE = new SoftState(0);

    private final long readyAtMillis;
    private final BlockingQueue<Refused> refusals = new LinkedBlockingQueue<>(1_000);
    private final Map<WorkerId, Contact> contacts = new ConcurrentHashMap<>();
    private final Map<WorkerId, WorkerMetrics> metrics = new ConcurrentHashMap<>();
    private final Map<AttemptId, Double> progress = new ConcurrentHashMap<>();
    /** Of live attempts that printed something, a few KB each. */
    private final Map<AttemptId, String> logs = new ConcurrentHashMap<>();

    private volatile Availability availability = Availability.ALL;
    private volatile List<StallDetector.Stall> stalls = List.of();

    /**
     * Holds the time of the last message of a worker.
     *
     * @param isAttached whether it has a session
     * @param heardMillis when it last said something, on the leader's monotonic clock
     */
    public record Contact(boolean isAttached, long heardMillis) {}

    SoftState(long readyAtMillis) {
        this.readyAtMillis = readyAtMillis;
    }

    /** What a master knows that does not lead: nothing. */
    public static SoftState none() {
        return NONE;
    }

    /** The leader's contact with {@code worker} in this term. */
    public Optional<Contact> contact(WorkerId worker) {
        return Optional.ofNullable(contacts.get(worker));
    }

    /** Whether {@code worker} has a session. */
    public boolean isAttached(WorkerId worker) {
        return contact(worker).map(Contact::isAttached).orElse(false);
    }

    /** What an attached worker has measured last. */
    public Optional<WorkerMetrics> metrics(WorkerId worker) {
        return Optional.ofNullable(metrics.get(worker));
    }

    /** Holds calls that a worker has refused at its data port. */
    public record Refused(WorkerId worker, RefusedCalls calls) {}

    /** Those that workers have told of since the last call. */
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

    /** The links that are down, and the workers that get no tasks because of links or disks. */
    public Availability availability() {
        return availability;
    }

    void decided(Availability latest) {
        availability = latest;
    }

    /** The jobs that fail attempts and make no progress. */
    public List<StallDetector.Stall> stalls() {
        return stalls;
    }

    void stalled(List<StallDetector.Stall> latest) {
        stalls = List.copyOf(latest);
    }

    /** How many workers have a session. */
    public int attachedWorkers() {
        return (int) contacts.values().stream().filter(Contact::isAttached).count();
    }

    /** How far a live attempt is, from 0 to 1; 0 if it did not say. */
    public double progress(AttemptId attempt) {
        return progress.getOrDefault(attempt, 0.0);
    }

    /** The sum of the progress of a job's running tasks of one kind; of an attempt and its backup, the better one counts. */
    public double progressOf(JobId job, TaskKind kind) {
        Map<TaskId, Double> best = new HashMap<>();
        progress.forEach((attempt, fraction) -> {
            TaskId task = attempt.task();
            if (task.kind() == kind && task.job().equals(job)) {
                best.merge(task, fraction, Math::max);
            }
        });
        return best.values().stream().mapToDouble(Double::doubleValue).sum();
    }

    /** When the leader became ready, on its monotonic clock. */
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

    /** Drops the contacts with unknown workers that have no session and were last heard before a time. */
    void dropContacts(Predicate<WorkerId> isUnknown, long beforeMillis) {
        contacts.entrySet()
                .removeIf(entry -> !entry.getValue().isAttached()
                        && entry.getValue().heardMillis() < beforeMillis
                        && isUnknown.test(entry.getKey()));
    }

    void progressed(AttemptId attempt, double fraction) {
        progress.put(attempt, Math.min(1.0, Math.max(0.0, fraction)));
    }

    /** What a live attempt printed last; empty if nothing was heard of it. */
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
