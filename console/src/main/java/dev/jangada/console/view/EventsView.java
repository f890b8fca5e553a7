package dev.jangada.console.view;

import dev.jangada.core.Limits;
import dev.jangada.core.journal.ClusterEvent;
import dev.jangada.core.journal.EventKind;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Journal;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.text.JournalText;
import dev.jangada.master.text.Phrases;
import dev.jangada.protocol.v1.EventInfo;
import dev.jangada.protocol.v1.ListEventsRequest;
import dev.jangada.protocol.v1.ListEventsResponse;
import dev.jangada.protocol.v1.Problem;
import dev.jangada.protocol.v1.Severity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the events of the cluster's journal in a time range, with a one-sentence summary. */
public final class EventsView {
    private static final int PAGE = 500;

    private EventsView() {}

    /** Returns one page of the events that match {@code request}. */
    public static ListEventsResponse.Builder page(ClusterState state, ListEventsRequest request, long nowMillis) {
        Journal journal = state.journal();
        int limit = request.getLimit() <= 0 ? PAGE : Math.min(PAGE, request.getLimit());
        ListEventsResponse.Builder page = ListEventsResponse.newBuilder();
        Map<EventKind, Integer> counts = new EnumMap<>(EventKind.class);
        EventFilter filter = new EventFilter(request);
        for (Journal.Entry entry :
                (request.hasAfter() ? journal.entries() : journal.entries().descendingMap()).values()) {
            long date = state.dates().date(entry.timeMillis());
            if (date < request.getFromMillis()
                    || (request.getToMillis() > 0 && date > request.getToMillis())
                    || !filter.accepts(entry.event())) {
                continue;
            }
            if (!entry.event().isResolved() && !isRoutine(entry, journal)) {
                counts.merge(entry.event().kind(), 1, Integer::sum);
            }
            if (matches(entry, journal, request)) {
                if (page.getEventsCount() < limit) {
                    page.addEvents(info(entry, journal));
                } else {
                    page.setMore(true);
                }
            }
        }
        return page.setSummary(summary(counts, filter)).addAllGaps(gaps(state, request, nowMillis));
    }

    /** Returns the latest elections and losses of workers in a time range, oldest first. */
    public static List<EventInfo> markers(ClusterState state, long fromMillis, long toMillis, int limit) {
        Journal journal = state.journal();
        List<Journal.Entry> entries = Stream.of(EventKind.ELECTION, EventKind.WORKER_LOST)
                .flatMap(kind -> journal.entries(kind).values().stream())
                .filter(entry -> state.dates().date(entry.timeMillis()) >= fromMillis
                        && state.dates().date(entry.timeMillis()) <= toMillis
                        && !isFounding(entry))
                .sorted(Comparator.comparingLong(Journal.Entry::sequence))
                .toList();
        return entries.stream()
                .skip(Math.max(0, entries.size() - limit))
                .map(entry -> info(entry, journal))
                .toList();
    }

    /** Returns whether an entry is an election that no failure has caused. */
    private static boolean isRoutine(Journal.Entry entry, Journal journal) {
        return isFounding(entry) || Handovers.isResult(entry, journal);
    }

    private static boolean isFounding(Journal.Entry entry) {
        return entry.sequence() == 1
                && entry.event() instanceof ClusterEvent.Elected election
                && election.previousLeader().isEmpty();
    }

    private static boolean matches(Journal.Entry entry, Journal journal, ListEventsRequest request) {
        ClusterEvent event = entry.event();
        return entry.sequence() > request.getAfter()
                && (request.getBefore() == 0 || entry.sequence() < request.getBefore())
                && !(request.getProblemsOnly()
                        && (Problems.severity(event.kind()) == Severity.HEALTHY || isRoutine(entry, journal)));
    }

    private static EventInfo info(Journal.Entry entry, Journal journal) {
        ClusterEvent event = entry.event();
        return EventInfo.newBuilder()
                .setSequence(entry.sequence())
                .setAtMillis(entry.timeMillis())
                .setKind(event.kind().name())
                .setLabel(
                        event instanceof ClusterEvent.WorkerDrained drain && !drain.isFinished()
                                ? "WORKER_DRAINING"
                                : event.kind().name())
                .setSubject(event.subject())
                .setResolved(event.isResolved())
                .setSeverity(
                        event.isResolved() || isRoutine(entry, journal)
                                ? Severity.HEALTHY
                                : Problems.severity(event.kind()))
                .setFact(Codecs.CLUSTER_EVENT.encode(event))
                .setText(JournalText.of(event)
                        + (event.kind() == EventKind.ELECTION && !isFounding(entry) ? cause(entry, journal) : ""))
                .build();
    }

    private static String cause(Journal.Entry election, Journal journal) {
        return Handovers.isResult(election, journal)
                ? " Leadership was handed over."
                : " No handover was recorded: the previous leader may have stopped, stalled or lost its majority.";
    }

    private static Problem summary(Map<EventKind, Integer> counts, EventFilter filter) {
        List<EventKind> problemKinds = counts.keySet().stream()
                .filter(kind -> Problems.severity(kind) != Severity.HEALTHY)
                .sorted(Comparator.comparing(Problems::severity).reversed())
                .toList();
        int succeeded = counts.getOrDefault(EventKind.JOB_SUCCEEDED, 0);
        String jobs =
                succeeded > 0 || filter.acceptsAll() ? "; " + Phrases.count(succeeded, "job") + " succeeded." : ".";
        String scope = filter.acceptsAll() ? "this period" : "the matching events";
        if (problemKinds.isEmpty()) {
            return Problems.healthy("", "No problems in " + scope + jobs);
        }
        String list = problemKinds.stream()
                .map(kind -> words(kind) + " (" + counts.get(kind) + ")")
                .collect(Collectors.joining(", "));
        return Problem.newBuilder()
                .setSeverity(Problems.severity(problemKinds.get(0)))
                .setMessage("In " + scope + ": " + list + jobs)
                .build();
    }

    private static String words(EventKind kind) {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static List<String> gaps(ClusterState state, ListEventsRequest request, long nowMillis) {
        List<String> gaps = new ArrayList<>();
        if (request.getFromMillis() > 0
                && request.getFromMillis() < state.dates().date(nowMillis - Limits.JOURNAL_RETENTION_MILLIS)) {
            gaps.add("Events are kept for 35 days.");
        }
        for (EventKind kind : EventKind.values()) {
            var kept = state.journal().entries(kind);
            if (kept.size() == Limits.EVENTS_PER_KIND
                    && state.dates().date(kept.firstEntry().getValue().timeMillis()) > request.getFromMillis()) {
                gaps.add("Only the last " + Phrases.number(kept.size()) + " '" + words(kind)
                        + "' events are kept and counted here.");
            }
        }
        return gaps;
    }
}
