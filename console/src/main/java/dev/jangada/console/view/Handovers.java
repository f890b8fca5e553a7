package dev.jangada.console.view;

import dev.jangada.core.journal.ClusterEvent;
import dev.jangada.core.journal.EventKind;
import dev.jangada.core.journal.Observation;
import dev.jangada.core.state.Journal;
import java.util.Optional;

/** Tells a transfer of leadership from a failure. A leader records an operation in the journal before it transfers. */
public final class Handovers {
    private static final long LONGEST_MILLIS = 10_000;

    private Handovers() {}

    /** Returns the request for a transfer that no election has answered, if it is recent at that log time. */
    public static Optional<Observation> pending(Journal journal, long nowMillis) {
        return pending(journal, Long.MAX_VALUE, nowMillis);
    }

    /** Returns whether an entry is the election that a transfer has asked for. */
    static boolean isResult(Journal.Entry entry, Journal journal) {
        return entry.event() instanceof ClusterEvent.Elected election
                && election.outageMillis() < LONGEST_MILLIS
                && pending(journal, entry.sequence(), entry.timeMillis()).isPresent();
    }

    private static Optional<Observation> pending(Journal journal, long beforeSequence, long atMillis) {
        Long election = journal.entries(EventKind.ELECTION).lowerKey(beforeSequence);
        return journal
                .entries(EventKind.OPERATION)
                .subMap(election == null ? 0 : election, false, beforeSequence, false)
                .descendingMap()
                .values()
                .stream()
                .takeWhile(entry -> atMillis - entry.timeMillis() < LONGEST_MILLIS)
                .map(Journal.Entry::event)
                .filter(ClusterEvent.Observed.class::isInstance)
                .map(event -> ((ClusterEvent.Observed) event).observation())
                .filter(it -> it instanceof Observation.TransferRequested || it instanceof Observation.LeaderStopping)
                .findFirst();
    }
}
