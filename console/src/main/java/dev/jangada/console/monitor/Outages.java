package dev.jangada.console.monitor;

import dev.jangada.core.LogFormat;
import dev.jangada.core.journal.ClusterEvent;
import dev.jangada.core.journal.EventKind;
import dev.jangada.core.journal.Observation;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Journal;
import dev.jangada.protocol.v1.LeaderGap;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.Reachability;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds the outages that elections have ended. Nothing can be recorded during one, so a later leader asks the masters
 * what they saw. It takes a majority: one master may have been cut off or restarted while the others had a leader.
 */
final class Outages {
    /** A leader may fail before it has recorded the outage, so the next ones look back. */
    private static final int ELECTIONS_EXAMINED = 10;

    private Outages() {}

    /** Returns the latest outage that the journal lacks. */
    static Optional<Observation> unrecorded(ClusterState state, List<MasterInfo> masters) {
        if (state.format() < LogFormat.SECOND) {
            return Optional.empty();
        }
        var recorded = state.journal().entries(EventKind.NO_LEADER);
        return state
                .journal()
                .entries(EventKind.ELECTION)
                .tailMap(recorded.isEmpty() ? 0 : recorded.lastKey(), false)
                .descendingMap()
                .values()
                .stream()
                .limit(ELECTIONS_EXAMINED)
                .flatMap(election -> before(election, state, masters).stream())
                .findFirst();
    }

    private static Optional<Observation> before(Journal.Entry entry, ClusterState state, List<MasterInfo> masters) {
        if (!(entry.event() instanceof ClusterEvent.Elected election)
                || election.previousLeader().isEmpty()) {
            return Optional.empty();
        }
        // The journal drops an election after some weeks.
        var previous = state.journal().entries(EventKind.ELECTION).lowerEntry(entry.sequence());
        long from =
                previous == null ? 0 : state.dates().date(previous.getValue().timeMillis());
        long to = state.dates().date(entry.timeMillis());
        long previousTerm = previous != null && previous.getValue().event() instanceof ClusterEvent.Elected earlier
                ? earlier.term()
                : election.term() - 1;
        List<MasterInfo> leaderless = masters.stream()
                .filter(master -> isBetween(master.getLeaderGap(), previousTerm, election.term()))
                .toList();
        List<MasterInfo> restarted = leaderless.stream()
                .filter(master -> master.getLeaderGap().getFromTerm() == 0 && master.getStartedAtMillis() > from)
                .toList();
        List<MasterInfo> witnesses = leaderless.stream()
                .filter(master -> master.getLeaderGap().getFromTerm() > 0)
                .sorted(Comparator.comparingLong(
                        master -> -master.getLeaderGap().getMillis()))
                .toList();
        // A master that has started after the election may have had a leader until it stopped.
        int voters = (int) restarted.stream()
                .filter(master -> master.getStartedAtMillis() <= to)
                .count();
        int needed = masters.size() / 2 + 1 - voters;
        if (witnesses.size() < needed) {
            return Optional.empty();
        }
        // It began when the last master of a majority lost its leader.
        long millis = witnesses.isEmpty()
                ? 0
                : witnesses.get(Math.max(0, needed - 1)).getLeaderGap().getMillis();
        List<String> missing = masters.stream()
                .filter(master -> !master.getAlive()
                        || restarted.contains(master)
                        || witnesses.stream().anyMatch(witness -> hasMissed(witness, master.getId())))
                .map(MasterInfo::getId)
                .toList();
        return Optional.of(new Observation.Outage(millis, missing));
    }

    /** A gap may end before {@code term}, with a leader that has failed before it could record its election. */
    private static boolean isBetween(LeaderGap gap, long previousTerm, long term) {
        return gap.getFromTerm() < term && gap.getToTerm() > previousTerm;
    }

    /** A link that has worked for less time than the outage lasted was down during it. */
    private static boolean hasMissed(MasterInfo witness, String master) {
        return witness.getLinksList().stream()
                .anyMatch(link -> link.getMaster().equals(master)
                        && (link.getReachability() != Reachability.REACHED
                                || link.getHeldMillis() < witness.getLeaderGap().getMillis()));
    }
}
