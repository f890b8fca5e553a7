package dev.jangada.master.leader;

import dev.jangada.core.WorkerId;
import dev.jangada.core.command.Command;
import dev.jangada.core.policy.ExitDetector;
import dev.jangada.master.replication.ReplicatedCore;
import dev.jangada.protocol.v1.LeaderMessage;
import dev.jangada.protocol.v1.ProbeRequest;
import dev.jangada.protocol.v1.ProbeResults;
import dev.jangada.protocol.v1.ProbeTarget;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Runs the {@link ExitDetector}: it sends the probes to the witnesses, takes their answers, and reviews the evidence
 * without waiting for a tick. Owned by the leader loop.
 */
final class WorkerExits {
    /** A review visits all workers, and a thousand of them may connect at once. */
    private static final long MIN_INTERVAL_MILLIS = 5;

    /** For {@link #HURRY_MILLIS} after a change, the short waits of the policies are measured this precisely. */
    private static final long HURRIED_INTERVAL_MILLIS = 20;

    private static final long HURRY_MILLIS = 1_000;

    private final long term;
    private final ReplicatedCore core;
    private final SoftState soft;
    private final WorkerSessions sessions;
    private final WorkerHealth health;
    private final Scheduler scheduler;
    private final LongSupplier clock;
    private final LongSupplier logClock;
    private final ExitDetector detector = new ExitDetector();
    private long reviewedMillis = Long.MIN_VALUE;
    private long hurryUntil = Long.MIN_VALUE;
    private long dueMillis = Long.MAX_VALUE;

    WorkerExits(
            long term,
            ReplicatedCore core,
            LeaderContext context,
            SoftState soft,
            WorkerSessions sessions,
            WorkerHealth health,
            Scheduler scheduler) {
        this.term = term;
        this.core = core;
        this.soft = soft;
        this.sessions = sessions;
        this.health = health;
        this.scheduler = scheduler;
        this.clock = context.clock();
        this.logClock = context.logClock();
    }

    /** Records a worker's Hello. */
    void greeted(WorkerSession session) {
        detector.greeted(session.worker(), session.incarnation());
    }

    /** Asks for a review, because a worker has come or gone. */
    void changed() {
        long now = clock.getAsLong();
        hurryUntil = now + HURRY_MILLIS;
        dueMillis = Math.min(dueMillis, Math.max(now, reviewedMillis + MIN_INTERVAL_MILLIS));
    }

    /** Records the results of a probe, if this class has asked for it. */
    void probed(WorkerId witness, ProbeResults results) {
        if (results.getId() >= 0 || results.getErrorsCount() != 1) {
            return;
        }
        ExitDetector.Answer answer = ExitDetector.Answer.UNKNOWN;
        if (results.getErrors(0).isEmpty()) {
            answer = ExitDetector.Answer.ACCEPTED;
        } else if (results.getRefusedCount() > 0) {
            answer = ExitDetector.Answer.REFUSED;
            changed();
        }
        detector.answered(witness, -results.getId(), answer, logClock.getAsLong());
    }

    /** Returns when {@link #review} is due apart from the ticks, on the monotonic clock. */
    long dueMillis() {
        return dueMillis;
    }

    /** Sends the probes that are due, and returns the commands to propose. Must not be called under the state lock. */
    List<Command> review(long nowMillis) {
        long logMillis = logClock.getAsLong();
        Map<WorkerId, Long> running = new TreeMap<>();
        for (WorkerId worker : sessions.workers()) {
            soft.contact(worker)
                    .filter(contact -> health.isRunning(worker))
                    .ifPresent(contact -> running.put(worker, logMillis - (nowMillis - contact.heardMillis())));
        }
        Set<WorkerId> connected = sessions.connected();
        core.read(state -> detector.review(state, connected, running, logMillis))
                .forEach(this::send);
        reviewedMillis = nowMillis;
        dueMillis = Long.MAX_VALUE;
        if (!detector.hasAbsences()) {
            return List.of();
        }
        if (nowMillis < hurryUntil) {
            dueMillis = nowMillis + HURRIED_INTERVAL_MILLIS;
        }
        return core.read(state -> scheduler.afterExits(
                state, detector::hasEnded, detector.outlived(state, running.keySet(), logMillis), nowMillis));
    }

    /** The ids are negative, to tell them from those of {@link WorkerHealth}. A probe that is not sent expires. */
    private void send(ExitDetector.Probe probe) {
        ProbeRequest.Builder request = ProbeRequest.newBuilder()
                .setId(-probe.id())
                .addTargets(ProbeTarget.newBuilder().setAddress(probe.address()));
        sessions.of(probe.witness())
                .map(WorkerSession::channel)
                .filter(WorkerChannel::isReady)
                .ifPresent(channel -> channel.send(LeaderMessage.newBuilder()
                        .setTerm(term)
                        .setProbeRequest(request)
                        .build()));
    }
}
