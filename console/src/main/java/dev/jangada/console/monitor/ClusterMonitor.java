package dev.jangada.console.monitor;

import dev.jangada.common.DaemonThreads;
import dev.jangada.console.view.diagnosis.ClusterDiagnosis;
import dev.jangada.core.journal.Observation;
import dev.jangada.master.grpc.peer.PeerCalls;
import dev.jangada.master.leader.CurrentLeadership;
import dev.jangada.master.leader.LeaderSession;
import dev.jangada.master.replication.ReplicatedCore;
import dev.jangada.master.text.JournalText;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.Problem;
import dev.jangada.protocol.v1.RefusedCalls;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Diagnoses the cluster every two seconds while this master is the leader, and records changes in the event journal. It
 * writes no log entries while nothing changes. The monitor's own thread owns its state.
 */
public final class ClusterMonitor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterMonitor.class);
    private static final long INTERVAL_SECONDS = 2;

    /**
     * The minimum interval between events for refusals with the same reason at the same process. Each event carries a
     * count.
     */
    private static final long REFUSALS_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final int REFUSERS_MAX = 200;

    private final ReplicatedCore core;
    private final CurrentLeadership currentLeadership;
    private final PeerCalls peers;
    private final ScheduledExecutorService thread = DaemonThreads.scheduler("monitor");
    private final Map<RefusalSource, RefusedCalls> unreported = new LinkedHashMap<>();
    private final Map<RefusalSource, Long> reportedAt = new HashMap<>();
    private final Map<String, Long> refusedByWorkers = new ConcurrentHashMap<>();
    private ProblemEvents problemEvents = new ProblemEvents();
    private List<String> members = List.of();
    private volatile List<Problem> problems = List.of();
    private volatile List<MasterInfo> surveyed = List.of();

    private record RefusalSource(String subject, String reason) {}

    /** Starts the monitor thread. */
    public ClusterMonitor(ReplicatedCore core, CurrentLeadership currentLeadership, PeerCalls peers) {
        this.core = core;
        this.currentLeadership = currentLeadership;
        this.peers = peers;
        var unused = thread.scheduleWithFixedDelay(this::check, INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    /** Returns the masters as the latest check found them, or an empty list on a follower. Thread-safe. */
    public List<MasterInfo> masters() {
        return surveyed;
    }

    /** Returns the problems found by the latest check, or an empty list on a follower. Thread-safe. */
    List<Problem> problems() {
        return problems;
    }

    /**
     * Returns the number of calls, by reason, that workers' data ports refused while this master was the leader.
     * Thread-safe.
     */
    Map<String, Long> refusedByWorkers() {
        return refusedByWorkers;
    }

    private void check() {
        try {
            List<String> before = members;
            members = core.leadership().masters().stream()
                    .map(master -> master.id())
                    .toList();
            Optional<LeaderSession> leader = currentLeadership.session();
            if (leader.isPresent()) {
                check(leader.get(), before);
            } else {
                problems = List.of();
                surveyed = List.of();
                problemEvents = new ProblemEvents();
                peers.survey(false).join(); // Keeps the link reports current for the leader.
            }
        } catch (RuntimeException e) {
            if (!thread.isShutdown()) {
                LOG.warn("could not diagnose the cluster; will retry", e);
            }
        }
    }

    private void check(LeaderSession leader, List<String> membersBefore) {
        List<MasterInfo> masters = peers.survey(true).join();
        surveyed = masters;
        masters.forEach(master -> master.getRefusalsList().forEach(calls -> note("master/" + master.getId(), calls)));
        leader.soft().takeRefusals().forEach(refused -> {
            note("worker/" + refused.worker(), refused.calls());
            refusedByWorkers.merge(refused.calls().getReason(), refused.calls().getCount(), Long::sum);
        });
        problems = core.read(state -> ClusterDiagnosis.problems(
                state, leader.soft(), masters, leader.soft().nowMillis(state)));
        // Missing masters and workers are expected while a new cluster starts, so no events are recorded.
        List<Observation> events = core.read(
                state -> problemEvents.update(state.workers().isEmpty() ? List.of() : problems, state.journal()));
        core.read(state -> Outages.unrecorded(state, masters)).ifPresent(events::addFirst);
        addRefusals(events);
        if (!membersBefore.isEmpty() && !membersBefore.equals(members)) {
            events.add(new Observation.MastersChanged(membersBefore, members));
        }

        events.forEach(event -> LOG.info("event={} {}", event.kind(), JournalText.of(event)));
        CompletableFuture.allOf(events.stream().map(leader::record).toArray(CompletableFuture<?>[]::new))
                .join();
    }

    private void note(String subject, RefusedCalls calls) {
        RefusalSource refuser = new RefusalSource(subject, calls.getReason());
        if (unreported.size() < REFUSERS_MAX || unreported.containsKey(refuser)) {
            unreported.merge(
                    refuser,
                    calls,
                    (old, more) -> more.toBuilder()
                            .setCount(old.getCount() + more.getCount())
                            .build());
        }
    }

    private void addRefusals(List<Observation> events) {
        long now = System.nanoTime();
        reportedAt.values().removeIf(at -> now - at > REFUSALS_NANOS);
        Map.copyOf(unreported).forEach((refuser, calls) -> {
            if (reportedAt.size() < REFUSERS_MAX && reportedAt.putIfAbsent(refuser, now) == null) {
                unreported.remove(refuser);
                events.add(new Observation.CallsRefused(
                        refuser.subject, refuser.reason, calls.getCount(), calls.getExample()));
            }
        });
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
