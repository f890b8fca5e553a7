package dev.jangada.console.view.diagnosis;

import dev.jangada.console.view.Problems;
import dev.jangada.core.journal.ClusterEvent;
import dev.jangada.core.journal.EventKind;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Journal;
import dev.jangada.master.text.Phrases;
import dev.jangada.protocol.v1.Problem;
import dev.jangada.protocol.v1.Severity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Classifies the worker losses of the last 15 minutes. A loss counts against a worker only if that worker was lost
 * alone: neither together with another worker nor just after a leader change. A loss that a task has caused counts
 * against nobody.
 */
public final class WorkerLosses {
    /** The number of losses at which a worker is reported. */
    static final int REPEATED = 3;

    /** Losses within this time, which is two leases, may have the same cause. */
    public static final long TOGETHER_MILLIS = 10_000;

    private static final long RECENT_MILLIS = 15 * 60_000L;
    private static final long AFTER_ELECTION_MILLIS = 15_000;

    private final Map<String, Integer> alone = new HashMap<>();
    private final Map<String, Integer> shared = new TreeMap<>();
    private int afterElection;

    WorkerLosses(ClusterState state, long nowMillis) {
        Journal journal = state.journal();
        Set<Long> kills = ContainmentProblems.timesOfKills(state);
        List<Journal.Entry> losses = journal.entries(EventKind.WORKER_LOST).descendingMap().values().stream()
                .takeWhile(entry -> nowMillis - entry.timeMillis() <= RECENT_MILLIS)
                .filter(entry -> !kills.contains(entry.timeMillis()))
                .toList();
        for (int i = 0; i < losses.size(); i++) {
            Journal.Entry loss = losses.get(i);
            boolean followsElection = followsElection(loss, journal);
            afterElection += followsElection ? 1 : 0;
            boolean isShared = followsElection || hasNeighbor(losses, i, -1) || hasNeighbor(losses, i, 1);
            (isShared ? shared : alone).merge(loss.event().subject(), 1, Integer::sum);
        }
    }

    /** Returns whether an election may have caused the loss. A worker restart just after an election does not count. */
    private static boolean followsElection(Journal.Entry loss, Journal journal) {
        var election = journal.entries(EventKind.ELECTION).lowerEntry(loss.sequence());
        return election != null
                && loss.timeMillis() - election.getValue().timeMillis() <= AFTER_ELECTION_MILLIS
                && loss.event() instanceof ClusterEvent.WorkerLost lost
                && !lost.loss().isNewProcess()
                && journal.entries(EventKind.WORKER_JOINED).subMap(election.getKey(), loss.sequence()).values().stream()
                        .noneMatch(joined ->
                                joined.event().subject().equals(loss.event().subject()));
    }

    private static boolean hasNeighbor(List<Journal.Entry> losses, int index, int direction) {
        Journal.Entry loss = losses.get(index);
        for (int i = index + direction; i >= 0 && i < losses.size(); i += direction) {
            if (!losses.get(i).event().subject().equals(loss.event().subject())) {
                return Math.abs(losses.get(i).timeMillis() - loss.timeMillis()) <= TOGETHER_MILLIS;
            }
        }
        return false;
    }

    /** Returns how often the worker {@code subject}, such as {@code worker/w1}, was lost alone. */
    int alone(String subject) {
        return alone.getOrDefault(subject, 0);
    }

    /** Returns one problem for all workers that were repeatedly lost with others or after elections. */
    Optional<Problem> sharedCause() {
        List<String> subjects = shared.entrySet().stream()
                .filter(each -> each.getValue() >= REPEATED)
                .map(Map.Entry::getKey)
                .toList();
        if (subjects.isEmpty()) {
            return Optional.empty();
        }
        int all = shared.values().stream().mapToInt(Integer::intValue).sum();
        String when = afterElection == 0
                ? "together with other workers"
                : afterElection == all
                        ? "just after a change of leader"
                        : "together with other workers or just after a change of leader";
        return Optional.of(Problem.newBuilder()
                .setSeverity(Severity.DEGRADED)
                .setKind("WORKERS_LOST_TOGETHER")
                .setSubject(subjects.get(0))
                .addAllOtherSubjects(subjects.subList(1, subjects.size()))
                .setMessage(
                        Phrases.workersWere(subjects.stream().map(Problems::id).toList()) + " lost at least " + REPEATED
                                + " times in 15 minutes, " + when + ".")
                .setRemedy("This suggests a common cause, such as the network, the masters or a "
                        + "shared host. Do not drain the workers. Check the cluster:")
                .setCommand(Problems.DOCTOR)
                .build());
    }
}
